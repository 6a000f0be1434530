package io.hotfleet.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.cli.publication.Catalogue;
import io.hotfleet.cli.publication.CatalogueChange;
import io.hotfleet.cli.publication.Publication;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.supervisor.RunningStack;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Adds releases to the catalogue for good.
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = "Adds releases to the catalogue, lastingly and all or none.",
        footer = {
            "",
            "Files: what Microsoft publishes (the pages \"Windows Server release information\" and \"Windows 11 release",
            "information\", and the support article of an update for its channels, saved as HTML; MSRC's security",
            "updates of a month, CVRF or CSAF as JSON), or a JSON array (or",
            ".ndjson) in the form of core/domain/src/main/resources/releases.json.",
            "What is missing is added. What two sources agree on becomes primary. What a publication has otherwise is told",
            "and left as it is.",
            "Known rows with the same content change nothing. For one rehearsal alone: rehearse --releases FILE."
        })
final class ImportCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "publications or releases; - for standard input")
    private List<String> files;

    @Option(names = "--replace", description = "replace known releases whose content differs")
    private boolean replace;

    @Mixin
    private QuietOption quiet;

    @Override
    public Integer call() {
        List<InputFile> releases = new ArrayList<>();
        List<Publication> publications = new ArrayList<>();
        for (InputFile file : InputFile.all(files)) {
            Publication.read(file.shown(), file.path()).ifPresentOrElse(publications::add, () -> releases.add(file));
        }
        return RunningStack.use(quiet.on(), lease -> {
            Catalogue catalogue = new Catalogue(lease.client(Service.PATCH));
            releases.forEach(file -> tell(catalogue.add(file, replace)));
            if (!publications.isEmpty()) {
                take(publications, catalogue);
            }
            return 0;
        });
    }

    private void take(List<Publication> publications, Catalogue catalogue) {
        publications.forEach(publication -> System.out.println(publication.line()));
        CatalogueChange change = CatalogueChange.of(catalogue.rows(), publications, replace);
        change.lines().forEach(System.out::println);
        if (change.rows().isEmpty()) {
            System.out.println("Nothing to change.");
        } else {
            tell(catalogue.take(change.rows()));
        }
    }

    private static void tell(JsonNode counts) {
        System.out.printf(
                "%d added, %d replaced, %d unchanged%n",
                counts.path("created").asInt(),
                counts.path("replaced").asInt(),
                counts.path("unchanged").asInt());
    }
}

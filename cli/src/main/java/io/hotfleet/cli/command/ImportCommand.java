package io.hotfleet.cli.command;

import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.cli.vendor.ImportFiles;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.Http;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.ServiceClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Adds vendor data to the home folder, or to deployed services.
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = "Import releases, known issues, prices and Azure images, all or none.",
        footer = {
            "",
            "A file is one of these:",
            "- vendor data as JSON (see docs/vendor-data.md), or releases as .ndjson;",
            "- the page \"Windows Server release information\" or \"Windows 11 release",
            "  information\", or the support article of an update, saved as HTML;",
            "- MSRC's security updates of a month, as CVRF or CSAF in JSON.",
            "",
            "Missing entries are added, and identical ones change nothing. Without",
            "--replace, a different entry is an error in a vendor data file, and is",
            "reported and skipped in a publication. No stack is started; one that is",
            "running gets the data at once. To use releases for a single rehearsal, see",
            "rehearse --releases."
        })
final class ImportCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "vendor data or publications; - for standard input")
    private List<String> files;

    @Option(names = "--replace", description = "replace known entries whose content differs")
    private boolean replace;

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "import releases and known issues into this patch-service, with the token in HOTFLEET_TOKEN")
    private String patchUrl;

    @Option(
            names = "--licensing-server",
            paramLabel = "URL",
            description = "import prices and images into this licensing-service")
    private String licensingUrl;

    @Mixin
    private QuietOption quiet;

    @Override
    public Integer call() {
        ImportFiles input = ImportFiles.read(InputFile.all(files));
        List<String> report = new ArrayList<>();
        if (patchUrl == null && licensingUrl == null) {
            LocalVendorData.imports()
                    .add(imported ->
                            input.changes(VendorFiles.shippedDocument().overlaid(imported), replace, report::add));
        } else {
            DeployedVendorData deployed = new DeployedVendorData(this::client);
            deployed.add(input.changes(deployed.read(input.sections()), replace, report::add));
        }
        report.forEach(System.out::println);
        return 0;
    }

    private ServiceClient client(Service service) {
        String url = service == Service.PATCH ? patchUrl : licensingUrl;
        if (url == null) {
            throw Failure.badInput("the files contain data that %s stores: give its address with %s"
                    .formatted(service.module(), service == Service.PATCH ? "--server" : "--licensing-server"));
        }
        Http.requireServer(url);
        return ServiceClient.deployed(service.module(), url.replaceAll("/+$", ""), Duration.ZERO);
    }
}

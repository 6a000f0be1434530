package io.hotfleet.dist;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.Version;
import io.hotfleet.stack.postgres.Folders;
import io.hotfleet.stack.postgres.PostgresBinaries;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "package",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Build the archives, the Debian package, the Helm chart and the Kubernetes manifest into"
                + " target/dist, with checksums and a bill of materials.")
final class PackageCommand implements Callable<Integer> {
    private static final String JAVA_LICENCE = "GPL-2.0-only WITH Classpath-exception-2.0";

    @Option(
            names = "--windows-jdk",
            paramLabel = "FOLDER",
            description = "an unpacked Windows JDK, 21 or newer, with jmods; adds the Windows package")
    private @Nullable Path windowsJdk;

    @Option(
            names = "--linker-jdk",
            paramLabel = "FOLDER",
            description = "a Linux JDK of the Windows JDK's major version (default: the running one)")
    private @Nullable Path linkerJdk;

    @Option(names = "--native", description = "package the services as native executables; needs a GraalVM")
    private boolean executables;

    private final Path checkout = Home.current().checkout();
    private final Path output = checkout.resolve("target/dist");
    private final String version = Version.number();
    private final List<Path> written = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        Path work = checkout.resolve("target/dist-work");
        Runtimes runtimes = new Runtimes(work);
        Contents contents = new Contents(checkout);
        Archives archives = new Archives(Version.timestamp());
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";

        // Whatever can be refused comes before the earlier packages are deleted.
        String bill = billOfMaterials();
        Path linker = linkerJdk == null ? Runtimes.RUNNING_JDK : linkerJdk;
        FileTree windows = windowsJdk == null ? null : contents.windows(runtimes.windows(windowsJdk, linker));
        FileTree linux = contents.linux(runtimes.linux(), executables);
        String manifest = SingleManifest.of(checkout.resolve("k8s"));
        Folders.delete(output);
        Files.createDirectories(output);

        String command = "hotfleet-cli-" + version;
        archives.zip(Contents.removable(contents.command(), List.of()).under(command), next(command + ".zip"));
        if (windows != null) {
            archives.zip(windows.under(command), next(command + "-windows-x64.zip"));
        }
        archives.tarGz(
                Contents.removable(linux, List.of()).under("hotfleet-" + version),
                next("hotfleet-%s-linux-%s.tar.gz".formatted(version, architecture)));
        new DebianPackage(checkout.resolve("packaging/debian"), archives, version, architecture)
                .write(linux, contents.manual(), work, next("hotfleet_%s_%s.deb".formatted(version, architecture)));
        archives.tarGz(contents.chart(), next("hotfleet-%s.tgz".formatted(version)));
        Files.writeString(next("hotfleet-%s.yaml".formatted(version)), manifest);
        Files.writeString(next("hotfleet-%s.cdx.json".formatted(version)), bill);
        Files.writeString(output.resolve("SHA256SUMS"), Checksums.listing(written));
        Folders.delete(work);

        for (Path file : written) {
            System.out.printf(Locale.ROOT, "%7.1f MB  %s%n", Files.size(file) / 1e6, checkout.relativize(file));
        }
        if (windows == null) {
            Messages.print("the Windows package was not built; it needs --windows-jdk");
        }
        return 0;
    }

    private Path next(String name) {
        Messages.show("writing " + name);
        written.add(output.resolve(name));
        return written.getLast();
    }

    private String billOfMaterials() throws IOException {
        BillOfMaterials bill = new BillOfMaterials(version);
        bill.addProgram(Contents.built(checkout.resolve("cli/target/sbom.json")));
        bill.addProgram(Contents.built(checkout.resolve("gateway/target/sbom.json")));
        for (Service service : Service.values()) {
            bill.addProgram(Contents.built(checkout.resolve(service.module()).resolve("target/sbom.json")));
        }
        bill.addPlatform("postgresql", PostgresBinaries.version(PostgresBinaries.jarOf(checkout)), "PostgreSQL");
        bill.addPlatform("openjdk", Runtimes.version(Runtimes.RUNNING_JDK), JAVA_LICENCE);
        if (windowsJdk != null) {
            bill.addPlatform("openjdk", Runtimes.version(windowsJdk), JAVA_LICENCE);
        }
        return bill.json();
    }
}

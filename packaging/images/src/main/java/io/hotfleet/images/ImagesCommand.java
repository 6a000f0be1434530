package io.hotfleet.images;

import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.DockerDaemonImage;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.TarImage;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.Version;
import io.hotfleet.stack.process.NativeExecutable;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Builds the container images.
@Command(
        name = "images",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Build the container images, as archives, into docker or podman, or into a registry.",
        footer = {
            "",
            "No container daemon is needed. The Java runtime is linked from the JDK that runs this command.",
            "Example: ./hotfleet images --console --push --prefix registry.example/hotfleet"
        })
public final class ImagesCommand implements Callable<Integer> {
    static final String CLUSTER_NODE = "cluster-node";

    @Option(
            names = "--tar",
            paramLabel = "FOLDER",
            description = "write one archive per image (default: target/images)")
    private Path tar;

    @Option(names = "--load", paramLabel = "PROGRAM", description = "load the images into docker or podman")
    private Path load;

    @Option(names = "--push", description = "push the images to the registry that --prefix names")
    private boolean push;

    @Option(
            names = "--prefix",
            defaultValue = "hotfleet",
            description = "the start of each image name (default: ${DEFAULT-VALUE})")
    private String prefix;

    @Option(names = "--tag", description = "the tag of each image (default: ${DEFAULT-VALUE})")
    private String tag = Version.number();

    @Option(
            names = "--base",
            paramLabel = "IMAGE",
            defaultValue = "debian:13-slim",
            description = "the base image, with glibc: a name, tar://FILE or docker://NAME (default: ${DEFAULT-VALUE})."
                    + " 'none' uses this machine's C library and downloads nothing; it is meant for tests.")
    private String base;

    @Option(names = "--no-cache", description = "omit the ahead-of-time cache, whose training takes a minute")
    private boolean noCache;

    @Option(names = "--native", description = "use native executables instead of jars; needs a GraalVM")
    private boolean executables;

    @Option(names = "--no-cluster-node", description = "skip the image that only the scenarios need")
    private boolean noClusterNode;

    @Option(names = "--postgres", description = "also build PostgreSQL, for clusters without a registry")
    private boolean postgres;

    @Option(
            names = "--postgres-clients",
            paramLabel = "FOLDER",
            description = "add pg_dump, pg_restore and psql from this folder to that image, for its backups")
    private Path postgresClients;

    @Option(
            names = "--patroni",
            paramLabel = "FOLDER",
            description = "also build PostgreSQL with Patroni from this conda environment, for the scenario failover")
    private Path patroni;

    @Option(names = "--console", description = "also build the console, without an ahead-of-time cache")
    private boolean console;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (push && load != null) {
            throw Failure.badInput("--push and --load cannot be combined");
        }
        PatroniImage replicated = patroni == null ? null : new PatroniImage(patroni);
        Path checkout = Home.current().checkout();
        Path work = Files.createDirectories(checkout.resolve("target/image-work"));
        JavaRuntime java = JavaRuntime.make(work);
        Images images = new Images(java, base(), work);
        List<Image> all = new ArrayList<>(executables ? executables(checkout, work) : services(images, java, work));
        all.add(images.bootstrap(Images.launcher()));
        if (console && !executables) {
            all.add(images.service(StagedService.of(Service.CONSOLE.module(), checkout, work), false));
        }
        if (postgres) {
            all.add(PostgresImage.of(work, postgresClients));
        }
        if (replicated != null) {
            all.add(replicated.image(work));
        }
        Path layers = Layers.cache(work);
        Parallel.map(all, image -> build(image, layers)).forEach(System.out::println);
        return 0;
    }

    /// @return null for `--base none`
    String base() {
        return base.equals("none") ? null : base;
    }

    private List<Image> services(Images images, JavaRuntime java, Path work) throws IOException, InterruptedException {
        Path checkout = Home.current().checkout();
        List<StagedService> services = new ArrayList<>();
        for (Service service : Service.keepingData()) {
            services.add(StagedService.of(service.module(), checkout, work));
        }
        if (!noCache) {
            train(services, java, checkout, work);
        }
        if (!noClusterNode) {
            StagedService node = StagedService.of(CLUSTER_NODE, checkout, work);
            if (!noCache && !node.trained(java)) {
                new NodeTraining(new AotCache(java, work), Messages::print).run(node);
            }
            services.add(node);
        }
        List<Image> made = new ArrayList<>();
        for (StagedService staged : services) {
            made.add(images.service(staged, !noCache));
        }
        return made;
    }

    private List<Image> executables(Path checkout, Path work) throws IOException {
        List<String> modules = new ArrayList<>(
                Service.keepingData().stream().map(Service::module).toList());
        if (!noClusterNode) {
            modules.add(CLUSTER_NODE);
        }
        if (console) {
            modules.add(Service.CONSOLE.module());
        }
        List<Image> made = new ArrayList<>();
        for (String module : modules) {
            Path executable = NativeExecutable.fresh(module, StagedService.packaged(module, checkout));
            made.add(Images.executable(module, executable, base(), work));
        }
        return made;
    }

    private static void train(List<StagedService> services, JavaRuntime java, Path checkout, Path work)
            throws IOException, InterruptedException {
        for (StagedService staged : services) {
            if (!staged.trained(java)) {
                new Training(java, checkout, work, Messages::print).run(services);
                return;
            }
        }
    }

    /// @return a line with its name and digest
    private String build(Image image, Path layers) throws IOException, InterruptedException {
        String reference = "%s/%s:%s".formatted(prefix, image.name(), tag);
        Containerizer target = target(image, reference)
                .setBaseImageLayersCache(layers.resolveSibling("base"))
                .setApplicationLayersCache(layers)
                .setToolName("hotfleet");
        Messages.print("building " + reference);
        String digest = image.build(target, Map.of("org.opencontainers.image.version", tag));
        return "%-40s %s".formatted(reference, digest);
    }

    private Containerizer target(Image image, String reference) throws IOException {
        try {
            if (push) {
                return Containerizer.to(Registries.image(reference));
            }
            if (load != null) {
                return Containerizer.to(DockerDaemonImage.named(reference).setDockerExecutable(load));
            }
            Path folder = Files.createDirectories(
                    tar == null ? Home.current().checkout().resolve("target/images") : tar);
            return Containerizer.to(
                    TarImage.at(folder.resolve(image.name() + ".tar")).named(reference));
        } catch (InvalidImageReferenceException e) {
            throw Failure.badInput("'%s' is not a valid image name".formatted(reference));
        }
    }
}

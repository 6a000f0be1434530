package io.hotfleet.images;

import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import io.hotfleet.images.Image.Start;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.process.NativeExecutable;
import io.hotfleet.stack.process.ServiceJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The images, layer by layer: what changes least comes first.
final class Images {
    private static final String USER = "10001:0";
    private static final int PORT = 8080;
    private static final String APP = "/app";
    private static final String EXIT = "-XX:+ExitOnOutOfMemoryError";
    private static final Map<String, String> ENVIRONMENT = Map.of("LANG", "C.UTF-8", "JAVA_HOME", JavaRuntime.HOME);
    private static final List<String> RUNTIME_LIBRARIES = List.of(
            "access-",
            "jackson-",
            "jose4j-",
            "kubernetes-",
            "local-stack-",
            "postgresql-",
            "slf4j-api-",
            "snakeyaml-",
            "zjsonpatch-");

    private final JavaRuntime java;
    private final String base;
    private final List<FileEntriesLayer> below;

    /// @param base null for a root of our own
    Images(JavaRuntime java, String base, Path work) throws IOException {
        this.java = java;
        this.base = base;
        this.below = base == null ? List.of(java.root(work), java.layer()) : List.of(java.layer());
    }

    /// @param withCache whether the ahead-of-time cache goes in
    Image service(StagedService staged, boolean withCache) throws IOException {
        List<FileEntriesLayer> layers = new ArrayList<>(below);
        layers.add(Layers.tree("libraries", staged.app().resolve("lib"), APP + "/lib"));
        layers.add(Layers.tree("application", staged.app().resolve("app"), APP + "/app"));
        layers.add(Layers.tree("quarkus", staged.app().resolve("quarkus"), APP + "/quarkus"));
        layers.add(Layers.files("start", Map.of(APP + "/quarkus-run.jar", staged.jar())));
        String name = staged.module();
        List<String> command = command();
        command.addAll(ServiceJvm.own(name));
        if (withCache) {
            layers.add(Layers.files("cache", Map.of(APP + "/app.aot", staged.cache())));
            command.add("-XX:AOTCache=" + APP + "/app.aot");
        }
        command.addAll(List.of("-jar", APP + "/quarkus-run.jar"));
        return new Image(name, describe(name), base, layers, new Start(USER, command, Set.of(PORT), ENVIRONMENT));
    }

    /// A service that needs no Java; of heap options its executable has names of its own.
    ///
    /// @param file its native executable
    static Image executable(String name, Path file, String base, Path work) throws IOException {
        List<FileEntriesLayer> layers = new ArrayList<>();
        if (base == null) {
            TreeMap<String, Path> root = HostLibraries.of(List.of(file), file.getParent(), work);
            root.putAll(JavaRuntime.accounts(work));
            layers.add(Layers.files("root", root));
        }
        String program = APP + "/" + name;
        layers.add(Layers.files("executable", Map.of(program, file)));
        List<String> command = new ArrayList<>(List.of(program, "-XX:MaximumHeapSizePercent=60", EXIT));
        command.addAll(NativeExecutable.own(name));
        Map<String, String> environment = Map.of("LANG", "C.UTF-8");
        return new Image(name, describe(name), base, layers, new Start(USER, command, Set.of(PORT), environment));
    }

    /// Makes keys, passwords and databases in a cluster.
    ///
    /// @param launcher the jar that we run from, with its libraries beside it
    Image bootstrap(Path launcher) throws IOException {
        TreeMap<String, Path> jars = new TreeMap<>(Map.of(APP + "/bootstrap.jar", launcher));
        try (Stream<Path> all = Files.list(launcher.resolveSibling("lib"))) {
            all.filter(Images::neededInCluster).forEach(jar -> jars.put(APP + "/lib/" + jar.getFileName(), jar));
        }
        List<FileEntriesLayer> layers = new ArrayList<>(below);
        layers.add(Layers.files("bootstrap", jars));
        List<String> command = command();
        command.addAll(List.of("-cp", APP + "/bootstrap.jar", "io.hotfleet.images.bootstrap.Bootstrap"));
        return new Image(
                "bootstrap",
                "Hotfleet: creates keys, passwords, roles and databases",
                base,
                layers,
                new Start(USER, command, Set.of(), ENVIRONMENT));
    }

    static Path launcher() {
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        if (!Files.isRegularFile(jar)) {
            throw Failure.of("run this command through ./hotfleet images, which packages the launcher first");
        }
        return jar;
    }

    private static String describe(String service) {
        return "Hotfleet " + service;
    }

    private static boolean neededInCluster(Path jar) {
        return RUNTIME_LIBRARIES.stream().anyMatch(jar.getFileName().toString()::startsWith);
    }

    private static List<String> command() {
        List<String> command = new ArrayList<>(List.of(JavaRuntime.HOME + "/bin/java"));
        command.addAll(StagedService.JVM_OPTIONS);
        command.addAll(List.of("-XX:MaxRAMPercentage=60", "-XX:TrimNativeHeapInterval=10000", EXIT));
        return command;
    }
}

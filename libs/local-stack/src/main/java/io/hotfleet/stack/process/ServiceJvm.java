package io.hotfleet.stack.process;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The Java command line of a packaged service.
///
/// A start takes a third of the time with a cache of what an earlier one has learnt. The JVM ignores a cache that
/// another
/// JVM made. It does not notice that the jars have changed, and would run the earlier classes, so a cache that is older
/// than the jar is not used.
public record ServiceJvm(String module, Path jar) {
    /// With every provider that `java.security` names: Java looks for one that is missing in all libraries, and so
    /// loads Bouncy Castle's at the first TLS connection, which takes seconds of an event loop.
    public static final String MODULES = "java.se,java.smartcardio,jdk.crypto.cryptoki,jdk.crypto.ec,jdk.jfr,"
            + "jdk.localedata,jdk.management,jdk.net,jdk.security.jgss,jdk.unsupported,jdk.zipfs";

    /// Works around CVE-2026-114938; see SECURITY.md.
    public static final String NO_BASE64_INTRINSICS = "-XX:-UseBASE64Intrinsics";

    /// Neither stores machine code in a start cache nor loads it from one. Java does not check that the processor has
    /// that code's instructions, so an image or a virtual machine would crash on an older processor (JDK-8388703).
    public static final List<String> PORTABLE_CACHE =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

    /// Leaves out the optimising compiler, which costs more than it saves in a short run such as a first scenario.
    public static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:TrimNativeHeapInterval=10000",
            NO_BASE64_INTRINSICS);
    /// Else the heap begins at its limit, and idle time fills it. patch-service promotes so much of a rehearsal
    /// that a small beginning would make its peak larger.
    private static final String SMALL_HEAP = "-Xms64m";

    /// The limits that the command's launcher gives the optimising compiler. Without them, it competes for the
    /// processors throughout the first forecasts.
    private static final List<String> COMPILER_LIMITS = List.of(
            "-XX:FreqInlineSize=60",
            "-XX:InlineSmallCode=600",
            "-XX:MaxInlineLevel=6",
            "-XX:LoopUnrollLimit=0",
            "-XX:-LoopUnswitching",
            "-XX:LoopOptsCount=5",
            "-XX:Tier4InvocationThreshold=15000",
            "-XX:Tier4MinInvocationThreshold=2000",
            "-XX:Tier4CompileThreshold=40000",
            "-XX:Tier4BackEdgeThreshold=120000");

    /// Options of a service that are its own, in a stack and in images.
    ///
    /// Calls of licensing-service are short: with the quick compiler alone it is ready sooner, and needs less
    /// processor time for a rehearsal.
    public static List<String> own(String module) {
        return switch (module) {
            case "licensing-service" -> List.of(QUICK_COMPILER);
            // it holds a page at a time
            case "console" -> List.of(QUICK_COMPILER, "-Xmx128m");
            case "node-simulator" -> COMPILER_LIMITS;
            default -> List.of();
        };
    }

    /// The largest heap in a stack, also of a native executable. node-simulator's has room for a rehearsal of 250,000
    /// machines with rings.
    static String heap(String module) {
        return module.equals("node-simulator") ? "-Xmx768m" : "-Xmx256m";
    }

    /// To run it, with the cache if there is one.
    public List<String> command() {
        return hasCache() ? java("-XX:AOTCache=" + cache()) : java();
    }

    boolean hasCache() {
        return Files.isReadable(cache())
                && cache().toFile().lastModified() >= jar.toFile().lastModified();
    }

    /// To run it and write down at its end what it has learnt.
    public List<String> learning(Home training) {
        return java("-XX:AOTMode=record", "-XX:AOTConfiguration=" + notes(training));
    }

    /// Makes the cache of what a run has written down.
    ///
    /// @param began when the run began, which becomes the cache's time, so that a rebuild meanwhile outdates it
    /// @throws Failure if there is none, or it cannot be used
    public void makeCache(Home training, Instant began) {
        Path notes = notes(training);
        Path made = caches(training).resolve(module + ".new");
        // In a checkout, the cache may be on another file system, and another home may be training too.
        Path beside = Path.of(cache(training) + "." + ProcessHandle.current().pid());
        try {
            new Program(
                            "creating the start-up cache of " + jar,
                            java("-XX:AOTMode=create", "-XX:AOTConfiguration=" + notes, "-XX:AOTCache=" + made),
                            System.getenv(),
                            training.log(module + "-cache"))
                    .run(unused -> {});
            Files.setLastModifiedTime(Files.move(made, beside), FileTime.from(began));
            Files.move(beside, cache(training), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            Files.deleteIfExists(notes);
        } catch (IOException e) {
            throw Failure.of("cannot create the start-up cache of " + jar, e);
        }
    }

    private Path cache() {
        return cache(Home.current());
    }

    /// Where the caches of an installed copy are stored, since the installation may be read-only.
    public static Path caches(Home home) {
        return home.cache().resolve("start");
    }

    /// Packages give every jar the same modification time, so an installed copy's cache is named after the time at
    /// which the jar was installed.
    public Path cache(Home home) {
        if (!Installation.isAt(home.checkout())) {
            return jar.getParent().resolveSibling("start.aot");
        }
        try {
            int installed = (jar + " " + Files.getAttribute(jar, "unix:ctime")).hashCode();
            return caches(home).resolve("%s-%08x.aot".formatted(module, installed));
        } catch (IOException e) {
            throw Failure.of("cannot read " + jar, e);
        }
    }

    private Path notes(Home training) {
        return caches(training).resolve(module + ".notes");
    }

    private List<String> java(String... more) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add(heap(module));
        command.addAll(OPTIONS);
        command.addAll(PORTABLE_CACHE);
        command.addAll(own(module));
        if (!module.equals("patch-service")) {
            command.add(SMALL_HEAP);
        }
        Setting.HOTFLEET_JAVA_OPTIONS.value().ifPresent(options -> command.addAll(List.of(options.split("\\s+"))));
        command.addAll(List.of(more));
        command.addAll(List.of("-jar", jar.toString()));
        return command;
    }
}

package io.hotfleet.dist;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.cli.command.CommandLineFactory;
import io.hotfleet.cli.completion.Shell;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.Version;
import io.hotfleet.stack.postgres.PostgresBinaries;
import io.hotfleet.stack.process.NativeExecutable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/// What each package contains, in the layout of an [Installation].
record Contents(Path checkout) {
    /// Files below `share/` that a system finds only in its own `share/`.
    static final String MANUAL_PAGE = "share/man/man1/hotfleet.1";

    static final List<String> COMPLETIONS =
            List.of("share/bash-completion/completions/hotfleet", "share/zsh/site-functions/_hotfleet");

    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\(([\\w.][\\w./-]*)[#)]");

    /// The command, for any system that has Java.
    FileTree command() throws IOException {
        Path launchers = checkout.resolve("packaging/launcher");
        CommandLine commands = CommandLineFactory.create();
        return new FileTree()
                .add(
                        Installation.LAUNCHER,
                        new FileTree.File(() -> Files.readAllBytes(launchers.resolve("hotfleet")), true))
                .text(
                        Installation.LAUNCHER + ".cmd",
                        Files.readString(launchers.resolve("hotfleet.cmd")).replaceAll("\\R", "\r\n"))
                .file(Installation.LAUNCHER + "-ps.ps1", launchers.resolve("hotfleet-ps.ps1"))
                .file("lib/java.sh", launchers.resolve("java.sh"))
                .file(Installation.COMMAND_JAR, built(checkout.resolve("cli/target/cli.jar")))
                .text(MANUAL_PAGE, ManualPage.of(commands, Version.number()))
                .text(COMPLETIONS.get(0), Shell.BASH.completionScript(commands.getCommandSpec()))
                .text(COMPLETIONS.get(1), Shell.ZSH.completionScript(commands.getCommandSpec()))
                .addAll(manual());
    }

    /// The manual and the examples, with every file that a page links to, so that the links work in a package.
    FileTree manual() throws IOException {
        FileTree tree = sources("README.md", "CHANGELOG.md", "SECURITY.md", "docs", "examples", "testing/contract");
        int before;
        do {
            before = tree.entries().size();
            tree.addAll(sources(linkTargets(tree).toArray(String[]::new)));
        } while (tree.entries().size() > before);
        return tree;
    }

    private Set<String> linkTargets(FileTree tree) throws IOException {
        Set<String> targets = new TreeSet<>();
        for (String page : tree.entries().keySet()) {
            if (page.endsWith(".md")) {
                RELATIVE_LINK
                        .matcher(Files.readString(checkout.resolve(page)))
                        .results()
                        .map(link -> Path.of(page).resolveSibling(link.group(1)).normalize())
                        .filter(target -> !target.startsWith("..") && Files.exists(checkout.resolve(target)))
                        .forEach(target -> targets.add(target.toString()));
            }
        }
        return targets;
    }

    FileTree windows(Path runtime) throws IOException {
        return command().addAll(sources("agent-windows")).folder(Installation.RUNTIME, runtime);
    }

    /// @param executables whether the services are native executables instead of jars
    FileTree linux(Path runtime, boolean executables) throws IOException {
        Path postgres = PostgresBinaries.jarOf(checkout);
        FileTree tree = command()
                .addAll(sources("agent-windows", "k8s"))
                .folder(Installation.RUNTIME, runtime)
                .file(Installation.GATEWAY_JAR, built(Installation.gateway(checkout)))
                .file(Installation.POSTGRES + "/" + postgres.getFileName(), postgres);
        for (Service service : Service.values()) {
            Path jar = service.jar(checkout);
            String folder = Installation.service(service);
            if (executables) {
                tree.file(folder + "/" + service.module() + "-runner", NativeExecutable.fresh(service.module(), jar));
            } else {
                tree.folder(folder + "/quarkus-app", built(jar).resolveSibling("."));
            }
        }
        return tree;
    }

    /// The Helm chart, with the content of the files that it shares with kustomize in place of its links to them.
    FileTree chart() throws IOException {
        String folder = "k8s/chart";
        FileTree chart = new FileTree();
        sources(folder)
                .entries()
                .forEach((path, entry) -> chart.add("hotfleet" + path.substring(folder.length()), entry));
        return chart;
    }

    /// Adds the list by which `hotfleet uninstall` removes the tree.
    ///
    /// @param links symbolic links elsewhere that point into it
    static FileTree removable(FileTree tree, List<Path> links) {
        List<String> lines = new ArrayList<>(tree.entries().keySet());
        lines.add(Installation.FILE_LIST);
        links.forEach(link -> lines.add(link.toString()));
        return new FileTree().addAll(tree).text(Installation.FILE_LIST, String.join("\n", lines) + "\n");
    }

    /// In a Git clone only tracked files are taken, since others may be a user's inventory or secrets.
    FileTree sources(String... paths) throws IOException {
        FileTree tree = new FileTree();
        for (String path : Files.exists(checkout.resolve(".git")) ? tracked(paths) : all(paths)) {
            if (Files.isRegularFile(checkout.resolve(path))) {
                tree.file(path, checkout.resolve(path));
            }
        }
        return tree;
    }

    private List<String> tracked(String... paths) throws IOException {
        ProcessBuilder git = new ProcessBuilder("git", "ls-files", "-z", "--").directory(checkout.toFile());
        git.command().addAll(List.of(paths));
        Process process = git.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String listed = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw Failure.of("git cannot list the files of " + checkout);
        }
        return List.of(listed.split("\0", -1));
    }

    private List<String> all(String... paths) throws IOException {
        List<String> found = new ArrayList<>();
        for (String path : paths) {
            try (Stream<Path> files = Files.walk(checkout.resolve(path))) {
                files.forEach(file -> found.add(checkout.relativize(file).toString()));
            }
        }
        return found;
    }

    static Path built(Path file) {
        if (!Files.exists(file)) {
            throw Failure.of(file + " has not been built; run the command without HOTFLEET_NO_BUILD");
        }
        return file;
    }
}

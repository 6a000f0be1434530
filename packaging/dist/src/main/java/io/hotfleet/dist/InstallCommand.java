package io.hotfleet.dist;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.InstalledFiles;
import io.hotfleet.stack.Version;
import io.hotfleet.stack.postgres.Folders;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "install",
        mixinStandardHelpOptions = true,
        description = "Install Hotfleet into PREFIX/lib/hotfleet, and link its command, manual page and completion into"
                + " PREFIX. An earlier installation is replaced, and its data is kept.",
        footer = {"", "The installed copy needs neither this checkout nor Java. Remove it with: hotfleet uninstall"})
final class InstallCommand implements Callable<Integer> {
    private static final List<String> LINKED = Stream.concat(
                    Stream.of(Installation.LAUNCHER, Contents.MANUAL_PAGE), Contents.COMPLETIONS.stream())
            .toList();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "default: /usr/local for root, otherwise ~/.local")
    private @Nullable Path chosenPrefix;

    @Option(names = "--native", description = "install the services as native executables; needs a GraalVM")
    private boolean executables;

    @Override
    public Integer call() {
        Path prefix = chosenPrefix == null ? defaultPrefix() : chosenPrefix;
        try {
            // The shell does not expand the tilde of --prefix=~/folder.
            Path named = prefix.startsWith("~")
                    ? Path.of(userHome() + prefix.toString().substring(1))
                    : prefix;
            install(Files.createDirectories(named.toAbsolutePath().normalize()).toRealPath());
            return 0;
        } catch (IOException e) {
            throw Failure.of(
                    "cannot install into %s (choose a folder that you may write to with --prefix)".formatted(prefix),
                    e);
        }
    }

    private void install(Path base) throws IOException {
        Path root = Files.createDirectories(base.resolve("lib")).toRealPath().resolve("hotfleet");
        List<Path> links = LINKED.stream().map(base::resolve).toList();
        boolean upgrade = Files.exists(root.resolve(Installation.FILE_LIST));
        requireReplaceable(root, links, upgrade);

        Path checkout = Home.current().checkout();
        Path work = checkout.resolve("target/install-work");
        FileTree tree = new Contents(checkout).linux(new Runtimes(work).linux(), executables);
        if (upgrade) {
            new InstalledFiles(root).delete();
        }
        // The list comes first, so that an interrupted installation can be repeated.
        FileTree removable = Contents.removable(tree, links);
        Archives archives = new Archives(Version.timestamp());
        archives.folder(new FileTree().add(Installation.FILE_LIST, removable.get(Installation.FILE_LIST)), root);
        archives.folder(tree, root);
        for (String path : LINKED) {
            Files.createDirectories(base.resolve(path).getParent());
            Files.deleteIfExists(base.resolve(path));
            Files.createSymbolicLink(base.resolve(path), root.resolve(path));
        }
        Folders.delete(work);

        // The first run creates the start cache, which other users could not write.
        Process first = new ProcessBuilder(links.getFirst().toString(), "--version")
                .inheritIO()
                .start();
        if (first.onExit().join().exitValue() != 0) {
            throw Failure.of("the installed command does not start");
        }
        report(root, links.getFirst(), checkout);
    }

    private static void requireReplaceable(Path root, List<Path> links, boolean upgrade) throws IOException {
        if (Installation.isAt(root) && !upgrade) {
            throw Failure.of(
                    "a package manager installed %s; remove that package, or choose another --prefix".formatted(root));
        }
        for (Path link : links) {
            boolean ours =
                    Files.isSymbolicLink(link) && Files.readSymbolicLink(link).startsWith(root);
            if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !ours) {
                throw Failure.of("%s already exists; remove it, or choose another --prefix".formatted(link));
            }
        }
        new InstalledFiles(root).requireUnused();
    }

    private static void report(Path root, Path command, Path checkout) {
        Messages.print("installed %s; the manual and the examples are in %s".formatted(command, root));
        String folder = String.valueOf(command.getParent());
        if (!List.of(System.getenv().getOrDefault("PATH", "").split(":", -1)).contains(folder)) {
            Messages.print(folder + " is not on your PATH; add it to run the command as hotfleet");
        }
        if (Files.exists(checkout.resolve(".hotfleet/database"))) {
            Messages.print("the installed copy has its own data; to use this checkout's, set HOTFLEET_HOME="
                    + checkout.resolve(".hotfleet"));
        }
    }

    private static Path defaultPrefix() {
        return "root".equals(System.getProperty("user.name")) ? Path.of("/usr/local") : Path.of(userHome(), ".local");
    }

    private static String userHome() {
        return System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    }
}

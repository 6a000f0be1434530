package io.hotfleet.system.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Runs the commands of a page of the manual and checks what they print.
///
/// A command is a line that begins with `$ hotfleet`. The output must contain each line below it; a line that ends with
/// `…` need only begin like one of the output.
public final class Tutorial {
    private static final String PROMPT = "$ hotfleet ";
    private static final Pattern WORD = Pattern.compile("(\"[^\"]*\"|\\S)+");

    private Tutorial() {}

    /// @param folder receives the files that the commands write
    /// @param hotfleet runs a command that must succeed, and returns its output
    /// @return the commands that were run
    public static List<String> follow(String page, Path folder, Function<String[], String> hotfleet)
            throws IOException {
        List<String> commands = new ArrayList<>();
        String output = null;
        for (String indented : Files.readAllLines(Cli.ROOT.resolve(page))) {
            String line = indented.strip();
            if (line.startsWith(PROMPT)) {
                commands.add(line.substring(PROMPT.length()).replaceFirst(" +#.*", ""));
                output = hotfleet.apply(WORD.matcher(commands.getLast())
                        .results()
                        .map(word -> located(word.group().replace("\"", ""), folder))
                        .toArray(String[]::new));
            } else if (line.equals("```")) {
                output = null;
            } else if (output != null && !line.isEmpty()) {
                assertThat(output.lines().map(String::strip))
                        .as("%s prints %s", commands.getLast(), line)
                        .anyMatch(printed ->
                                line.endsWith("…") ? printed.startsWith(line.replace("…", "")) : printed.equals(line));
            }
        }
        return commands;
    }

    private static String located(String word, Path folder) {
        if (word.startsWith("examples/")) {
            return Cli.ROOT.resolve(word).toString();
        }
        return word.matches("[\\w-]+\\.\\w+") ? folder.resolve(word).toString() : word;
    }
}

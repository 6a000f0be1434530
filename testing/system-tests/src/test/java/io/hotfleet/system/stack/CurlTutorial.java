package io.hotfleet.system.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Runs the code blocks of a page of the manual in one Bash, and compares the responses with the page.
///
/// A `json` block is an excerpt of the last line that the preceding `sh` block prints.
public final class CurlTutorial {
    /// The ports of licensing-service, patch-service and node-simulator on the page.
    public static final List<Integer> PORTS = List.of(8081, 8082, 8083);

    private static final Pattern STEP = Pattern.compile("(?ms)^```sh\n(.*?)^```\n(?:\n```json\n(.*?)^```)?");
    private static final String END_OF_STEP = "--- end of step ---";
    private static final Duration LONGEST = Duration.ofMinutes(15);
    private static final String PROLOGUE = """
            set -e
            trap 'for job in $(jobs -p); do kill "$job"; done' EXIT
            curl() { command curl -w '%{stderr}request %{method} %{url_effective}\\n' "$@"; }
            """;

    private CurlTutorial() {}

    /// @param excerpt null if the page shows no response
    private record Step(String commands, String excerpt) {}

    /// @param edit adapts a block's commands to the test's environment
    /// @return the requests that were sent, each as its method and URL
    public static List<String> follow(String page, Path folder, UnaryOperator<String> edit)
            throws IOException, InterruptedException {
        List<Step> steps = steps(page);
        StringBuilder script = new StringBuilder(PROLOGUE);
        steps.forEach(step -> script.append(edit.apply(step.commands())).append("\necho '" + END_OF_STEP + "'\n"));
        Path out = folder.resolve("out.log");
        Path err = folder.resolve("err.log");
        Process bash = new ProcessBuilder(
                        "bash",
                        Files.writeString(folder.resolve("page.sh"), script).toString())
                .directory(Cli.ROOT.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        if (!bash.waitFor(LONGEST)) {
            bash.descendants().forEach(ProcessHandle::destroy);
            bash.destroy();
        }
        List<String> errors = Files.readString(err).lines().distinct().toList();
        assertThat(bash.waitFor()).as("%s%n%s", Files.readString(out), errors).isZero();

        String[] outputs = Files.readString(out).split(END_OF_STEP, -1);
        for (int i = 0; i < steps.size(); i++) {
            requireExcerpt(steps.get(i), outputs[i]);
        }
        return errors.stream()
                .filter(line -> line.startsWith("request "))
                .map(line -> line.substring("request ".length()))
                .toList();
    }

    private static List<Step> steps(String path) throws IOException {
        String page = Files.readString(Cli.ROOT.resolve(path));
        List<Step> steps = STEP.matcher(page)
                .results()
                .map(found -> new Step(found.group(1), found.group(2)))
                .toList();
        assertThat(STEP.matcher(page).replaceAll(""))
                .as("the page without the blocks that are run or compared")
                .doesNotContain("```");
        return steps;
    }

    private static void requireExcerpt(Step step, String output) {
        if (step.excerpt() != null) {
            JsonNode response = Json.parse(output.strip().lines().toList().getLast());
            assertThat(contains(response, Json.parse(step.excerpt())))
                    .as("%s prints %s, of which the page shows %s", step.commands(), response, step.excerpt())
                    .isTrue();
        }
    }

    /// An excerpt may omit fields, but no element of a list.
    private static boolean contains(JsonNode whole, JsonNode excerpt) {
        if (excerpt.isObject()) {
            return excerpt.properties().stream()
                    .allMatch(field -> contains(whole.path(field.getKey()), field.getValue()));
        }
        if (excerpt.isArray() && whole.isArray() && excerpt.size() == whole.size()) {
            return IntStream.range(0, excerpt.size()).allMatch(i -> contains(whole.get(i), excerpt.get(i)));
        }
        return excerpt.equals(whole);
    }
}

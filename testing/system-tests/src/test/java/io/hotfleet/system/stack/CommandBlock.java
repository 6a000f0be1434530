package io.hotfleet.system.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// The code blocks of the [Page]s that [Tutorial] cannot run, because they need a shell, packages or a cluster. The
/// tests that provide these take their commands from here.
public enum CommandBlock {
    SCENARIO(Page.README, "./hotfleet simulate "),
    SCENARIO_VERDICT(Page.README, "Scenario two-months"),
    SCENARIO_FIGURES(Page.SCENARIOS, "Figures"),
    SCENARIO_OVER_REST(Page.README, "curl "),
    CLONE_AND_INSTALL(Page.INSTALL, "git clone "),
    DEMO(Page.FIRST_ROLLOUT, "hotfleet demo"),
    TEST(Page.README, "./hotfleet test"),
    NODE(Page.NODE, "hotfleet up"),
    NODE_STATE(Page.NODE, "{\"node\""),
    DEPLOY(Page.README, "./hotfleet images "),
    SCALE(Page.SCALE, "kubectl -n hotfleet scale "),
    NATIVE(Page.NATIVE, "./hotfleet install --native"),
    ARCHIVE(Page.INSTALL, "tar "),
    DEBIAN(Page.INSTALL, "sudo apt install "),
    COLLECT(Page.GETTING_STARTED, "Set-ExecutionPolicy "),
    HELM(Page.KUBERNETES, "./hotfleet images "),
    MANIFEST(Page.KUBERNETES, "sed ");

    private final Page page;
    private final String start;

    CommandBlock(Page page, String start) {
        this.page = page;
        this.start = start;
    }

    public Page page() {
        return page;
    }

    public List<String> lines() {
        List<List<String>> found = page.blocks().stream()
                .filter(block -> block.getFirst().startsWith(start))
                .toList();
        assertThat(found)
                .as("blocks of %s that begin with '%s'", page.path(), start)
                .hasSize(1);
        return found.getFirst();
    }

    /// For a test that uses each line separately, and so must fail when the page gains one.
    public List<String> lines(int count) {
        assertThat(lines()).as("the block %s of %s", this, page.path()).hasSize(count);
        return lines();
    }

    public String script() {
        return String.join("\n", lines()) + "\n";
    }

    /// The script with a value of the test in place of one that is the reader's own, such as a path.
    public String script(String placeholder, String value) {
        assertThat(script()).contains(placeholder);
        return script().replace(placeholder, value);
    }
}

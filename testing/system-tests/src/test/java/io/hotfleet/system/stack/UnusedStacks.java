package io.hotfleet.system.stack;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Stops the stack of a package after its last class. It would go on running rounds while the other lanes need the
/// processors.
public final class UnusedStacks implements TestExecutionListener {
    public static final String ACCESS = "access home";
    public static final String SCENARIOS = "scenarios home";

    private static final Map<String, String> BY_PACKAGE =
            Map.of("io.hotfleet.system.access", ACCESS, "io.hotfleet.system.simulate", SCENARIOS);

    private final Map<TestIdentifier, String> waiting = new ConcurrentHashMap<>();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        for (TestIdentifier test : plan.getRoots().stream()
                .map(plan::getChildren)
                .flatMap(Set::stream)
                .toList()) {
            if (test.getSource().orElse(null) instanceof ClassSource source) {
                waiting.compute(
                        test, (_, _) -> BY_PACKAGE.get(source.getJavaClass().getPackageName()));
            }
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        ended(test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        ended(test);
    }

    private void ended(TestIdentifier test) {
        String home = waiting.remove(test);
        if (home != null
                && !waiting.containsValue(home)
                && Files.exists(Path.of("target", home, "database/postmaster.pid"))) {
            Cli.inTarget(home).run("down");
        }
    }
}

package io.hotfleet.system.stack;

import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;

/// Divides the classes marked [BesideSharedStack] into four lanes by their package. The classes of a lane run one
/// after another, so they can share a stack. Tests often wait, which is why two processors serve
/// these lanes and that of the [SharedStack].
final class Lanes implements ResourceLocksProvider {
    @Override
    public Set<Lock> provideForClass(Class<?> test) {
        String lane =
                switch (test.getPackageName().replace("io.hotfleet.system.", "")) {
                    // These take longest, so the ones without a stack have another lane.
                    case "windows" -> test.isAnnotationPresent(ExtendWith.class) ? "agents" : "starts and stops";
                    case "access", "api", "integration", "nativeimage" -> "gateway and analysis";
                    case "live", "simulate" -> "live fleets";
                    default -> "starts and stops";
                };
        return Set.of(new Lock(lane));
    }
}

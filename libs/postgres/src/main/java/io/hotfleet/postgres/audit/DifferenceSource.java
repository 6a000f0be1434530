package io.hotfleet.postgres.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// A service's own account of what an [Audited] endpoint changes, which its entry stores as `difference`. It sees only
/// the endpoints that run on a thread of their own.
@NullMarked
public interface DifferenceSource {

    /// Begins to observe the present thread. The result ends that, and is empty if nothing has changed.
    Supplier<Optional<JsonNode>> observe();
}

package io.hotfleet.domain.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Machines and witnesses that go down together, because they share a host, a rack or a site.
///
/// @param name unique among the placements of its kind; for RUNS_ON, that of the host
/// @param host a machine of the fleet, a cluster of the fleet, or any other name; null for a rack or a site
/// @param witnesses the clusters whose witness is there
/// @param staying those of the machines that are no clustered roles, and so stay on their node when it restarts
@NullMarked
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Placement(
        @Schema(required = true) Kind kind,
        @Schema(required = true) String name,
        @Nullable String host,
        List<String> machines,
        List<String> witnesses,
        List<String> staying) {
    /// How it was declared.
    @Schema(name = "PlacementKind")
    public enum Kind {
        @JsonProperty("fails-together")
        FAILS_TOGETHER("failsTogether"),
        @JsonProperty("runs-on")
        RUNS_ON("runsOn"),
        @JsonProperty("site")
        SITE("site"),
        @JsonProperty("rack")
        RACK("rack");

        private final String field;

        Kind(String field) {
            this.field = field;
        }

        /// Its name in a fleet file, and as the column of a table.
        public String field() {
            return field;
        }
    }

    public Placement {
        machines = Objects.requireNonNullElse(machines, List.of());
        witnesses = Objects.requireNonNullElse(witnesses, List.of());
        staying = Objects.requireNonNullElse(staying, List.of());
    }

    public static Placement on(String host, List<String> guests, List<String> staying) {
        return new Placement(Kind.RUNS_ON, host, host, guests, List.of(), staying);
    }

    /// The same with only some of its machines.
    public Placement retaining(Predicate<String> kept) {
        return new Placement(
                kind,
                name,
                host,
                machines.stream().filter(kept).toList(),
                witnesses,
                staying.stream().filter(kept).toList());
    }

    public boolean hasMembers() {
        return !machines.isEmpty() || !witnesses.isEmpty();
    }
}

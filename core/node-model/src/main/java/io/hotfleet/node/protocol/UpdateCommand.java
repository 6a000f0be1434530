package io.hotfleet.node.protocol;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A command of patch-service for one machine.
///
/// @param at the machine does not begin earlier
/// @param kb null for a fix
/// @param contents HOTPATCH or CUMULATIVE; null unless it installs a release of Windows or removes a cumulative one
/// @param packageDigest the SHA-256 of a hotpatch's package
/// @param others further updates that share its restart
@JsonIgnoreProperties(ignoreUnknown = true)
public record UpdateCommand(
        long id,
        String machine,
        Instant at,
        Action action,
        @Nullable String kb,
        @JsonProperty("package") @Nullable String contents,
        @Nullable String packageDigest,
        boolean restart,
        String reason,
        List<String> others,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int drainRoles) {
    public UpdateCommand(
            long id,
            String machine,
            Instant at,
            Action action,
            @Nullable String kb,
            @Nullable String contents,
            @Nullable String packageDigest,
            boolean restart,
            String reason,
            List<String> others) {
        this(id, machine, at, action, kb, contents, packageDigest, restart, reason, others, 0);
    }

    public enum Action {
        INSTALL,
        FIX,
        UNINSTALL,
        /// Run the reconnect script. Only a machine that has stated one gets this.
        RECONNECT
    }

    public UpdateCommand {
        others = Objects.requireNonNullElse(others, List.of());
    }

    public boolean hotpatches() {
        return "HOTPATCH".equals(contents);
    }

    public boolean reconnects() {
        return action == Action.RECONNECT;
    }

    public boolean uninstalls() {
        return action == Action.UNINSTALL;
    }

    public boolean removesCumulative() {
        return uninstalls() && contents != null;
    }

    /// Whether `kb` is one of the other updates too.
    public boolean onlyOthers() {
        return action == Action.INSTALL && contents == null;
    }
}

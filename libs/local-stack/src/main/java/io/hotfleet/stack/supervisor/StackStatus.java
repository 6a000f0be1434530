package io.hotfleet.stack.supervisor;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.server.GatewayLaunch;
import java.util.List;

/// What `status` shows.
///
/// @param stays started by `up`, so it does not end with its last lease
/// @param problems what needs an administrator's attention, such as a failed backup
/// @param rejectedSettings the one of those problems that concerns `settings.properties`, or null
/// @param training null unless the training of the start caches is running or has failed
/// @param quickStart whether services were started for a small scenario, and restart before any other work
public record StackStatus(
        boolean stays,
        int leases,
        long supervisorPid,
        List<Member> members,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> problems,
        @JsonInclude(JsonInclude.Include.NON_NULL) String rejectedSettings,
        @JsonInclude(JsonInclude.Include.NON_NULL) Training training,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean quickStart) {
    public StackStatus {
        problems = problems == null ? List.of() : problems;
    }

    /// The state of a service that serves reads, but whose database cannot store anything new.
    public static final String DISK_FULL = "disk full";

    public static final String READY = "ready";
    public static final String NOT_READY = "not ready";
    public static final String EXTERNAL = "external";

    /// @param state `ready`, `disk full`, `not ready`, `ended`, or `external` for a PostgreSQL that is not ours
    /// @param pid 0 if there is no process of ours
    public record Member(
            String name, String state, String address, long pid, long residentMiB, long peakMiB, String log) {
        public boolean healthy() {
            return state.equals(READY) || state.equals(EXTERNAL);
        }
    }

    /// The training is no member and no problem, because the stack works without its result.
    ///
    /// @param pid 0 after it has failed
    public record Training(String state, long pid, String log) {
        public static final String RUNNING = "running";
        public static final String FAILED = "failed";
    }

    public String url(Service service) {
        return member(service).address();
    }

    /// Where users reach a service: at the gateway, if there is one.
    public String publicUrl(Service service) {
        return members.stream()
                .filter(member -> member.name().equals(GatewayLaunch.NAME))
                .map(gateway -> gateway.address() + service.prefix())
                .findFirst()
                .orElseGet(() -> url(service));
    }

    public Member member(Service service) {
        return members.stream()
                .filter(member -> member.name().equals(service.module()))
                .findFirst()
                .orElseThrow();
    }

    public boolean healthy() {
        return members.stream().allMatch(Member::healthy);
    }
}

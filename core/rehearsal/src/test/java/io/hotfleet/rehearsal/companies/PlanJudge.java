package io.hotfleet.rehearsal.companies;

import io.hotfleet.rehearsal.companies.Company.Service;
import java.time.Instant;
import java.util.List;

/// Judges a plan's times against a company's true services. It knows nothing of the engine, its groups or its rules.
record PlanJudge(List<Restart> restarts) {

    /// The server counts as down for all of its update, because the restart can come at any time in it.
    record Restart(String server, Instant from, Instant until) {}

    /// Whether all members are down at some moment through their own restarts. Such a time begins with one of them.
    boolean stops(Service service) {
        return restarts.stream()
                .filter(restart -> service.members().contains(restart.server()))
                .anyMatch(restart -> service.members().stream().allMatch(member -> isDown(member, restart.from())));
    }

    private boolean isDown(String server, Instant time) {
        return restarts.stream()
                .anyMatch(
                        one -> one.server().equals(server) && !time.isBefore(one.from()) && time.isBefore(one.until()));
    }
}

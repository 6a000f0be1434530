package io.hotfleet.console.fleet;

import io.quarkus.qute.TemplateExtension;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A fleet's tabs and their pages. A page `KEY` has the address `/fleets/{fleet}/KEY`, and the text `tabPage.KEY`.
@NullMarked
public record FleetTab(String key, List<String> pages) {
    private static final String MAP = "map";
    private static final List<FleetTab> ALL = List.of(
            new FleetTab(MAP, List.of(MAP)),
            new FleetTab("plan", List.of("plan")),
            new FleetTab("machines", List.of("machines", "summary", "work", "agents")),
            new FleetTab("services", List.of("services")),
            new FleetTab("rollouts", List.of("rollouts", "requests", "slots")),
            new FleetTab("holds", List.of("holds", "blocks")),
            new FleetTab("reports", List.of("report", "costs")),
            new FleetTab("settings", List.of("policy", "schedules", "windows", "messages", "webhooks", "setup")));

    @TemplateExtension(namespace = "tabs")
    public static List<FleetTab> all() {
        return ALL;
    }

    /// Of its first page, below the fleet's address.
    public String path() {
        return key.equals(MAP) ? "" : "/" + pages.getFirst();
    }

    public boolean has(Object page) {
        return pages.contains(page.toString());
    }
}

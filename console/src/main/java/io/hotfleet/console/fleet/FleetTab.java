package io.hotfleet.console.fleet;

import io.quarkus.qute.TemplateExtension;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The entries that a fleet has in the sidebar, and their pages. A page `KEY` has the address `/fleets/{fleet}/KEY`,
/// and the text `tabPage.KEY`.
///
/// The menus are limited to 18 entries, which `NavigationTest` counts. Make a new page a detail of the page on which a
/// user needs it, and link it from there.
@NullMarked
public record FleetTab(String key, List<MenuPage> pages) {
    static final String FIRST_PAGE = "map";
    private static final List<FleetTab> ALL = List.of(
            tab(
                    FIRST_PAGE,
                    page(
                            FIRST_PAGE,
                            "requests",
                            "slots",
                            "rollouts",
                            "decision",
                            "months",
                            "fixes",
                            "pause",
                            "resume")),
            tab("plan", page("plan")),
            tab("machines", page("machines", "new-server"), page("summary"), page("holds", "blocks")),
            tab("services", page("services", "service-edit", "stress")),
            tab("reports", page("report", "costs")),
            tab(
                    "settings",
                    page("policy", "pace"),
                    page("schedules", "windows"),
                    page("messages", "webhooks"),
                    page("setup", "agents", "tokens", "first-server")));

    /// @param details the pages that this one links to, and that no menu lists
    public record MenuPage(String key, List<String> details) {
        /// Below the fleet's address.
        public String path() {
            return key.equals(FIRST_PAGE) ? "" : "/" + key;
        }

        public boolean hasDetail(Object page) {
            return details.contains(page.toString());
        }

        public boolean has(Object page) {
            return key.equals(page.toString()) || hasDetail(page);
        }
    }

    @TemplateExtension(namespace = "tabs")
    public static List<FleetTab> all() {
        return ALL;
    }

    /// Of its first page, below the fleet's address.
    public String path() {
        return pages.getFirst().path();
    }

    public boolean has(Object page) {
        return pages.stream().anyMatch(listed -> listed.has(page));
    }

    private static FleetTab tab(String key, MenuPage... pages) {
        return new FleetTab(key, List.of(pages));
    }

    private static MenuPage page(String key, String... details) {
        return new MenuPage(key, List.of(details));
    }
}

package io.hotfleet.domain.catalog;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A fault that came with a release, as its vendor or several of its users tell it.
///
/// @param roles of the machines that it concerns; empty for all of the product
/// @param builds of Windows that it concerns, such as 26200; empty for all of the product
/// @param fixedBy KBs that cure it, as does any later cumulative update
public record KnownIssue(
        String product, String kb, String symptom, List<String> roles, List<Integer> builds, List<String> fixedBy) {
    private static final String SERVER = "windows-server-2025";
    private static final String CLIENT = "windows-11-24h2";
    private static final List<KnownIssue> ALL = List.of(
            new KnownIssue(
                    SERVER,
                    "KB5122871",
                    "logging on to Remote Desktop hangs",
                    List.of("rds", "remote-desktop"),
                    List.of(),
                    List.of("KB5129235")),
            new KnownIssue(
                    SERVER,
                    "KB5082063",
                    "LSASS may fail at start in forests of several domains with privileged access management",
                    List.of("domain-controller"),
                    List.of(),
                    List.of("KB5091157")),
            new KnownIssue(
                    SERVER,
                    "KB5065474",
                    "PowerShell Direct fails between a patched host and an unpatched guest",
                    List.of("hyper-v"),
                    List.of(),
                    List.of("KB5066360")),
            new KnownIssue(
                    SERVER,
                    "KB5065426",
                    "PowerShell Direct fails between a patched host and an unpatched guest",
                    List.of("hyper-v"),
                    List.of(),
                    List.of("KB5066360")),
            new KnownIssue(
                    SERVER,
                    "KB5126646",
                    "Exchange becomes unstable after a while",
                    List.of("exchange"),
                    List.of(),
                    List.of("KB5131080")),
            new KnownIssue(
                    SERVER,
                    "KB5131077",
                    "servers that receive time-bound IPv6 routes by router advertisement may stop (0x139)",
                    List.of("ipv6-router-advertisement"),
                    List.of(),
                    List.of("KB5138318")),
            new KnownIssue(
                    CLIENT,
                    "KB5068966",
                    "it is offered again and again",
                    List.of(),
                    List.of(26_200),
                    List.of("KB5072753")));

    /// What is known of a release of a product.
    public static Stream<KnownIssue> of(String product, String kb) {
        return all().filter(issue -> issue.product.equals(product) && issue.kb.equals(kb));
    }

    public static Stream<KnownIssue> all() {
        return ALL.stream();
    }

    /// By roles alone: a machine's build is not told here.
    public boolean concerns(Set<String> machineRoles) {
        return roles.isEmpty() || roles.stream().anyMatch(machineRoles::contains);
    }

    /// As a person says it, with the places where the cure is to be had if these are not all.
    public String sentence(Catalogue catalogue) {
        String whom = roles.isEmpty() ? "" : " on machines with the role " + String.join(" or ", roles);
        String cures = fixedBy.stream().map(cure -> cure(cure, catalogue)).collect(Collectors.joining(" or "));
        return "%s: %s%s; %s fixes it.".formatted(kb, symptom, whom, cures);
    }

    private String cure(String cure, Catalogue catalogue) {
        return cure
                + catalogue
                        .find(product, cure)
                        .flatMap(Release::onlyFrom)
                        .map(" (from %s alone)"::formatted)
                        .orElse("");
    }
}

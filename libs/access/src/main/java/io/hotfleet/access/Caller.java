package io.hotfleet.access;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Who calls, as a token tells.
///
/// @param subject a person or a service, by whatever name the issuer has for it
/// @param fleets names of fleets, or [#ALL_FLEETS]
/// @param share whose reports it writes, and whose commands it reads
/// @param boundTo the thumbprint of the key that has to sign each request; nothing for a bearer token
/// @param fleetsByRole empty if each role applies to all of `fleets`. Otherwise see [#actingAs]
/// @param steps those that it may fetch and answer with the role [Role#STEP]
public record Caller(
        String subject,
        Set<Role> roles,
        Set<String> fleets,
        Share share,
        Optional<String> boundTo,
        Map<Role, Set<String>> fleetsByRole,
        Set<String> steps) {
    /// In place of names: every fleet, those that are yet to come included.
    public static final String ALL_FLEETS = "*";

    public Caller {
        roles = Set.copyOf(roles);
        fleets = Set.copyOf(fleets);
        fleetsByRole = Map.copyOf(fleetsByRole);
        steps = Set.copyOf(steps);
    }

    public Caller(
            String subject,
            Set<Role> roles,
            Set<String> fleets,
            Share share,
            Optional<String> boundTo,
            Map<Role, Set<String>> fleetsByRole) {
        this(subject, roles, fleets, share, boundTo, fleetsByRole, Set.of());
    }

    public Caller(String subject, Set<Role> roles, Set<String> fleets, Share share, Optional<String> boundTo) {
        this(subject, roles, fleets, share, boundTo, Map.of());
    }

    /// The bearer of a token for whole fleets.
    public Caller(String subject, Set<Role> roles, Set<String> fleets) {
        this(subject, roles, fleets, Share.WHOLE, Optional.empty());
    }

    /// One machine, which holds the key of this thumbprint.
    public static Caller node(String fleet, String machine, String thumbprint) {
        return new Caller(
                fleet + "/" + machine,
                Set.of(Role.NODE),
                Set.of(fleet),
                new Share(Set.of(machine)),
                Optional.of(thumbprint));
    }

    /// The script of one step.
    public static Caller step(String subject, String fleet, String step) {
        return new Caller(subject, Set.of(Role.STEP), Set.of(fleet)).withSteps(Set.of(step));
    }

    public Caller withSteps(Set<String> names) {
        return new Caller(subject, roles, fleets, share, boundTo, fleetsByRole, names);
    }

    /// A service that calls another.
    public static Caller service(String name) {
        return new Caller(name, Set.of(Role.OPERATOR, Role.NODE), Set.of(ALL_FLEETS));
    }

    /// The caller with only the fleets in which it has one of these roles. A viewer of all fleets who operates one
    /// must not operate the others.
    public Caller actingAs(Set<Role> needed) {
        if (fleetsByRole.isEmpty()) {
            return this;
        }
        Set<Role> sufficient = roles.stream()
                .filter(role -> needed.stream().anyMatch(role::includes))
                .collect(Collectors.toSet());
        return new Caller(
                subject,
                sufficient,
                sufficient.stream()
                        .flatMap(role -> fleetsByRole.get(role).stream())
                        .collect(Collectors.toSet()),
                share,
                boundTo);
    }

    public boolean has(Role needed) {
        return roles.stream().anyMatch(role -> role.includes(needed));
    }

    /// Whether it is the script of other steps only. An operator may work on every step, because it may also skip one.
    public boolean isOfOtherSteps(String step) {
        return roles.contains(Role.STEP) && !has(Role.OPERATOR) && !steps.contains(step);
    }

    public boolean seesAll() {
        return fleets.contains(ALL_FLEETS);
    }

    public boolean sees(String fleet) {
        return seesAll() || fleets.contains(fleet);
    }
}

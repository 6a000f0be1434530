package io.hotfleet.console.fleet;

import io.hotfleet.api.MachineRow;
import io.hotfleet.console.page.Address;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jboss.resteasy.reactive.RestQuery;

/// The filters and the order of the machine list, under patch-service's names. An empty field filters nothing.
public final class MachineFilter {
    private static final Pattern FIX = Pattern.compile("(?i)KB ?[0-9]{5,}|[0-9]{7}|CVE-[0-9]{4}-[0-9]+");

    @RestQuery
    public String search;

    /// The former name of `search`.
    @RestQuery
    public String prefix;

    @RestQuery
    public String status;

    @RestQuery
    public String state;

    /// The former filter by state, whose WAITING includes the planned servers.
    @RestQuery
    public String protection;

    @RestQuery
    public String overdue;

    @RestQuery
    public String gate;

    @RestQuery
    public String remedy;

    @RestQuery
    public String track;

    @RestQuery
    public String kb;

    @RestQuery
    public String compliance;

    @RestQuery
    public String security;

    @RestQuery
    public String missing;

    @RestQuery
    public String restartPending;

    @RestQuery
    public String contact;

    @RestQuery
    public String failed;

    @RestQuery
    public String unhealthy;

    @RestQuery
    public String agent;

    @RestQuery
    public String product;

    @RestQuery
    public String cluster;

    @RestQuery
    public String role;

    @RestQuery
    public String ring;

    @RestQuery
    public String application;

    @RestQuery
    public String sort;

    @RestQuery
    public String order;

    @RestQuery
    public String after;

    /// No filter: the page confirms a change.
    @RestQuery
    public boolean saved;

    Map<String, String> query() {
        Map<String, String> query = new HashMap<>();
        query.put("search", Address.orNull(search == null ? prefix : search));
        boolean due = MachineRow.BASELINE_DUE.equals(status);
        query.put("status", due ? null : Address.orNull(status));
        query.put("baselineDue", due || "BLOCKED".equals(status) ? String.valueOf(due) : null);
        query.put("state", Address.orNull(state));
        query.put("protection", Address.orNull(protection));
        query.put("overdue", Address.orNull(overdue));
        query.put("gate", Address.orNull(gate));
        query.put("remedy", Address.orNull(remedy));
        query.put("track", Address.orNull(track));
        query.put("kb", Address.orNull(kb));
        query.put("compliance", Address.orNull(compliance));
        query.put("security", Address.orNull(security));
        query.put("missing", Address.orNull(missing));
        query.put("restartPending", Address.orNull(restartPending));
        query.put("contact", Address.orNull(contact));
        query.put("failed", Address.orNull(failed));
        query.put("unhealthy", Address.orNull(unhealthy));
        query.put("agent", Address.orNull(agent));
        query.put("product", Address.orNull(product));
        query.put("cluster", Address.orNull(cluster));
        query.put("role", Address.orNull(role));
        query.put("ring", Address.orNull(ring));
        query.put("application", Address.orNull(application));
        query.put("sort", Address.orNull(sort));
        query.put("order", Address.orNull(order));
        query.put("after", Address.orNull(after));
        query.values().removeIf(Objects::isNull);
        return query;
    }

    /// The query for patch-service, in which a missing update, or a search for a KB or CVE, is the filter `lacks`.
    static Map<String, String> forService(Map<String, String> wanted) {
        Map<String, String> query = new HashMap<>(wanted);
        if (query.containsKey("missing")) {
            query.put("lacks", query.remove("missing"));
        } else if (FIX.matcher(query.getOrDefault("search", "")).matches()) {
            query.put("lacks", query.remove("search"));
        }
        return query;
    }
}

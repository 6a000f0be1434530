package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.windows.HostName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which mentions mean the same machine: names are compared without case, a short name means the machine of that name
/// whose domain another file tells, and a name of 15 characters means the one longer name that it is the beginning of,
/// since NetBIOS cuts names there.
final class NameIndex {

    /// Full names by short name; a single one is kept as a text, since almost every machine has at most one.
    private final Map<String, Object> fullNames = new HashMap<>();
    /// Names of more than 15 characters, without their domain, by their first 15; kept in the same way.
    private final Map<String, Object> longNames = new HashMap<>();
    /// Names of 15 characters that are not cut off.
    private final Set<String> wholeNames = new HashSet<>();

    /// @param whole whether a name of 15 characters is known not to be cut off
    void learn(String name, boolean whole) {
        String full = lower(name);
        int dot = full.indexOf('.');
        String label = dot < 0 ? full : full.substring(0, dot);
        if (dot >= 0) {
            fullNames.merge(label, full, NameIndex::join);
        }
        if (label.length() > HostName.NETBIOS_CHARS) {
            longNames.merge(label.substring(0, HostName.NETBIOS_CHARS), label, NameIndex::join);
        } else if (whole && label.length() == HostName.NETBIOS_CHARS) {
            wholeNames.add(label);
        }
    }

    /// Who writes both a name of 15 characters and a longer one that begins with it means two machines.
    void keepApart(Stream<String> names) {
        Set<String> written = names.filter(name -> name.length() >= HostName.NETBIOS_CHARS)
                .map(NameIndex::lower)
                .collect(Collectors.toSet());
        written.stream()
                .filter(name -> name.length() > HostName.NETBIOS_CHARS)
                .map(name -> name.substring(0, HostName.NETBIOS_CHARS))
                .filter(written::contains)
                .forEach(name -> learn(name, true));
    }

    private static Object join(Object known, Object more) {
        if (known.equals(more)) {
            return known;
        }
        TreeSet<String> names = new TreeSet<>();
        if (known instanceof TreeSet<?> set) {
            set.forEach(name -> names.add((String) name));
        } else {
            names.add((String) known);
        }
        names.add((String) more);
        return names.size() == 1 ? known : names;
    }

    /// What identifies the machine of this name.
    ///
    /// @param file and line name the mention, should it fit several machines
    String key(String name, String file, int line) {
        String lower = lower(name);
        if (lower.indexOf('.') >= 0) {
            return lower;
        }
        Object full = fullNames.get(lower);
        if (full == null) {
            full = uncut(lower);
            full = full instanceof String label ? fullNames.getOrDefault(label, label) : full;
        }
        if (full instanceof TreeSet<?> several) {
            throw new FleetInvalid(file + ":" + line + ": machine \"" + name + "\" is ambiguous, because it matches "
                    + several + "; use the fully qualified name");
        }
        return (String) full;
    }

    /// The keys of all machines that a name without a domain may mean.
    List<String> candidates(String lower) {
        Object labels = fullNames.containsKey(lower) ? lower : uncut(lower);
        if (labels instanceof String label && fullNames.getOrDefault(label, label) instanceof String only) {
            return List.of(only);
        }
        return each(labels)
                .flatMap(label -> each(fullNames.getOrDefault(label, label)))
                .toList();
    }

    private static Stream<String> each(Object oneOrSeveral) {
        return oneOrSeveral instanceof TreeSet<?> several
                ? several.stream().map(String.class::cast)
                : Stream.of((String) oneOrSeveral);
    }

    /// The name that this one may be the beginning of; itself where it is whole or fits none.
    private Object uncut(String lower) {
        return lower.length() == HostName.NETBIOS_CHARS && !wholeNames.contains(lower)
                ? longNames.getOrDefault(lower, lower)
                : lower;
    }

    /// The names that this one, cut off as it is, may be the beginning of; empty where that is settled.
    Set<String> mayBe(String name) {
        String lower = lower(name);
        boolean dotted = lower.indexOf('.') >= 0 || fullNames.containsKey(lower);
        if (dotted || !(uncut(lower) instanceof TreeSet<?> several)) {
            return Set.of();
        }
        Set<String> names = new TreeSet<>();
        several.forEach(one -> names.add((String) one));
        return names;
    }

    /// Whether any machine has a fully qualified name.
    boolean hasDomains() {
        return !fullNames.isEmpty();
    }

    /// Whether the short name stands for one machine only.
    boolean shortNameIsEnough(String name) {
        int dot = name.indexOf('.');
        return dot < 0 || fullNames.get(lower(name.substring(0, dot))) instanceof String;
    }

    static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}

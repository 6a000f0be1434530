package io.hotfleet.windows;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The names of a fleet, in which a host is found however another source spells it.
public final class HostNames {
    private final Map<String, String> byLowerCase = new HashMap<>();
    private final Map<String, List<String>> byStem;

    public HostNames(Collection<String> names) {
        names.forEach(name -> byLowerCase.put(name.toLowerCase(Locale.ROOT), name));
        byStem = names.stream().collect(Collectors.groupingBy(HostName::stem));
    }

    /// The name that is spelt alike, or else all that may mean the same host.
    public List<String> candidates(String name) {
        String alike = byLowerCase.get(name.toLowerCase(Locale.ROOT));
        return alike != null
                ? List.of(alike)
                : byStem.getOrDefault(HostName.stem(name), List.of()).stream()
                        .filter(known -> HostName.mayBeOne(known, name))
                        .toList();
    }

    /// Nothing if no name fits, or several do.
    public Optional<String> find(String name) {
        return Optional.of(candidates(name)).filter(all -> all.size() == 1).map(List::getFirst);
    }
}

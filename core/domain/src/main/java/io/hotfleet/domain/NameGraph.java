package io.hotfleet.domain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// A directed graph of names in any case, which finds its cycles: the strongly connected components, by Kosaraju's
/// algorithm. It also finds its longest chains. It does not recurse, because a chain can be thousands of servers long.
@NullMarked
public final class NameGraph {
    private final Map<String, String> spellings = new HashMap<>();
    private final Map<String, List<String>> forward = new HashMap<>();
    private final Map<String, List<String>> backward = new HashMap<>();

    /// By name, the first name of its component.
    private final Map<String, String> components = new HashMap<>();

    private final Map<String, Integer> depths = new HashMap<>();
    private final Set<String> levels = new HashSet<>();

    private record Visit(String name, Iterator<String> next) {}

    public void link(String from, String to) {
        spellings.putIfAbsent(key(from), from);
        forward.computeIfAbsent(key(from), unused -> new ArrayList<>()).add(key(to));
        backward.computeIfAbsent(key(to), unused -> new ArrayList<>()).add(key(from));
    }

    /// Makes the links from this name count in [#depth].
    public void countLevel(String name) {
        levels.add(key(name));
    }

    /// Call it after the last link.
    public void findCycles() {
        Set<String> seen = new HashSet<>();
        List<String> finished = new ArrayList<>();
        forward.keySet().forEach(name -> finished.addAll(reach(name, forward, seen)));
        seen.clear();
        for (String root : finished.reversed()) {
            reach(root, backward, seen).forEach(name -> components.put(name, root));
        }
        for (String name : finished) {
            int below = forward.getOrDefault(name, List.of()).stream()
                    .filter(next -> !shareCycle(name, next))
                    .mapToInt(this::depth)
                    .max()
                    .orElse(0);
            depths.put(name, levels.contains(name) ? below + 1 : below);
        }
    }

    /// The most levels on a way from this name that leaves every cycle at once, including its own.
    public int depth(String name) {
        return depths.getOrDefault(key(name), 0);
    }

    /// Whether a link between the two is part of a cycle.
    public boolean shareCycle(String one, String other) {
        String component = components.get(key(one));
        return component != null && component.equals(components.get(key(other)));
    }

    /// The shortest way between two names that share a cycle, with both ends.
    public List<String> path(String from, String to) {
        Map<String, String> towardsEnd = new HashMap<>(Map.of(key(to), key(to)));
        Deque<String> open = new ArrayDeque<>(List.of(key(to)));
        while (!towardsEnd.containsKey(key(from))) {
            String name = open.remove();
            for (String earlier : backward.getOrDefault(name, List.of())) {
                if (towardsEnd.putIfAbsent(earlier, name) == null) {
                    open.add(earlier);
                }
            }
        }
        List<String> path = new ArrayList<>();
        for (String name = key(from); !name.equals(key(to)); name = towardsEnd.getOrDefault(name, key(to))) {
            path.add(spellings.getOrDefault(name, name));
        }
        path.add(to);
        return path;
    }

    /// The names that have not been seen and can be reached from one, each after all that it leads to.
    private static List<String> reach(String start, Map<String, List<String>> links, Set<String> seen) {
        List<String> finished = new ArrayList<>();
        Deque<Visit> path = new ArrayDeque<>();
        if (seen.add(start)) {
            path.push(new Visit(start, links.getOrDefault(start, List.of()).iterator()));
        }
        while (!path.isEmpty()) {
            Visit visit = path.getFirst();
            if (!visit.next.hasNext()) {
                finished.add(path.pop().name);
                continue;
            }
            String name = visit.next.next();
            if (seen.add(name)) {
                path.push(new Visit(name, links.getOrDefault(name, List.of()).iterator()));
            }
        }
        return finished;
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}

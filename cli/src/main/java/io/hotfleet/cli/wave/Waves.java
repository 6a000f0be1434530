package io.hotfleet.cli.wave;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Machines in as few waves as could be found, no two of a group in one, and the waves about equal in size.
///
/// @param lowerBound fewer waves are proven impossible: by the largest group, or by a search that was complete
record Waves(List<List<String>> members, int lowerBound) {
    /// @param groups of these machines; a machine may be in any number of them
    static Waves of(Collection<String> machines, Collection<Set<String>> groups) {
        Map<String, Set<String>> partners = new TreeMap<>();
        machines.forEach(machine -> partners.put(machine, new TreeSet<>()));
        groups.forEach(group -> group.forEach(machine -> partners.get(machine).addAll(group)));
        partners.forEach((machine, others) -> others.remove(machine));
        int bound = groups.stream().mapToInt(Set::size).reduce(1, Math::max);
        int count = bound;
        List<List<String>> components = components(partners);
        List<int[]> colours = new ArrayList<>();
        for (List<String> component : components) {
            int[][] graph = graph(component, partners);
            ColourSearch search = new ColourSearch(graph, count);
            // It ends: with more colours than any vertex has neighbours, no step is taken back.
            for (ColourSearch.Result result = search.run();
                    result != ColourSearch.Result.FOUND;
                    result = search.run()) {
                count++;
                bound = result == ColourSearch.Result.IMPOSSIBLE ? count : bound;
                search = new ColourSearch(graph, count);
            }
            colours.add(search.colours());
        }
        return new Waves(balanced(components, colours, count), bound);
    }

    /// The largest colour of each component goes to the wave that is smallest by then.
    private static List<List<String>> balanced(List<List<String>> components, List<int[]> colours, int count) {
        List<List<String>> waves = emptyLists(count);
        for (int i = 0; i < components.size(); i++) {
            List<List<String>> byColour = emptyLists(count);
            for (int vertex = 0; vertex < colours.get(i).length; vertex++) {
                byColour.get(colours.get(i)[vertex]).add(components.get(i).get(vertex));
            }
            byColour.sort(Comparator.comparingInt(machines -> -machines.size()));
            IntStream.range(0, count).forEach(wave -> waves.get(wave).addAll(byColour.get(wave)));
            waves.sort(Comparator.comparingInt(List::size));
        }
        return waves.stream().map(wave -> wave.stream().sorted().toList()).toList();
    }

    private static List<List<String>> emptyLists(int count) {
        return Stream.<List<String>>generate(ArrayList::new)
                .limit(count)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /// The machines that hang together, largest first.
    private static List<List<String>> components(Map<String, Set<String>> partners) {
        List<List<String>> components = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String first : partners.keySet()) {
            if (seen.add(first)) {
                List<String> component = new ArrayList<>(List.of(first));
                for (int i = 0; i < component.size(); i++) {
                    partners.get(component.get(i)).stream().filter(seen::add).forEach(component::add);
                }
                components.add(component);
            }
        }
        components.sort(Comparator.comparingInt(component -> -component.size()));
        return components;
    }

    private static int[][] graph(List<String> component, Map<String, Set<String>> partners) {
        Map<String, Integer> vertices = new HashMap<>();
        component.forEach(machine -> vertices.put(machine, vertices.size()));
        return component.stream()
                .map(machine ->
                        partners.get(machine).stream().mapToInt(vertices::get).toArray())
                .toArray(int[][]::new);
    }
}

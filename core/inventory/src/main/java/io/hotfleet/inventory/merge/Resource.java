package io.hotfleet.inventory.merge;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/// The Azure resource that speaks for a machine: enough to join what belongs to it, and to choose between two of one
/// host.
///
/// @param name as Azure calls it, which need not be the host's name
/// @param connected null where the row does not tell its status
/// @param key its id, shortened; zero where the row tells none
/// @param changed seconds since 1970 at which its status last changed; zero where the row tells none
/// @param hardware what identifies the machine below it, shortened; zero where the row tells none
/// @param parent its id without its name, one instance for a resource group; null where the row tells no such id
public record Resource(String name, long key, Boolean connected, long changed, long hardware, String parent) {
    public static Resource of(String name, String id, Boolean connected, long changed, String hardware) {
        String parent = id == null ? "" : id.substring(0, id.lastIndexOf('/') + 1);
        boolean whole = (parent + name).equalsIgnoreCase(id);
        return new Resource(name, key(id), connected, changed, key(hardware), whole ? parent.intern() : null);
    }

    static List<String> ids(List<Mentions.Mention> mentions) {
        Map<Long, String> ids = new TreeMap<>();
        mentions.stream()
                .map(Mentions.Mention::resource)
                .filter(one -> one != null && one.parent != null)
                .forEach(one -> ids.putIfAbsent(one.key, one.parent + one.name));
        return List.copyOf(ids.values());
    }

    /// A short form of an id, compared without case: of 250,000 ids two are alike once in a billion fleets.
    public static long key(String id) {
        if (id == null) {
            return 0;
        }
        UUID hash = UUID.nameUUIDFromBytes(id.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
        return hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
    }

    /// Whether this one speaks rather than the other: the connected one, else the one that changed later. A row that
    /// does not tell its state or its time settles nothing.
    boolean speaksBefore(Resource other) {
        if (connected == null || other.connected == null) {
            return false;
        }
        return connected.equals(other.connected) ? other.changed > 0 && changed > other.changed : connected;
    }

    boolean isConnected() {
        return Boolean.TRUE.equals(connected);
    }
}

package io.hotfleet.system.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The versioned migrations of all services.
///
/// @param checksums SHA-256 by `service/file`
record Migrations(Map<String, String> checksums) {
    private static final Comparator<String> BY_VERSION = Comparator.comparing(Migrations::version, Arrays::compare);

    static Migrations of(Checkout checkout) throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        for (Path file : checkout.find(".*/src/main/resources/db/migration/(.*/)?V[^/]*\\.sql")) {
            String module = file.toString().replaceFirst(".*/([^/]+)/src/main/.*", "$1");
            checksums.put(module + "/" + file.getFileName(), sha256(Files.readAllBytes(file)));
        }
        return new Migrations(checksums);
    }

    static Migrations parse(List<String> lines) {
        return new Migrations(lines.stream()
                .collect(Collectors.toMap(
                        line -> line.substring(line.lastIndexOf(' ') + 1),
                        line -> line.substring(0, line.indexOf(' ')))));
    }

    List<String> lines() {
        return checksums.entrySet().stream()
                .map(entry -> entry.getValue() + "  " + entry.getKey())
                .toList();
    }

    /// What would keep a database of that release from being migrated by these.
    List<String> conflictsWith(Migrations released) {
        List<String> conflicts = new ArrayList<>();
        released.checksums.forEach((name, checksum) -> {
            if (!checksum.equals(checksums.get(name))) {
                conflicts.add("%s is released and was %s; restore it and add a new migration"
                        .formatted(name, checksums.containsKey(name) ? "edited" : "removed"));
            }
        });
        for (String name : checksums.keySet()) {
            String service = name.substring(0, name.indexOf('/') + 1);
            released.checksums.keySet().stream()
                    .filter(other -> other.startsWith(service))
                    .max(BY_VERSION)
                    .filter(highest -> !released.checksums.containsKey(name) && BY_VERSION.compare(name, highest) <= 0)
                    .ifPresent(highest ->
                            conflicts.add("%s is new and must be numbered above %s".formatted(name, highest)));
        }
        return conflicts;
    }

    private static long[] version(String name) {
        String version = name.substring(name.indexOf("/V") + 2, name.indexOf("__"));
        return Arrays.stream(version.split("[._]", -1))
                .mapToLong(Long::parseLong)
                .toArray();
    }

    private static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}

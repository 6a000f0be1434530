package io.hotfleet.windows;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The one list of the builds of Windows: what each is called, which product's releases it takes, and from which
/// revision on it hotpatches. `testing/contract/windows-builds.json` says the same to the other services.
///
/// @param product null where the build hotpatches under no product
/// @param revisionX64 the smallest revision that hotpatches, `revisionArm64` the same on Arm
public record WindowsBuild(int build, boolean server, String name, String product, int revisionX64, int revisionArm64) {
    public static final String SERVER_2022 = Product.SERVER_2022.id();
    public static final String AZURE_EDITION_2022 = Product.SERVER_2022_AZURE_EDITION.id();

    public static final String RELEASED = "released";

    /// Not yet what was released, or already what follows.
    public static final String PREVIEW = "preview";

    /// Released, and older than the smallest one that hotpatches.
    public static final String TOO_OLD = "too-old";

    private static final String SERVER_2025 = Product.SERVER_2025.id();
    private static final String CLIENT = Product.WINDOWS_11.id();

    /// In order of their numbers.
    public static final List<WindowsBuild> LIST = List.of(
            new WindowsBuild(14_393, true, "Windows Server 2016", Product.SERVER_2016.id(), 0, 0),
            new WindowsBuild(17_763, true, "Windows Server 2019", Product.SERVER_2019.id(), 0, 0),
            new WindowsBuild(20_348, true, "Windows Server 2022", SERVER_2022, 0, 0),
            new WindowsBuild(26_100, true, "Windows Server 2025", SERVER_2025, 1_742, 1_742),
            new WindowsBuild(26_100, false, "Windows 11 24H2", CLIENT, 2_033, 4_929),
            new WindowsBuild(26_200, false, "Windows 11 25H2", CLIENT, 0, 0),
            new WindowsBuild(26_300, false, "Windows 11 26H2", CLIENT, 0, 0),
            new WindowsBuild(28_000, false, "Windows 11 26H1", null, 0, 0));

    /// Those that hotpatch under no product and that people still have.
    private static final Map<Integer, String> SERVERS = Map.of(
            9_200, "Windows Server 2012",
            9_600, "Windows Server 2012 R2",
            25_398, "Windows Server, version 23H2");

    private static final Map<Integer, String> CLIENTS = Map.of(
            14_393, "Windows 10 1607",
            17_763, "Windows 10 1809",
            19_044, "Windows 10 21H2",
            19_045, "Windows 10 22H2",
            22_000, "Windows 11 21H2",
            22_621, "Windows 11 22H2",
            22_631, "Windows 11 23H2");

    /// A build such as `26100.6899` without its revision.
    public static int number(String build) {
        int dot = build.indexOf('.');
        return Integer.parseInt(dot < 0 ? build : build.substring(0, dot));
    }

    public static Optional<WindowsBuild> of(int build, boolean server) {
        return LIST.stream()
                .filter(one -> one.build == build && one.server == server)
                .findFirst();
    }

    /// Whether machines of the product may have this build; later builds of servers are previews of what follows.
    public static boolean fits(String product, int build) {
        return LIST.stream().anyMatch(one -> one.build == build && one.serves(product))
                || SERVER_2025.equals(product) && build > 26_100;
    }

    /// Whether the first product is an earlier version of Windows; false if either is unknown.
    public static boolean precedes(String product, String later) {
        return LIST.stream().filter(one -> one.serves(product)).anyMatch(one -> LIST.stream()
                .anyMatch(other -> other.serves(later) && one.build < other.build));
    }

    private boolean serves(String told) {
        return told.equals(product) || SERVER_2022.equals(product) && AZURE_EDITION_2022.equals(told);
    }

    /// The build's name without regard to the product that somebody takes it for.
    public static String name(int build) {
        return LIST.stream()
                .filter(one -> one.build == build)
                .map(one -> one.name)
                .findFirst()
                .orElseGet(() -> SERVERS.getOrDefault(build, CLIENTS.getOrDefault(build, "Windows")));
    }

    /// What a server or a client of this build is called.
    public static String name(int build, boolean server) {
        return of(build, server)
                .map(one -> one.name)
                .orElseGet(() -> server
                        ? SERVERS.getOrDefault(build, "Windows Server")
                        : CLIENTS.getOrDefault(build, "Windows"));
    }

    /// Whether a build of a product is [#RELEASED], a [#PREVIEW] or [#TOO_OLD]; null where what is told does not
    /// decide, or where the product has no such build.
    ///
    /// @param told such as `26100.6899` or `26100`
    /// @param architecture x64, arm64 or null
    public static String state(String product, String told, String architecture) {
        String[] parts = told.split("\\.");
        int number = Integer.parseInt(parts[0]);
        Integer revision = parts.length == 1 ? null : Integer.valueOf(parts[1]);
        for (WindowsBuild one : LIST) {
            if (one.build == number && one.serves(product)) {
                return one.state(revision, architecture);
            }
        }
        return fits(product, number) ? PREVIEW : null;
    }

    /// Which builds of a product hotpatch, in words: `26100 from 26100.2033 on, 26200, 26300`.
    ///
    /// @param architecture x64, arm64 or null
    public static Message hotpatching(String product, String architecture) {
        return Message.joined(
                ", ",
                LIST.stream()
                        .filter(one -> one.serves(product))
                        .map(one -> one.from(architecture))
                        .toList());
    }

    private Message from(String architecture) {
        if (revisionX64 == revisionArm64 || architecture != null) {
            int least = least(architecture);
            return least == 0 ? CommonText.VERBATIM.of(build) : CheckText.FROM_REVISION.of(build, least);
        }
        return CheckText.FROM_REVISIONS.of(build, revisionX64, revisionArm64);
    }

    private int least(String architecture) {
        return "arm64".equals(architecture) ? revisionArm64 : revisionX64;
    }

    /// @param revision null where nobody tells it
    private String state(Integer revision, String architecture) {
        int least = least(architecture);
        int most = architecture == null ? revisionArm64 : least;
        if (revision == null) {
            return most == 0 ? RELEASED : null;
        }
        return revision >= most ? RELEASED : revision >= least ? null : server ? PREVIEW : TOO_OLD;
    }
}

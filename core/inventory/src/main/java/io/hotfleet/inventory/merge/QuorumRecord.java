package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.document.Headings;
import io.hotfleet.windows.HostName;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What one file says about a cluster's quorum. A component is null if the file does not specify it.
///
/// @param witness none | disk | file-share | cloud
/// @param witnessHost as written; it may be an address, or a host that is not in the fleet
@NullMarked
public record QuorumRecord(
        @Nullable String witness,
        @Nullable String witnessHost,
        @Nullable Boolean storageSpacesDirect,
        @Nullable Boolean dynamicQuorum) {
    public static final String NO_WITNESS = "none";
    public static final String FILE_SHARE = "file-share";
    static final QuorumRecord EMPTY = new QuorumRecord(null, null, null, null);

    private static final Pattern PATH_IN_TEXT = Pattern.compile("(?:\\\\\\\\|(?<!:)//)([^\\\\/\\s]+)");
    private static final Pattern HOST_IN_TEXT = Pattern.compile("(?i)(?:\\b(?:on|auf) |[:(] ?)([\\w.-]+)\\)?$");

    /// The witness that a person describes, as in `Cloud witness` or `FSW \\fs-01\witness`; empty if it is unclear.
    public static Optional<QuorumRecord> described(String text) {
        Matcher path = PATH_IN_TEXT.matcher(text);
        if (path.find()) {
            return Optional.of(new QuorumRecord(FILE_SHARE, path.group(1), null, null))
                    .filter(unused -> HostName.isValid(path.group(1)));
        }
        Matcher host = HOST_IN_TEXT.matcher(text);
        boolean hasHost = host.find() && HostName.isValid(host.group(1));
        String kind =
                switch (Headings.key(hasHost ? text.substring(0, host.start()) : text)
                        .replaceAll("witness|zeuge|quorum|nodeand|majority", "")) {
                    case "cloud", "azure", "azurecloud" -> "cloud";
                    case "disk", "datentraeger" -> "disk";
                    case "fileshare", "share", "fsw", "dateifreigabe", "dateifreigaben" -> FILE_SHARE;
                    case "none", "no", "node", "kein", "keiner" -> NO_WITNESS;
                    default -> null;
                };
        return Optional.ofNullable(kind)
                .map(found -> new QuorumRecord(
                        found, hasHost && found.equals(FILE_SHARE) ? host.group(1) : null, null, null));
    }

    public boolean isOnOneOf(Collection<String> machines) {
        String host = witnessHost;
        return host != null && machines.stream().anyMatch(machine -> HostName.mayBeOne(machine, host));
    }
}

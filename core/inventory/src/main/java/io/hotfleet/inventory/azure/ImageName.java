package io.hotfleet.inventory.azure;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What the name of an Azure image says of its Windows, for machines whose instance view is not told.
final class ImageName {
    private static final Pattern SERVER = Pattern.compile("20[0-9]{2}-(r2-)?datacenter.*");
    /// SQL Server and others name the system in the offer: `sql2022-ws2022`.
    private static final Pattern BELOW = Pattern.compile(".*-ws(20[0-9]{2}).*");
    /// `win11-24h2-avd-m365`, `win10-22h2-ent-g2`.
    private static final Pattern CLIENT = Pattern.compile("win(1[01])-([0-9]{2}h[12])?.*");

    private ImageName() {}

    /// As Windows would call itself; null where the name does not tell.
    ///
    /// @param offer in lower case, and so the sku
    static String windows(String offer, String sku) {
        if (SERVER.matcher(sku).matches()) {
            return "Windows Server " + sku.replace("azure-edition", "azure edition");
        }
        Matcher below = BELOW.matcher(offer);
        if (below.matches()) {
            return "Windows Server " + below.group(1);
        }
        Matcher client = CLIENT.matcher(sku);
        return client.matches()
                ? "Windows " + client.group(1) + " " + edition(sku) + (client.group(2) == null ? "" : client.group(2))
                : null;
    }

    private static String edition(String sku) {
        return sku.contains("-avd") ? "Enterprise multi-session " : sku.contains("-pro") ? "Pro " : "Enterprise ";
    }
}

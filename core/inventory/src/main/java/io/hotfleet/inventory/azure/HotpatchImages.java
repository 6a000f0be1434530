package io.hotfleet.inventory.azure;

import java.util.Locale;
import java.util.Set;

/// The images whose machines hotpatch, of publisher MicrosoftWindowsServer and offer WindowsServer.
public final class HotpatchImages {
    private static final Set<String> SKUS = Set.of(
            "2022-datacenter-azure-edition-core",
            "2022-datacenter-azure-edition-core-smalldisk",
            "2022-datacenter-azure-edition-hotpatch",
            "2022-datacenter-azure-edition-hotpatch-smalldisk",
            "2025-datacenter-azure-edition",
            "2025-datacenter-azure-edition-smalldisk",
            "2025-datacenter-azure-edition-core",
            "2025-datacenter-azure-edition-core-smalldisk");

    private HotpatchImages() {}

    public static boolean isListed(String publisher, String offer, String sku) {
        return publisher.equalsIgnoreCase("MicrosoftWindowsServer")
                && offer.equalsIgnoreCase("WindowsServer")
                && isListed(sku);
    }

    static boolean isListed(String sku) {
        return SKUS.contains(sku.toLowerCase(Locale.ROOT));
    }
}

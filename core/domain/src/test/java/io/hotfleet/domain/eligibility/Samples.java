package io.hotfleet.domain.eligibility;

import io.hotfleet.domain.Product;
import java.util.Map;

/// Machines that pass every gate; tests change what they are about.
public final class Samples {
    private Samples() {}

    public static Facts server2025() {
        return passing(Product.SERVER_2025.id(), "datacenter", "on-premises");
    }

    public static Facts azureEdition2025() {
        return passing(Product.SERVER_2025.id(), "datacenter-azure-edition", "azure");
    }

    public static Facts azureEdition2022() {
        return passing(Product.SERVER_2022_AZURE_EDITION.id(), "datacenter-azure-edition", "azure");
    }

    public static Facts client() {
        return passing(Product.WINDOWS_11.id(), "enterprise", "on-premises");
    }

    public static Facts with(Facts facts, Fact fact, String value) {
        return facts.with(Map.of(fact, value));
    }

    private static Facts passing(String product, String edition, String platform) {
        return Facts.passing()
                .with(Map.of(
                        Fact.PRODUCT,
                        product,
                        Fact.EDITION,
                        edition,
                        Fact.PLATFORM,
                        platform,
                        Fact.INSTALL_OPTION,
                        "core",
                        Fact.ARCHITECTURE,
                        Facts.UNKNOWN,
                        Fact.ROLES,
                        Facts.UNKNOWN));
    }
}

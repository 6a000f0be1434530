package io.hotfleet.domain.eligibility;

import java.util.List;

/// The products that the release calendars know.
public final class ProductIds {
    public static final String SERVER_2025 = "windows-server-2025";
    public static final String SERVER_2022_AZURE_EDITION = "windows-server-2022-azure-edition";
    public static final String SERVER_2022 = "windows-server-2022";
    public static final String WINDOWS_11 = "windows-11-24h2";

    public static final List<String> CLIENT_EDITIONS =
            List.of("enterprise", "education", "pro", "business-premium", "home");

    private ProductIds() {}

    /// Whether a server is said to have a client's edition, or the other way round: one of the two is wrong.
    static boolean contradictsEdition(Facts facts) {
        return !facts.isUnknown(Fact.EDITION)
                && CLIENT_EDITIONS.contains(facts.value(Fact.EDITION)) != facts.is(Fact.PRODUCT, WINDOWS_11);
    }
}

package io.hotfleet.domain;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The Windows products for which Hotfleet has rules.
///
/// The catalogue is keyed by product id, not by this type, because an import may add releases of a product that has
/// no rules of its own.
@NullMarked
public enum Product {
    SERVER_2025("windows-server-2025"),
    SERVER_2022_AZURE_EDITION("windows-server-2022-azure-edition"),
    /// Version 24H2 and the later versions that take its updates.
    WINDOWS_11("windows-11-24h2"),
    SERVER_2022("windows-server-2022"),
    SERVER_2019("windows-server-2019"),
    SERVER_2016("windows-server-2016");

    private static final String CLIENT_PREFIX = "windows-11-";

    private final String id;

    Product(String id) {
        this.id = id;
    }

    /// The product's name in files and APIs.
    @JsonValue
    public String id() {
        return id;
    }

    /// Whether the id names this product.
    public boolean is(@Nullable String productId) {
        return id.equals(productId);
    }

    public static Optional<Product> of(@Nullable String productId) {
        return Arrays.stream(values()).filter(product -> product.is(productId)).findFirst();
    }

    public static List<String> ids() {
        return Arrays.stream(values()).map(Product::id).toList();
    }

    /// Whether the id names any version of Windows 11, including one that only an import has added.
    public static boolean isClient(String productId) {
        return productId.startsWith(CLIENT_PREFIX);
    }

    /// Whether the product is older than hotpatching, so that its releases include no baselines and no hotpatches.
    public static boolean predatesHotpatching(@Nullable String productId) {
        return SERVER_2019.is(productId) || SERVER_2016.is(productId);
    }
}

package io.hotfleet.publication;

import io.hotfleet.domain.Product;

/// Which product's releases a build takes, as the catalogue calls it.
enum WindowsLine {
    SERVER_2025(Product.SERVER_2025.id(), true, 26_100),
    SERVER_2022(Product.SERVER_2022_AZURE_EDITION.id(), true, 20_348),
    SERVER_2019(Product.SERVER_2019.id(), true, 17_763),
    SERVER_2016(Product.SERVER_2016.id(), true, 14_393),
    CLIENT(Product.WINDOWS_11.id(), false, 26_100, 26_200, 26_300);

    private final String product;
    private final boolean server;
    private final int[] builds;

    WindowsLine(String product, boolean server, int... builds) {
        this.product = product;
        this.server = server;
        this.builds = builds;
    }

    /// Null where none of the catalogue's products has the build.
    static String product(int build, boolean server) {
        for (WindowsLine line : values()) {
            for (int one : line.builds) {
                if (one == build && line.server == server) {
                    return line.product;
                }
            }
        }
        return null;
    }

    /// The build under which the catalogue has an update of the line.
    static int firstBuild(String product) {
        for (WindowsLine line : values()) {
            if (line.product.equals(product)) {
                return line.builds[0];
            }
        }
        throw new IllegalArgumentException(product);
    }
}

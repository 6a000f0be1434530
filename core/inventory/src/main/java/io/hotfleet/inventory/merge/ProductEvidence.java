package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Installed;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.Passing;
import io.hotfleet.windows.WindowsBuild;
import java.time.YearMonth;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Works out the product of a machine from its stated product, its edition, its build and its updates.
///
/// @param product the first candidate if several remain
/// @param candidates as in [Facts#candidates]
@NullMarked
record ProductEvidence(String product, List<String> candidates) {
    static final ProductEvidence GUESSED = new ProductEvidence(Facts.GUESSED_SERVER.getFirst(), Facts.GUESSED_SERVER);

    private static final List<String> SERVERS_2022 = List.of(WindowsBuild.SERVER_2022, WindowsBuild.AZURE_EDITION_2022);
    private static final List<String> OLDER_SERVERS = List.of(Product.SERVER_2019.id(), Product.SERVER_2016.id());
    private static final List<String> OF_BUILD_26100 = List.of(Passing.PRODUCT, Passing.CLIENT);
    private static final List<String> ALL =
            Stream.concat(OF_BUILD_26100.stream(), SERVERS_2022.stream()).toList();

    /// Until then Server 2025 and Windows 11 shared their revisions, and the KBs of their cumulative updates.
    private static final YearMonth LAST_SHARED_MONTH = YearMonth.of(2025, 12);

    static ProductEvidence settled(String product) {
        return new ProductEvidence(product, List.of());
    }

    /// @param inFleetFile whether a fleet file names the machine, so that its default product holds unless
    ///     something contradicts it
    static ProductEvidence of(FactSheet facts, boolean inFleetFile, Catalogue catalogue) {
        String usual = Passing.product(facts);
        String edition = Passing.known(facts, Fact.EDITION);
        if (!Passing.known(facts, Fact.PRODUCT).isEmpty()) {
            return usual.equals(WindowsBuild.SERVER_2022) && edition.isEmpty() ? server2022(facts) : settled(usual);
        }
        String build = Passing.known(facts, Fact.BUILD);
        List<String> older = olderServers(facts, edition, build, catalogue);
        if (!older.isEmpty()) {
            // Each shares its build and its KBs with a version of Windows 10.
            boolean server = !edition.isEmpty() || inFleetFile;
            return new ProductEvidence(older.getFirst(), server && older.size() == 1 ? List.of() : older);
        }
        List<String> possible = ALL.stream()
                .filter(one -> hasEdition(one, edition) && hasBuild(one, build))
                .toList();
        if (possible.isEmpty()) {
            // The build is unsupported or contradicts the edition, which the merge reports.
            return settled(usual);
        }
        List<String> owners =
                owners(facts, build, catalogue).filter(possible::contains).toList();
        List<String> left = owners.isEmpty()
                ? possible
                : possible.stream().filter(owners::contains).toList();
        if (left.equals(SERVERS_2022)) {
            return server2022(facts);
        }
        // An edition alone also fits versions of Windows that are none of the products.
        if (left.size() == 1 && !(owners.isEmpty() && build.isEmpty())) {
            return settled(left.getFirst());
        }
        boolean byDefault = inFleetFile && facts.get(Fact.PRODUCT) == null && left.contains(usual);
        return byDefault ? settled(usual) : new ProductEvidence(left.getFirst(), left);
    }

    /// The same for a machine that is known to run Server 2016 or later. Unless its build or its updates say which,
    /// the product is a guess.
    ProductEvidence ofServer(FactSheet facts) {
        if (candidates.isEmpty() || candidates.equals(SERVERS_2022)) {
            return this;
        }
        return Passing.known(facts, Fact.BUILD).isEmpty() ? GUESSED : settled(product);
    }

    /// Server 2016 and 2019 are candidates only if the build points to them, or, without a build, the updates do.
    private static List<String> olderServers(FactSheet facts, String edition, String build, Catalogue catalogue) {
        Set<String> kbs = kbs(facts);
        return OLDER_SERVERS.stream()
                .filter(one -> hasEdition(one, edition) && hasBuild(one, build))
                .filter(one -> !build.isEmpty()
                        || (kbs.stream().anyMatch(kb -> catalogue.find(one, kb).isPresent())
                                && owners(facts, build, catalogue).findAny().isEmpty()))
                .toList();
    }

    /// Only in Azure and on Azure Local does the edition make a difference.
    private static ProductEvidence server2022(FactSheet facts) {
        boolean elsewhere = facts.evidence(Fact.PLATFORM) instanceof String platform
                && List.of("on-premises", "other-cloud").contains(platform);
        return new ProductEvidence(WindowsBuild.SERVER_2022, elsewhere ? List.of() : SERVERS_2022);
    }

    private static boolean hasEdition(String product, String edition) {
        if (edition.isEmpty()) {
            return true;
        }
        return Fact.CLIENT_EDITIONS.contains(edition) == Product.isClient(product)
                && (!SERVERS_2022.contains(product)
                        || edition.equals(Passing.AZURE_EDITION) == Product.SERVER_2022_AZURE_EDITION.is(product));
    }

    private static boolean hasBuild(String product, String build) {
        if (build.isEmpty()) {
            return true;
        }
        int number = WindowsBuild.number(build);
        return WindowsBuild.fits(product, number)
                && WindowsBuild.of(number, !Product.isClient(product)).isPresent();
    }

    /// The products that one of the installed updates, or the revision, may belong to.
    private static Stream<String> owners(FactSheet facts, String build, Catalogue catalogue) {
        Set<String> kbs = kbs(facts);
        Stream<Release> byKb =
                ALL.stream().flatMap(product -> kbs.stream().flatMap(kb -> catalogue.find(product, kb).stream()));
        Stream<Release> byRevision = OF_BUILD_26100.stream()
                .flatMap(product -> catalogue.releases(product).stream())
                .filter(row ->
                        row.month().isAfter(LAST_SHARED_MONTH) && build.equals(row.build() + "." + row.revision()));
        Set<List<String>> each =
                Stream.concat(byKb, byRevision).map(ProductEvidence::owners).collect(Collectors.toSet());
        // An update that two products share does not contradict one that only one of them has.
        return each.stream()
                .filter(wider ->
                        each.stream().noneMatch(other -> other.size() < wider.size() && wider.containsAll(other)))
                .flatMap(List::stream);
    }

    private static List<String> owners(Release release) {
        if (release.kind() == Release.Kind.HOTPATCH) {
            return List.of(release.product());
        }
        if (SERVERS_2022.contains(release.product())) {
            return SERVERS_2022;
        }
        return release.month().isAfter(LAST_SHARED_MONTH) ? List.of(release.product()) : OF_BUILD_26100;
    }

    private static Set<String> kbs(FactSheet facts) {
        Set<String> kbs = new HashSet<>(Set.of(Passing.known(facts, Fact.KB)));
        if (facts.get(Fact.UPDATES) instanceof List<?> updates) {
            updates.forEach(update -> kbs.add(((Installed.Update) update).kb()));
        }
        return kbs;
    }
}

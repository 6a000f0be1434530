package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.windows.WindowsBuild;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Machines that are said to be of a product that their build is none of.
final class OtherBuilds {
    private final DiagnosticGroups excluded = new DiagnosticGroups();

    private final Set<Facts> fitting = new HashSet<>();
    private final Unjudged unjudged;

    OtherBuilds(Unjudged unjudged) {
        this.unjudged = unjudged;
    }

    Optional<Diagnostic> exclusion(String machine, Facts facts, BooleanSupplier productStated) {
        if (facts.build() == null) {
            return Optional.empty();
        }
        if (fitting.contains(facts)) {
            return Optional.empty();
        }
        int base = Integer.parseInt(facts.build().split("\\.")[0]);
        if (WindowsBuild.fits(facts.product(), base)) {
            fitting.add(facts);
            return Optional.empty();
        }
        boolean unsupported = !productStated.getAsBoolean()
                && Product.ids().stream()
                        // A client with the build of Server 2016 or 2019 runs Windows 10.
                        .filter(product -> !Product.predatesHotpatching(product))
                        .noneMatch(product -> WindowsBuild.fits(product, base));
        Diagnostic reason = unsupported
                ? Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, "Windows build " + base)
                : Diagnostic.of(
                        DiagnosticCode.BUILD_OF_OTHER_PRODUCT, facts.build(), WindowsBuild.name(base), facts.product());
        excluded.add(reason, machine);
        unjudged.machine(machine, reason);
        return Optional.of(reason);
    }

    List<Diagnostic> remarks() {
        return excluded.toList();
    }
}

package io.hotfleet.simulator.remote;

import io.hotfleet.domain.catalog.Lineage;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.hotpatch.signature.SignatureFault;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.simulator.packages.VerifiedPackages;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Gives rehearsals their packages from patch-service.
@ApplicationScoped
public class ServiceFleets implements RunFleets {
    private final VerifiedPackages packages;

    public ServiceFleets(VerifiedPackages packages) {
        this.packages = packages;
    }

    @Override
    public StrategyRunner runner(VendorData vendor) {
        return verifying(vendor, packages);
    }

    /// A package is verified once, so all strategies see the same result. Forecast releases and those of the request
    /// have no package in patch-service, and count as intact.
    static StrategyRunner verifying(VendorData vendor, VerifiedPackages packages) {
        Map<List<String>, Optional<String>> faults = new ConcurrentHashMap<>();
        return StrategyRunner.of(
                vendor,
                (product, kb) -> faults.computeIfAbsent(List.of(product, kb), _ -> vendor.catalogue()
                        .find(product, kb)
                        .flatMap(release -> Lineage.of(vendor.catalogue(), release))
                        .flatMap(lineage -> packages.findCurrent(lineage.product(), lineage.kb())
                                .fault())
                        .map(SignatureFault::code)));
    }
}

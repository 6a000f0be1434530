package io.hotfleet.domain.fleet;

import io.hotfleet.domain.catalog.Catalogue;
import org.jspecify.annotations.NullMarked;

/// Who installs an offered update that is not a release of the catalogue.
@NullMarked
public enum UpdateHandling {
    INSTALL,
    WITH_RESTART,
    /// `policy.otherUpdates` is `report`.
    REPORTED,
    /// It is excluded by the policy, or blocked.
    WITHHELD,
    /// It may be a cumulative update that has not been imported.
    NOT_IN_CATALOGUE,
    /// Hotfleet never installs it on this machine.
    ADMINISTRATOR;

    /// @param windows the machine's product
    public static UpdateHandling of(
            SourceUpdate update, Catalogue catalogue, String windows, Policy policy, boolean blocked) {
        if (update.classification() == SourceUpdate.UpdateClassification.SECURITY && update.mayBeRelease(catalogue)) {
            return NOT_IN_CATALOGUE;
        }
        if (!update.isInstallable(catalogue, windows) || policy.installer() == Policy.Installer.EXTERNAL) {
            return ADMINISTRATOR;
        }
        if (blocked || policy.excludes(update.name())) {
            return WITHHELD;
        }
        if (!policy.installsOtherUpdates()) {
            return REPORTED;
        }
        return policy.otherUpdates() == Policy.OtherUpdates.INSTALL ? INSTALL : WITH_RESTART;
    }

    /// Whether it stays missing until a person acts, although nobody has decided against it.
    public boolean isUnattended() {
        return this != INSTALL && this != WITH_RESTART && this != WITHHELD;
    }
}

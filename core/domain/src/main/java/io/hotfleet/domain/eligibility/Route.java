package io.hotfleet.domain.eligibility;

import static io.hotfleet.domain.eligibility.Gate.ARC;
import static io.hotfleet.domain.eligibility.Gate.BUILD;
import static io.hotfleet.domain.eligibility.Gate.CHPE;
import static io.hotfleet.domain.eligibility.Gate.EDITION;
import static io.hotfleet.domain.eligibility.Gate.EXTENSION;
import static io.hotfleet.domain.eligibility.Gate.FIRMWARE;
import static io.hotfleet.domain.eligibility.Gate.IMAGE;
import static io.hotfleet.domain.eligibility.Gate.INSTALL_OPTION;
import static io.hotfleet.domain.eligibility.Gate.LICENCE;
import static io.hotfleet.domain.eligibility.Gate.OPT_IN;
import static io.hotfleet.domain.eligibility.Gate.PATCH_MODE;
import static io.hotfleet.domain.eligibility.Gate.PLATFORM;
import static io.hotfleet.domain.eligibility.Gate.POLICY;
import static io.hotfleet.domain.eligibility.Gate.SUBSCRIPTION;
import static io.hotfleet.domain.eligibility.Gate.TABLE_SIZE;
import static io.hotfleet.domain.eligibility.Gate.UPDATE_SOURCE;
import static io.hotfleet.domain.eligibility.Gate.VBS_NOT_RUNNING;

import io.hotfleet.domain.Product;
import java.util.List;

/// How a machine comes to its hotpatches, and with it the gates on its way, in order.
public enum Route {
    /// Windows Server 2025 Standard and Datacenter outside Azure: a licence that Azure Arc delivers.
    ARC_LICENCE(List.of(
            EDITION,
            BUILD,
            PLATFORM,
            FIRMWARE,
            VBS_NOT_RUNNING,
            TABLE_SIZE,
            ARC,
            SUBSCRIPTION,
            LICENCE,
            OPT_IN,
            UPDATE_SOURCE)),
    /// The same editions inside Azure, where no licence for them exists.
    STRANDED_IN_AZURE(List.of(EDITION, BUILD, PLATFORM, FIRMWARE, VBS_NOT_RUNNING, TABLE_SIZE, OPT_IN, UPDATE_SOURCE)),
    /// Azure Edition in Azure: included in the edition, bound to the image.
    AZURE_IMAGE(List.of(
            EDITION,
            BUILD,
            INSTALL_OPTION,
            PLATFORM,
            IMAGE,
            FIRMWARE,
            VBS_NOT_RUNNING,
            TABLE_SIZE,
            OPT_IN,
            PATCH_MODE,
            EXTENSION,
            UPDATE_SOURCE)),
    /// Azure Edition on Azure Local. It may be installed from ISO, with either installation option, and has none of the
    /// patch settings of an Azure VM.
    AZURE_LOCAL(List.of(EDITION, BUILD, PLATFORM, FIRMWARE, VBS_NOT_RUNNING, TABLE_SIZE, UPDATE_SOURCE)),
    /// Azure Edition anywhere else.
    STRANDED_OUTSIDE_AZURE(List.of(
            EDITION, BUILD, INSTALL_OPTION, PLATFORM, FIRMWARE, VBS_NOT_RUNNING, TABLE_SIZE, OPT_IN, UPDATE_SOURCE)),
    /// Editions that no way leads to.
    NONE(List.of(EDITION, BUILD, FIRMWARE, VBS_NOT_RUNNING, TABLE_SIZE, UPDATE_SOURCE)),
    /// Windows 11: a licence of the user's plan and a quality update policy.
    CLIENT_POLICY(List.of(LICENCE, BUILD, POLICY, VBS_NOT_RUNNING, CHPE)),
    /// Windows 11 Home, which no such plan covers, and what cannot be an edition of a client.
    STRANDED_CLIENT(List.of(EDITION, BUILD, VBS_NOT_RUNNING, CHPE));

    private final List<Gate> gates;

    Route(List<Gate> gates) {
        this.gates = gates;
    }

    public List<Gate> gates() {
        return gates;
    }

    boolean isAzureEdition() {
        return this == AZURE_IMAGE || this == AZURE_LOCAL || this == STRANDED_OUTSIDE_AZURE;
    }

    /// Where edition or platform is unknown the machine is led the way it would most likely go.
    public static Route of(Facts facts) {
        return switch (Product.of(facts.product()).orElse(null)) {
            case WINDOWS_11 -> client(facts);
            case SERVER_2022_AZURE_EDITION -> azureEdition(facts);
            case SERVER_2025 -> server2025(facts);
            case SERVER_2022, SERVER_2019, SERVER_2016 -> NONE;
            case null -> NONE;
        };
    }

    /// Whether the gate may not apply at all, because the unknown edition or platform may put the machine on the route
    /// with the fewest gates.
    boolean mayLeaveOut(Gate gate, Facts facts) {
        // A status of Disabled turns both switches off, and counts unless the machine is known to be on Azure Local.
        boolean disabled = gate == OPT_IN && facts.is(Fact.POLICY, "off");
        boolean maybeLocal = facts.isUnknown(Fact.PLATFORM) && !disabled || facts.is(Fact.PLATFORM, "azure-local");
        boolean maybeAzureEdition = this == AZURE_IMAGE || this == ARC_LICENCE && facts.isUnknown(Fact.EDITION);
        return maybeLocal && maybeAzureEdition && !AZURE_LOCAL.gates.contains(gate);
    }

    private static Route client(Facts facts) {
        boolean stranded = facts.is(Fact.EDITION, "home") || facts.editionContradictsProduct();
        return stranded ? STRANDED_CLIENT : CLIENT_POLICY;
    }

    private static Route server2025(Facts facts) {
        boolean inAzure = facts.is(Fact.PLATFORM, "azure");
        return switch (facts.value(Fact.EDITION)) {
            case "standard", "datacenter" -> inAzure ? STRANDED_IN_AZURE : ARC_LICENCE;
            case "datacenter-azure-edition" -> azureEdition(facts);
            case Facts.UNKNOWN -> inAzure ? AZURE_IMAGE : ARC_LICENCE;
            default -> NONE;
        };
    }

    private static Route azureEdition(Facts facts) {
        return switch (facts.value(Fact.PLATFORM)) {
            case "azure", Facts.UNKNOWN -> AZURE_IMAGE;
            case "azure-local" -> AZURE_LOCAL;
            default -> STRANDED_OUTSIDE_AZURE;
        };
    }
}

package io.hotfleet.domain.eligibility;

import io.hotfleet.domain.Product;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What makes a gate pass. The names are stable: reports group by them.
///
/// A `BY_HAND` remedy is manual work, and does not make a gate fixable. An unknown fact gets a `READ` remedy: a change
/// is prescribed only for a value that is known to fail.
public enum Remedy {
    ENABLE_VBS("Enable VBS", Effort.RESTART),
    ENABLE_SECURE_BOOT("Enable Secure Boot", Effort.RESTART),
    SET_TABLE_SIZE("Enable the hotpatch table", Effort.RESTART),
    DISABLE_CHPE("Disable CHPE", Effort.RESTART),
    CONNECT_ARC("Connect the Azure Arc agent", Effort.NOW),
    ATTACH_SUBSCRIPTION("Activate the subscription", Effort.NOW),
    ENABLE_LICENCE("Enable the hotpatch licence", Effort.NOW),
    OPT_IN("Opt in to hotpatches", Effort.NOW),
    SET_PATCH_MODE("Set the patch mode", Effort.NOW),
    REPAIR_EXTENSION("Repair the extension", Effort.NOW),
    CHANGE_UPDATE_SOURCE("Change the update source", Effort.NOW),
    ALLOW_HOTPATCH_POLICY("Allow hotpatches by policy", Effort.NOW),
    USE_AN_ELIGIBLE_EDITION("Use a supported edition", Effort.BY_HAND),
    USE_A_RELEASED_BUILD("Use a released build", Effort.BY_HAND),
    USE_A_BUILD_THAT_HOTPATCHES("Use a supported version", Effort.BY_HAND),
    INSTALL_A_NEWER_BUILD("Install a newer build", Effort.BY_HAND),
    USE_A_CORE_OR_HOTPATCH_IMAGE("Use a Core image", Effort.BY_HAND),
    USE_A_SUPPORTED_PLATFORM("Use a supported platform", Effort.BY_HAND),
    REDEPLOY_FROM_A_LISTED_IMAGE("Redeploy from a supported image", Effort.BY_HAND),
    CONVERT_TO_UEFI("Convert to UEFI", Effort.BY_HAND),
    FIND_OUT_EDITION("Check the product and edition", Effort.READ),
    FIND_OUT_BUILD("Check the build", Effort.READ),
    FIND_OUT_INSTALL_OPTION("Check the installation option", Effort.READ),
    FIND_OUT_PLATFORM("Check the platform", Effort.READ),
    FIND_OUT_IMAGE("Check the image", Effort.READ),
    FIND_OUT_FIRMWARE("Check the firmware", Effort.READ),
    FIND_OUT_VBS("Check whether VBS is running", Effort.READ),
    FIND_OUT_TABLE_SIZE("Check the hotpatch table", Effort.READ),
    FIND_OUT_ARC("Check the Azure Arc agent", Effort.READ),
    FIND_OUT_SUBSCRIPTION("Check the subscription", Effort.READ),
    FIND_OUT_LICENCE("Check the licence", Effort.READ),
    FIND_OUT_OPT_IN("Check the opt-in", Effort.READ),
    FIND_OUT_PATCH_MODE("Check the patch mode", Effort.READ),
    FIND_OUT_EXTENSION("Check the extension", Effort.READ),
    FIND_OUT_UPDATE_SOURCE("Check the update source", Effort.READ),
    FIND_OUT_POLICY("Check the update policy", Effort.READ),
    FIND_OUT_CHPE("Check CHPE", Effort.READ),
    FIND_OUT_KB("Check the installed updates", Effort.READ),
    WAIT_FOR_BASELINE("Wait for the next baseline", Effort.NOW),
    CATCH_UP("Wait for the next hotpatch month", Effort.RESTART),
    INSTALL_BASELINE("Install the missed baseline", Effort.RESTART),
    UPDATE_CATALOGUE("Update the catalogue", Effort.READ),
    UPGRADE_TO_SERVER_2025("Upgrade to Windows Server 2025", Effort.BY_HAND),
    /// Belongs to no gate: it heads a work list in place of the remedies that are [#isCollected].
    COLLECT_INVENTORY("Collect the inventory", Effort.READ);

    private enum Effort {
        NOW,
        RESTART,
        BY_HAND,
        READ
    }

    private final String description;
    private final Effort effort;

    Remedy(String description, Effort effort) {
        this.description = description;
        this.effort = effort;
    }

    /// Empty for the name of a remedy that a later version added.
    public static Optional<Remedy> named(String name) {
        return Arrays.stream(values())
                .filter(remedy -> remedy.name().equals(name))
                .findFirst();
    }

    /// A short instruction in English. Reports translate it.
    public String description() {
        return description;
    }

    /// Whether it needs the installed updates, like [Gate#BASELINE], so that [Eligibility#decide] never returns it.
    public boolean isOfTheTrack() {
        return this == FIND_OUT_KB
                || this == COLLECT_INVENTORY
                || this == UPDATE_CATALOGUE
                || this == WAIT_FOR_BASELINE
                || this == CATCH_UP
                || this == INSTALL_BASELINE;
    }

    /// Whether the inventory collector reads what this remedy reads.
    public boolean isCollected() {
        return switch (this) {
            case FIND_OUT_EDITION,
                    FIND_OUT_BUILD,
                    FIND_OUT_INSTALL_OPTION,
                    FIND_OUT_FIRMWARE,
                    FIND_OUT_VBS,
                    FIND_OUT_TABLE_SIZE,
                    FIND_OUT_ARC,
                    FIND_OUT_UPDATE_SOURCE,
                    FIND_OUT_CHPE,
                    FIND_OUT_KB -> true;
            default -> false;
        };
    }

    public boolean isByHand() {
        return effort == Effort.BY_HAND;
    }

    public boolean readsAFact() {
        return effort == Effort.READ;
    }

    public boolean isFixable() {
        return effort == Effort.NOW || effort == Effort.RESTART;
    }

    public boolean needsRestart() {
        return effort == Effort.RESTART;
    }

    public boolean onlyReads() {
        return effort == Effort.READ;
    }

    /// The steps for a machine on this route, with their placeholders.
    public List<Step> steps(Route route) {
        return RemedySteps.of(this, route);
    }

    /// What to do about a gate that does not pass. A gate may be unknown though its fact is not: then the edition tells
    /// whether it is asked at all.
    static Remedy of(Gate gate, Answer answer, Facts facts) {
        if (answer == Answer.FAIL) {
            return opening(gate, facts);
        }
        if (gate == Gate.BUILD || facts.isUnknown(gate.fact())) {
            return reading(gate);
        }
        return gate != Gate.EDITION && Route.of(facts) == Route.AZURE_IMAGE ? FIND_OUT_PLATFORM : FIND_OUT_EDITION;
    }

    static Remedy reading(Gate gate) {
        return switch (gate) {
            case EDITION -> FIND_OUT_EDITION;
            case BUILD -> FIND_OUT_BUILD;
            case INSTALL_OPTION -> FIND_OUT_INSTALL_OPTION;
            case PLATFORM -> FIND_OUT_PLATFORM;
            case IMAGE -> FIND_OUT_IMAGE;
            case FIRMWARE -> FIND_OUT_FIRMWARE;
            case VBS_NOT_RUNNING -> FIND_OUT_VBS;
            case TABLE_SIZE -> FIND_OUT_TABLE_SIZE;
            case ARC -> FIND_OUT_ARC;
            case SUBSCRIPTION -> FIND_OUT_SUBSCRIPTION;
            case LICENCE -> FIND_OUT_LICENCE;
            case OPT_IN -> FIND_OUT_OPT_IN;
            case PATCH_MODE -> FIND_OUT_PATCH_MODE;
            case EXTENSION -> FIND_OUT_EXTENSION;
            case UPDATE_SOURCE -> FIND_OUT_UPDATE_SOURCE;
            case POLICY -> FIND_OUT_POLICY;
            case CHPE -> FIND_OUT_CHPE;
            case BASELINE -> FIND_OUT_KB;
        };
    }

    private static Remedy opening(Gate gate, Facts facts) {
        return switch (gate) {
            case EDITION -> forEdition(facts);
            case BUILD -> Build.of(facts).opening();
            case INSTALL_OPTION -> USE_A_CORE_OR_HOTPATCH_IMAGE;
            case PLATFORM -> USE_A_SUPPORTED_PLATFORM;
            case IMAGE -> REDEPLOY_FROM_A_LISTED_IMAGE;
            case FIRMWARE -> onUefi(facts, ENABLE_SECURE_BOOT);
            case VBS_NOT_RUNNING -> onUefi(facts, ENABLE_VBS);
            case TABLE_SIZE -> SET_TABLE_SIZE;
            case ARC -> CONNECT_ARC;
            case SUBSCRIPTION -> ATTACH_SUBSCRIPTION;
            case LICENCE -> ENABLE_LICENCE;
            case OPT_IN -> OPT_IN;
            case PATCH_MODE -> SET_PATCH_MODE;
            case EXTENSION -> REPAIR_EXTENSION;
            case UPDATE_SOURCE -> CHANGE_UPDATE_SOURCE;
            case POLICY -> ALLOW_HOTPATCH_POLICY;
            case CHPE -> DISABLE_CHPE;
            case BASELINE -> WAIT_FOR_BASELINE;
        };
    }

    /// Outside Azure no edition of Windows Server 2022 supports hotpatching, so changing the edition would not help.
    private static Remedy forEdition(Facts facts) {
        boolean inAzure = facts.is(Fact.PLATFORM, "azure") || facts.is(Fact.PLATFORM, "azure-local");
        boolean mayBeAzureEdition = facts.isUnknown(Fact.EDITION) && facts.isUnknown(Fact.PLATFORM);
        if (Product.predatesHotpatching(facts.product())
                || (Product.SERVER_2022.is(facts.product()) && !inAzure && !mayBeAzureEdition)) {
            return UPGRADE_TO_SERVER_2025;
        }
        return facts.isUnknown(Fact.EDITION) ? FIND_OUT_EDITION : USE_AN_ELIGIBLE_EDITION;
    }

    /// Without UEFI neither Secure Boot nor virtualization-based security can be had: so it is looked for first.
    private static Remedy onUefi(Facts facts, Remedy remedy) {
        return switch (facts.value(Fact.FIRMWARE)) {
            case "bios" -> CONVERT_TO_UEFI;
            case Facts.UNKNOWN -> FIND_OUT_FIRMWARE;
            default -> remedy;
        };
    }
}

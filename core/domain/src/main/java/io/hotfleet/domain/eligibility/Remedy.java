package io.hotfleet.domain.eligibility;

/// What opens a gate, and the command that does it. The names are stable: reports group by them.
///
/// A remedy `BY_HAND` is what a person would have to do first; it does not make a gate fixable. What is not known is
/// `READ`: a change is offered for a value that is known to fail, and for no other.
/// Words in angle brackets stand for what only the caller knows.
public enum Remedy {
    ENABLE_VBS(Effort.RESTART, Commands.ENABLE_VBS),
    ENABLE_SECURE_BOOT(
            Effort.RESTART, Commands.ENABLE_SECURE_BOOT, Route.AZURE_IMAGE, Commands.ENABLE_SECURE_BOOT_ON_AZURE),
    SET_TABLE_SIZE(Effort.RESTART, Commands.SET_TABLE_SIZE),
    DISABLE_CHPE(Effort.RESTART, Commands.DISABLE_CHPE),
    CONNECT_ARC(Effort.NOW, Commands.CONNECT_ARC),
    ATTACH_SUBSCRIPTION(Effort.NOW, Commands.ATTACH_SUBSCRIPTION),
    ENABLE_LICENCE(Effort.NOW, Commands.ENABLE_LICENCE, Route.CLIENT_POLICY, Commands.ENABLE_CLIENT_LICENCE),
    OPT_IN(Effort.NOW, Commands.OPT_IN, Route.AZURE_IMAGE, Commands.OPT_IN_ON_AZURE),
    SET_PATCH_MODE(Effort.NOW, Commands.SET_PATCH_MODE),
    REPAIR_EXTENSION(Effort.NOW, Commands.REPAIR_EXTENSION),
    CHANGE_UPDATE_SOURCE(Effort.NOW, Commands.CHANGE_UPDATE_SOURCE),
    ALLOW_HOTPATCH_POLICY(Effort.NOW, Commands.ALLOW_HOTPATCH_POLICY),
    USE_AN_ELIGIBLE_EDITION(Effort.BY_HAND, Commands.LIST_EDITIONS),
    USE_A_RELEASED_BUILD(Effort.BY_HAND, Commands.READ_BUILD),
    USE_A_BUILD_THAT_HOTPATCHES(Effort.BY_HAND, Commands.READ_BUILD),
    INSTALL_A_NEWER_BUILD(Effort.BY_HAND, Commands.READ_BUILD),
    USE_A_CORE_OR_HOTPATCH_IMAGE(Effort.BY_HAND, Commands.LIST_IMAGES),
    USE_A_SUPPORTED_PLATFORM(Effort.BY_HAND, Commands.READ_PLATFORM),
    REDEPLOY_FROM_A_LISTED_IMAGE(Effort.BY_HAND, Commands.LIST_IMAGES),
    CONVERT_TO_UEFI(Effort.BY_HAND, "mbr2gpt /validate /allowFullOS"),
    FIND_OUT_EDITION(Effort.READ, "Get-ComputerInfo -Property WindowsEditionId"),
    FIND_OUT_BUILD(Effort.READ, Commands.READ_BUILD),
    FIND_OUT_INSTALL_OPTION(Effort.READ, "Get-ComputerInfo -Property WindowsInstallationType"),
    FIND_OUT_PLATFORM(Effort.READ, Commands.READ_PLATFORM),
    FIND_OUT_IMAGE(Effort.READ, Commands.READ_IMAGE),
    FIND_OUT_FIRMWARE(Effort.READ, "Get-ComputerInfo -Property BiosFirmwareType; Confirm-SecureBootUEFI"),
    FIND_OUT_VBS(Effort.READ, Commands.READ_VBS),
    FIND_OUT_TABLE_SIZE(Effort.READ, Commands.READ_TABLE_SIZE),
    FIND_OUT_ARC(Effort.READ, "azcmagent show -j"),
    FIND_OUT_SUBSCRIPTION(Effort.READ, Commands.READ_SUBSCRIPTION),
    FIND_OUT_LICENCE(Effort.READ, Commands.READ_LICENCE, Route.CLIENT_POLICY, Commands.READ_CLIENT_LICENCE),
    FIND_OUT_OPT_IN(Effort.READ, Commands.READ_OPT_IN, Route.AZURE_IMAGE, Commands.READ_OPT_IN_ON_AZURE),
    FIND_OUT_PATCH_MODE(Effort.READ, Commands.READ_PATCH_MODE),
    FIND_OUT_EXTENSION(Effort.READ, Commands.READ_EXTENSION),
    FIND_OUT_UPDATE_SOURCE(Effort.READ, Commands.READ_UPDATE_SOURCE),
    FIND_OUT_POLICY(Effort.READ, Commands.READ_POLICY),
    FIND_OUT_CHPE(Effort.READ, Commands.READ_CHPE),
    // The remedies of Gate.BASELINE. A finding names the release or the month in its own command.
    FIND_OUT_KB(Effort.READ, "Get-HotFix"),
    WAIT_FOR_BASELINE(Effort.NOW, "none: the product's next baseline brings it back"),
    CATCH_UP(Effort.RESTART, "none: the next hotpatch month brings the missed baseline"),
    INSTALL_BASELINE(Effort.RESTART, "install the missed baseline");

    private enum Effort {
        NOW,
        RESTART,
        BY_HAND,
        READ
    }

    private final Effort effort;
    private final String command;
    private final Route elsewhere;
    private final String commandThere;

    Remedy(Effort effort, String command) {
        this(effort, command, null, command);
    }

    /// Licence, opt-in and firmware are turned, and read, elsewhere where no Arc machine is: in the tenant, or on the
    /// virtual machine.
    Remedy(Effort effort, String command, Route elsewhere, String commandThere) {
        this.effort = effort;
        this.command = command;
        this.elsewhere = elsewhere;
        this.commandThere = commandThere;
    }

    public boolean isFixable() {
        return effort == Effort.NOW || effort == Effort.RESTART;
    }

    public boolean needsRestart() {
        return effort == Effort.RESTART;
    }

    String command(Route route) {
        return route == elsewhere ? commandThere : command;
    }

    /// What to do about a gate that does not pass. A gate may be unknown though its fact is not: then the edition tells
    /// whether it is asked at all.
    static Remedy of(Gate gate, Answer answer, Facts facts) {
        if (answer == Answer.FAIL) {
            return opening(gate, facts);
        }
        return gate == Gate.BUILD || facts.isUnknown(gate.fact()) ? reading(gate) : FIND_OUT_EDITION;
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
            case EDITION -> facts.isUnknown(Fact.EDITION) ? FIND_OUT_EDITION : USE_AN_ELIGIBLE_EDITION;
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

    /// Without UEFI neither Secure Boot nor virtualization-based security can be had: so it is looked for first.
    private static Remedy onUefi(Facts facts, Remedy remedy) {
        return switch (facts.value(Fact.FIRMWARE)) {
            case "bios" -> CONVERT_TO_UEFI;
            case Facts.UNKNOWN -> FIND_OUT_FIRMWARE;
            default -> remedy;
        };
    }
}

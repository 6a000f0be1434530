package io.hotfleet.domain.eligibility;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The conditions for hotpatching, in the order in which reports list them.
///
/// Each reads one fact; which of them a machine meets, and in which order, is its [Route]'s to say.
public enum Gate {
    EDITION(Fact.EDITION, "the edition does not support hotpatching", "the product and edition"),
    BUILD(Fact.OS_BUILD, "the build is too old, a preview, or not supported", "the build"),
    INSTALL_OPTION(Fact.INSTALL_OPTION, "the installation option is not supported", "the installation option"),
    PLATFORM(Fact.PLATFORM, "the edition does not support hotpatching on this platform", "the platform"),
    IMAGE(Fact.IMAGE, "the Azure image does not support hotpatching", "the image"),
    FIRMWARE(Fact.FIRMWARE, "the machine does not start with UEFI and Secure Boot", "the firmware"),
    VBS_NOT_RUNNING(
            Fact.VBS,
            "virtualization-based security is not running",
            "whether virtualization-based security is running"),
    TABLE_SIZE(
            Fact.HOT_PATCH_TABLE,
            "the hotpatch table is disabled (HotPatchTableSize)",
            "whether the hotpatch table is enabled"),
    ARC(Fact.ARC, "the Azure Arc agent is not connected", "whether the Azure Arc agent is connected"),
    SUBSCRIPTION(Fact.SUBSCRIPTION, "there is no active Azure subscription", "whether the subscription is active"),
    LICENCE(Fact.LICENCE, "the hotpatch licence is not enabled", "whether the hotpatch licence is enabled"),
    OPT_IN(Fact.OPT_IN, "the machine has not opted in to hotpatches", "whether the machine has opted in"),
    PATCH_MODE(Fact.PATCH_MODE, "the patch mode is not AutomaticByPlatform", "the patch mode"),
    EXTENSION(
            Fact.EXTENSION,
            "the hotpatch extension is missing or not healthy",
            "whether the hotpatch extension is healthy"),
    POLICY(Fact.POLICY, "the update policy does not allow hotpatches", "whether the update policy allows hotpatches"),
    CHPE(Fact.CHPE, "CHPE is enabled (Arm64)", "whether CHPE is enabled (Arm64)"),
    /// Whether the installed release is on the hotpatch track. That depends on the catalogue, so this gate is on no
    /// route, and [Eligibility#decide] never reports it.
    BASELINE(Fact.KB, "the machine is off the hotpatch track", "whether the installed update is on the hotpatch track"),
    UPDATE_SOURCE(Fact.UPDATE_SOURCE, "the update source is WSUS, which may not offer hotpatches", "the update source");

    /// The gates that [Eligibility#decide] can report.
    public static final List<Gate> DECIDED_BY_FACTS =
            Arrays.stream(values()).filter(gate -> gate != BASELINE).toList();

    private static final String AZURE_EDITION = "datacenter-azure-edition";

    private final Fact fact;
    private final String failure;
    private final String question;

    Gate(Fact fact, String failure, String question) {
        this.fact = fact;
        this.failure = failure;
        this.question = question;
    }

    /// Empty for the name of a gate that a later version added.
    public static Optional<Gate> named(String name) {
        return Arrays.stream(values()).filter(gate -> gate.name().equals(name)).findFirst();
    }

    /// What is wrong if the gate fails, as an English clause. Reports translate it.
    public String failure() {
        return failure;
    }

    /// What must be found out if the gate is unknown, as an English phrase. Reports translate it.
    public String question() {
        return question;
    }

    public Fact fact() {
        return fact;
    }

    /// The value that opens the gate wherever it can be fixed.
    public String passing() {
        return fact.passing();
    }

    /// Whether the gate checks what was installed and where, which no update changes.
    public boolean isOfTheInstallation() {
        return compareTo(FIRMWARE) < 0;
    }

    /// The remedy that reads this gate's fact while it is unknown.
    public Remedy reading() {
        return Remedy.reading(this);
    }

    Answer answer(Facts facts, Route route) {
        if (this == BUILD) {
            return Build.of(facts).answer();
        }
        if (this == EDITION && facts.editionContradictsProduct()) {
            return Answer.UNKNOWN;
        }
        if (this == CHPE && facts.is(Fact.ARCHITECTURE, "x64")) {
            return Answer.PASS;
        }
        List<String> accepted = accepted(facts, route);
        String value = facts.value(fact);
        if (accepted.contains(value)) {
            return Answer.PASS;
        }
        boolean open = facts.isUnknown(fact) && !accepted.isEmpty();
        return open || route.mayLeaveOut(this, facts) ? Answer.UNKNOWN : Answer.FAIL;
    }

    String found(Facts facts) {
        if (this == BUILD) {
            return Build.of(facts).found();
        }
        boolean bare = facts.is(Fact.PRODUCT, Product.SERVER_2025.id()) && !facts.editionContradictsProduct();
        return this == EDITION && !bare
                ? facts.value(Fact.PRODUCT) + " " + facts.value(Fact.EDITION)
                : facts.value(fact);
    }

    Message wanted(Facts facts, Route route) {
        if (this == BUILD) {
            return Build.of(facts).wanted();
        }
        List<String> accepted = accepted(facts, route);
        return accepted.isEmpty() ? CheckText.HOTPATCH_PRODUCT.of() : Message.joined(CommonText.OR.of(), accepted);
    }

    private List<String> accepted(Facts facts, Route route) {
        if (this == EDITION) {
            return editions(facts);
        }
        if (this == PLATFORM) {
            return route.isAzureEdition()
                    ? List.of("azure", "azure-local")
                    : List.of("on-premises", "other-cloud", "azure-local");
        }
        if (this == INSTALL_OPTION) {
            return installOptions(facts);
        }
        return List.of(passing());
    }

    private static List<String> editions(Facts facts) {
        return switch (Product.of(facts.product()).orElse(null)) {
            case SERVER_2025 -> List.of("standard", "datacenter", AZURE_EDITION);
            case SERVER_2022_AZURE_EDITION -> List.of(AZURE_EDITION);
            case WINDOWS_11 ->
                List.of("enterprise", "education", "pro", "business-premium", "enterprise-ltsc", "iot-enterprise-ltsc");
            case SERVER_2022, SERVER_2019, SERVER_2016 -> List.of();
            case null -> List.of();
        };
    }

    /// 2022 Azure Edition: Core, and of the desktop images the special one that is listed. Later ones: both.
    private static List<String> installOptions(Facts facts) {
        if (!facts.is(Fact.PRODUCT, Product.SERVER_2022_AZURE_EDITION.id())) {
            return List.of("core", "desktop", Facts.UNKNOWN);
        }
        return facts.is(Fact.IMAGE, "other") ? List.of("core") : List.of("core", "desktop");
    }
}

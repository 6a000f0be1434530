package io.hotfleet.inventory.lint;

import static io.hotfleet.inventory.lint.Setting.AGENT;
import static io.hotfleet.inventory.lint.Setting.AUTOMATIC_UPDATES;
import static io.hotfleet.inventory.lint.Setting.BYPASS;
import static io.hotfleet.inventory.lint.Setting.IMAGE_ID;
import static io.hotfleet.inventory.lint.Setting.LICENCE;
import static io.hotfleet.inventory.lint.Setting.OFFER;
import static io.hotfleet.inventory.lint.Setting.OPT_IN;
import static io.hotfleet.inventory.lint.Setting.ORCHESTRATION;
import static io.hotfleet.inventory.lint.Setting.PATCH_MODE;
import static io.hotfleet.inventory.lint.Setting.PRODUCT_TYPE;
import static io.hotfleet.inventory.lint.Setting.PUBLISHER;
import static io.hotfleet.inventory.lint.Setting.REBOOT;
import static io.hotfleet.inventory.lint.Setting.SECURE_BOOT;
import static io.hotfleet.inventory.lint.Setting.SECURITY_TYPE;
import static io.hotfleet.inventory.lint.Setting.SKU;

import io.hotfleet.domain.vendor.ImageList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Which settings contradict each other, and why.
enum Rule {
    HOTPATCH_PATCH_MODE(
            Level.ERROR,
            "Hotpatching needs patchMode AutomaticByPlatform",
            resource ->
                    optedIn(resource) && (resource.isOther(PATCH_MODE, Words.PLATFORM) || resource.isUnset(PATCH_MODE)),
            PATCH_MODE,
            OPT_IN),
    HOTPATCH_AGENT(
            Level.ERROR,
            "Hotpatching needs the virtual machine's agent (provisionVMAgent)",
            resource -> optedIn(resource) && resource.is(AGENT, false),
            AGENT,
            OPT_IN),
    HOTPATCH_IMAGE(
            Level.ERROR,
            "Hotpatching needs one of the Azure Edition images that are listed for it",
            (resource, images) -> optedIn(resource) && isImageTold(resource) && !isImageListed(resource, images),
            SKU,
            OFFER,
            PUBLISHER,
            OPT_IN),
    HOTPATCH_OWN_IMAGE(
            Level.WARNING,
            "Hotpatching is not supported on images of one's own, or needs further set-up: two sources disagree",
            resource -> optedIn(resource) && resource.value(IMAGE_ID).isPresent(),
            IMAGE_ID,
            OPT_IN),
    HOTPATCH_SECURE_BOOT(
            Level.ERROR,
            "Hotpatching needs virtualization-based security, which does not run without Secure Boot",
            resource -> optedIn(resource)
                    && (resource.is(SECURE_BOOT, false) || resource.is(SECURITY_TYPE, Words.STANDARD)),
            SECURE_BOOT,
            SECURITY_TYPE,
            OPT_IN),
    HOTPATCH_BYPASS(
            Level.WARNING,
            "Azure refused hotpatching beside the flag of customer-managed schedules (answer 400, seen in 2025-03);"
                    + " one text of 2026-10 that nobody confirmed says that both can be combined",
            resource -> optedIn(resource) && resource.is(BYPASS, true),
            BYPASS,
            OPT_IN),
    HOTPATCH_UNIFORM(
            Level.ERROR,
            "Scale sets with Uniform orchestration do not hotpatch",
            (resource, images) -> resource.is(ORCHESTRATION, Words.UNIFORM)
                    && (optedIn(resource) || isImageTold(resource) && isImageListed(resource, images)),
            ORCHESTRATION,
            OPT_IN,
            SKU),
    HOTPATCH_REBOOT_ALWAYS(
            Level.WARNING,
            "The machine restarts after each installation, hotpatches included",
            resource -> optedIn(resource) && resource.is(REBOOT, "Always"),
            REBOOT,
            OPT_IN),
    HOTPATCH_REBOOT_NEVER(
            Level.WARNING,
            "Baselines need a restart: without one the machine gets no hotpatch after the next baseline",
            resource -> optedIn(resource) && resource.is(REBOOT, "Never"),
            REBOOT,
            OPT_IN),
    HOTPATCH_NOT_USED(
            Level.WARNING,
            "The image can hotpatch and the machine does not: it restarts each month",
            (resource, images) -> isImageTold(resource)
                    && isImageListed(resource, images)
                    && !resource.is(ORCHESTRATION, Words.UNIFORM)
                    && (resource.is(OPT_IN, false) || resource.isUnset(OPT_IN)),
            OPT_IN,
            SKU),
    BYPASS_WITHOUT_PLATFORM(
            Level.WARNING,
            "The flag of customer-managed schedules counts in patchMode AutomaticByPlatform alone",
            resource -> resource.is(BYPASS, true)
                    && (resource.isOther(PATCH_MODE, Words.PLATFORM) || resource.isUnset(PATCH_MODE)),
            BYPASS,
            PATCH_MODE),
    MODE_AUTOMATIC_UPDATES(
            Level.ERROR,
            "patchMode Manual needs enableAutomaticUpdates false, the other modes need true",
            resource -> resource.is(PATCH_MODE, Words.MANUAL)
                            && (resource.is(AUTOMATIC_UPDATES, true) || resource.isUnset(AUTOMATIC_UPDATES))
                    || resource.isOther(PATCH_MODE, Words.MANUAL) && resource.is(AUTOMATIC_UPDATES, false),
            AUTOMATIC_UPDATES,
            PATCH_MODE),
    MODE_AGENT(
            Level.ERROR,
            "patchMode AutomaticByPlatform needs the virtual machine's agent (provisionVMAgent)",
            resource -> !optedIn(resource) && resource.is(PATCH_MODE, Words.PLATFORM) && resource.is(AGENT, false),
            AGENT,
            PATCH_MODE),
    LICENCE_NOT_USED(
            Level.WARNING,
            "The hotpatch licence is switched on for nothing: the machine is not opted in",
            resource -> isLicensed(resource) && resource.is(OPT_IN, false),
            OPT_IN,
            LICENCE),
    OPT_IN_WITHOUT_LICENCE(
            Level.WARNING,
            "The opt-in does nothing without the hotpatch licence",
            resource -> resource.kind() == LintedResource.Kind.ARC_MACHINE
                    && optedIn(resource)
                    && resource.value(LICENCE).isPresent()
                    && !isLicensed(resource),
            LICENCE,
            OPT_IN),
    LICENCE_PRODUCT(
            Level.ERROR,
            "Hotpatching is a feature of productType WindowsServer",
            resource -> isLicensed(resource) && resource.isOther(PRODUCT_TYPE, "WindowsServer"),
            PRODUCT_TYPE,
            LICENCE);

    enum Level {
        ERROR,
        WARNING;

        /// As SARIF spells it.
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final class Words {
        static final String PLATFORM = "AutomaticByPlatform";
        static final String MANUAL = "Manual";
        static final String STANDARD = "Standard";
        static final String UNIFORM = "Uniform";
        static final List<String> LICENSED = List.of("Enable", "Enabled", "Enabling");
    }

    private final Level level;
    private final String why;
    private final BiPredicate<LintedResource, ImageList> broken;
    private final Set<Setting> settings;

    Rule(Level level, String why, Predicate<LintedResource> broken, Setting... settings) {
        this(level, why, (resource, images) -> broken.test(resource), settings);
    }

    Rule(Level level, String why, BiPredicate<LintedResource, ImageList> broken, Setting... settings) {
        this.level = level;
        this.why = why;
        this.broken = broken;
        this.settings = Collections.unmodifiableSet(new LinkedHashSet<>(List.of(settings)));
    }

    /// As callers see it: `hotpatch-patch-mode`.
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Level level() {
        return level;
    }

    String why() {
        return why;
    }

    Optional<Finding> check(LintedResource resource, ImageList images) {
        return broken.test(resource, images) ? Optional.of(Finding.of(this, resource)) : Optional.empty();
    }

    /// Whether a setting whose value only the deployment knows keeps the rule from being checked.
    boolean isOpen(LintedResource resource, ImageList images) {
        return !broken.test(resource, images) && settings.stream().anyMatch(resource.open()::containsKey);
    }

    /// The settings that contradict each other, the one to look at first.
    Set<Setting> settings() {
        return settings;
    }

    private static boolean optedIn(LintedResource resource) {
        return resource.is(OPT_IN, true);
    }

    private static boolean isLicensed(LintedResource resource) {
        return resource.value(LICENCE)
                .filter(word -> Words.LICENSED.stream().anyMatch(word::equalsIgnoreCase))
                .isPresent();
    }

    private static boolean isImageTold(LintedResource resource) {
        return resource.value(IMAGE_ID).isEmpty()
                && Set.of(PUBLISHER, OFFER, SKU).stream()
                        .allMatch(setting -> resource.value(setting).isPresent());
    }

    private static boolean isImageListed(LintedResource resource, ImageList images) {
        return images.isListed(
                resource.value(PUBLISHER).orElse(""),
                resource.value(OFFER).orElse(""),
                resource.value(SKU).orElse(""));
    }
}

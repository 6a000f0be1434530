package io.hotfleet.inventory.lint;

import static io.hotfleet.inventory.lint.Setting.AGENT;
import static io.hotfleet.inventory.lint.Setting.ASSESSMENT_MODE;
import static io.hotfleet.inventory.lint.Setting.AUTOMATIC_UPDATES;
import static io.hotfleet.inventory.lint.Setting.BYPASS;
import static io.hotfleet.inventory.lint.Setting.CLASSIFICATIONS;
import static io.hotfleet.inventory.lint.Setting.DURATION;
import static io.hotfleet.inventory.lint.Setting.EXTENSIONS;
import static io.hotfleet.inventory.lint.Setting.GUEST_PATCH_MODE;
import static io.hotfleet.inventory.lint.Setting.HEALTH_EXTENSION;
import static io.hotfleet.inventory.lint.Setting.IMAGE_ID;
import static io.hotfleet.inventory.lint.Setting.INSTALL_PATCHES;
import static io.hotfleet.inventory.lint.Setting.LICENCE;
import static io.hotfleet.inventory.lint.Setting.OFFER;
import static io.hotfleet.inventory.lint.Setting.OPT_IN;
import static io.hotfleet.inventory.lint.Setting.ORCHESTRATION;
import static io.hotfleet.inventory.lint.Setting.PATCH_MODE;
import static io.hotfleet.inventory.lint.Setting.PRODUCT_TYPE;
import static io.hotfleet.inventory.lint.Setting.PUBLISHER;
import static io.hotfleet.inventory.lint.Setting.REBOOT;
import static io.hotfleet.inventory.lint.Setting.RECURRENCE;
import static io.hotfleet.inventory.lint.Setting.SCHEDULE_REBOOT;
import static io.hotfleet.inventory.lint.Setting.SCOPE;
import static io.hotfleet.inventory.lint.Setting.SECURE_BOOT;
import static io.hotfleet.inventory.lint.Setting.SECURITY_TYPE;
import static io.hotfleet.inventory.lint.Setting.SKU;
import static io.hotfleet.inventory.lint.Setting.WINDOW;

import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.inventory.lint.LintedResource.Change;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Which settings contradict each other, and why.
public enum Rule {
    /// Its findings name the settings concerned, see [LintedResource#invalid].
    INVALID_VALUE(
            Level.ERROR,
            "Azure accepts only patchMode Manual, AutomaticByOS or AutomaticByPlatform, assessmentMode ImageDefault or"
                    + " AutomaticByPlatform, and rebootSetting IfRequired, Never or Always",
            resource -> !resource.invalid().isEmpty()),
    /// Update Manager documents no requirement on the patch mode of Arc machines.
    HOTPATCH_PATCH_MODE(
            Level.ERROR,
            "Hotpatching needs patchMode AutomaticByPlatform",
            resource -> resource.kind() != LintedResource.Kind.ARC_MACHINE
                    && optedIn(resource)
                    && (resource.isOther(PATCH_MODE, Words.PLATFORM) || resource.isUnset(PATCH_MODE)),
            PATCH_MODE,
            OPT_IN),
    HOTPATCH_AGENT(
            Level.ERROR,
            "Hotpatching needs the VM agent (provisionVMAgent)",
            resource -> optedIn(resource) && resource.is(AGENT, false),
            AGENT,
            OPT_IN),
    HOTPATCH_IMAGE(
            Level.ERROR,
            "Hotpatching needs an Azure Edition image that supports it",
            (resource, images) -> optedIn(resource) && isImageTold(resource) && !isImageListed(resource, images),
            SKU,
            OFFER,
            PUBLISHER,
            OPT_IN),
    HOTPATCH_OWN_IMAGE(
            Level.WARNING,
            "Sources disagree on whether hotpatching is supported on custom images",
            resource -> optedIn(resource) && resource.value(IMAGE_ID).isPresent(),
            IMAGE_ID,
            OPT_IN),
    /// Not an error, because Azure is not known to reject it: the Terraform provider's hotpatch example has none.
    HOTPATCH_SECURE_BOOT(
            Level.WARNING,
            "Hotpatching may not work without Secure Boot, which virtualization-based security needs",
            resource -> optedIn(resource)
                    && (resource.is(SECURE_BOOT, false) || resource.is(SECURITY_TYPE, Words.STANDARD)),
            SECURE_BOOT,
            SECURITY_TYPE,
            OPT_IN),
    HOTPATCH_BYPASS(
            Level.WARNING,
            "Azure may reject hotpatching together with customer-managed schedules (HTTP 400), so try it on one VM first",
            resource -> optedIn(resource) && resource.is(BYPASS, true),
            BYPASS,
            OPT_IN),
    HOTPATCH_UNIFORM(
            Level.ERROR,
            "Scale sets with Uniform orchestration do not support hotpatching",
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
            "Hotpatches stop at the next baseline unless the machine is restarted for it",
            resource -> optedIn(resource) && resource.is(REBOOT, "Never"),
            REBOOT,
            OPT_IN),
    HOTPATCH_NOT_USED(
            Level.WARNING,
            "The image supports hotpatching, but it is not enabled, so the machine restarts every month",
            (resource, images) -> isImageTold(resource)
                    && isImageListed(resource, images)
                    && !resource.is(ORCHESTRATION, Words.UNIFORM)
                    && (resource.is(OPT_IN, false) || resource.isUnset(OPT_IN)),
            OPT_IN,
            SKU),
    BYPASS_WITHOUT_PLATFORM(
            Level.WARNING,
            "Customer-managed schedules work only with patchMode AutomaticByPlatform",
            resource -> resource.is(BYPASS, true)
                    && (resource.isOther(PATCH_MODE, Words.PLATFORM) || resource.isUnset(PATCH_MODE)),
            BYPASS,
            PATCH_MODE),
    MODE_AUTOMATIC_UPDATES(
            Level.ERROR,
            "patchMode Manual needs enableAutomaticUpdates false, and AutomaticByOS needs true",
            resource -> resource.is(PATCH_MODE, Words.MANUAL)
                            && (resource.is(AUTOMATIC_UPDATES, true) || resource.isUnset(AUTOMATIC_UPDATES))
                    || resource.is(PATCH_MODE, "AutomaticByOS") && resource.is(AUTOMATIC_UPDATES, false),
            AUTOMATIC_UPDATES,
            PATCH_MODE),
    MODE_AGENT(
            Level.ERROR,
            "patchMode AutomaticByPlatform needs the VM agent (provisionVMAgent)",
            resource -> !optedIn(resource) && resource.is(PATCH_MODE, Words.PLATFORM) && resource.is(AGENT, false),
            AGENT,
            PATCH_MODE),
    LICENCE_NOT_USED(
            Level.WARNING,
            "The hotpatch licence is enabled but unused, because the machine has not opted in",
            resource -> isLicensed(resource) && resource.is(OPT_IN, false),
            OPT_IN,
            LICENCE),
    OPT_IN_WITHOUT_LICENCE(
            Level.WARNING,
            "The opt-in has no effect without the hotpatch licence",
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
            LICENCE),
    ASSESSMENT_AGENT(
            Level.ERROR,
            "assessmentMode AutomaticByPlatform needs the VM agent (provisionVMAgent)",
            resource -> resource.is(ASSESSMENT_MODE, Words.PLATFORM) && resource.is(AGENT, false),
            AGENT,
            ASSESSMENT_MODE),
    TERRAFORM_IMAGE_PATCH_MODE(
            Level.ERROR,
            "The Terraform provider rejects a hotpatch image unless patch_mode is AutomaticByPlatform",
            (resource, images) -> isCreated(resource)
                    && !optedIn(resource)
                    && isProviderImage(resource, images)
                    && resource.isOther(PATCH_MODE, Words.PLATFORM),
            PATCH_MODE,
            SKU),
    TERRAFORM_IMAGE(
            Level.ERROR,
            "The Terraform provider accepts hotpatching_enabled only with a source_image_reference of"
                    + " MicrosoftWindowsServer and WindowsServer, spelled exactly so",
            (resource, images) -> isCreated(resource)
                    && optedIn(resource)
                    && (resource.value(IMAGE_ID).isPresent()
                            || isImageTold(resource)
                                    && isImageListed(resource, images)
                                    && !isProviderImage(resource, images)),
            OPT_IN,
            IMAGE_ID,
            PUBLISHER,
            OFFER,
            SKU),
    TERRAFORM_PLATFORM_SETTINGS(
            Level.ERROR,
            "The Terraform provider accepts reboot_setting and customer-managed schedules only with patch_mode"
                    + " AutomaticByPlatform",
            resource -> resource.change() != Change.NONE
                    && resource.isOther(PATCH_MODE, Words.PLATFORM)
                    && (resource.is(BYPASS, true) || resource.value(REBOOT).isPresent()),
            PATCH_MODE,
            BYPASS,
            REBOOT),
    TERRAFORM_EXTENSIONS_AGENT(
            Level.ERROR,
            "The Terraform provider rejects extension operations without the VM agent",
            resource -> isCreated(resource) && resource.is(AGENT, false) && resource.is(EXTENSIONS, true),
            AGENT,
            EXTENSIONS),
    TERRAFORM_SCALE_SET_HOTPATCHING(
            Level.ERROR,
            "The Terraform provider rejects a scale set with a hotpatch image unless hotpatching_enabled is true",
            (resource, images) -> isCreated(resource)
                    && resource.kind() == LintedResource.Kind.SCALE_SET
                    && isProviderImage(resource, images)
                    && resource.is(OPT_IN, false),
            OPT_IN,
            SKU),
    TERRAFORM_SCALE_SET_HEALTH(
            Level.ERROR,
            "The Terraform provider rejects a scale set with patch_mode AutomaticByPlatform that has no application"
                    + " health extension",
            resource -> isCreated(resource)
                    && resource.is(PATCH_MODE, Words.PLATFORM)
                    && resource.is(HEALTH_EXTENSION, false),
            HEALTH_EXTENSION,
            PATCH_MODE),
    TERRAFORM_MAINTENANCE_BLOCKS(
            Level.ERROR,
            "The Terraform provider needs the blocks window and install_patches with scope InGuestPatch",
            resource -> resource.change() != Change.NONE
                    && patchesGuests(resource)
                    && (resource.isUnset(WINDOW) || resource.isUnset(INSTALL_PATCHES)),
            SCOPE,
            WINDOW,
            INSTALL_PATCHES),
    MAINTENANCE_PATCH_MODE(
            Level.ERROR,
            "Scope InGuestPatch needs an InGuestPatchMode, and Azure accepts installPatches only if it is User",
            resource -> patchesGuests(resource)
                    && (resource.isUnset(GUEST_PATCH_MODE)
                            || resource.isOther(GUEST_PATCH_MODE, "User")
                                    && resource.value(INSTALL_PATCHES).isPresent()),
            GUEST_PATCH_MODE,
            INSTALL_PATCHES),
    MAINTENANCE_DURATION(
            Level.ERROR,
            "A window for guest updates must last from 01:30 to 03:55",
            resource -> schedules(resource, DURATION, MaintenanceWindow::isInvalidDuration),
            DURATION),
    MAINTENANCE_DURATION_LIMIT(
            Level.WARNING,
            "The longest documented window for guest updates is 03:55",
            resource -> schedules(resource, DURATION, MaintenanceWindow::isDoubtfulDuration),
            DURATION),
    MAINTENANCE_RECURRENCE(
            Level.ERROR,
            "recurEvery must have a form such as 6Hours, 3Days, Week Saturday,Sunday, Month day23 or Month Second"
                    + " Tuesday Offset4, with at least 6 hours and an offset from -6 to 6",
            resource -> schedules(resource, RECURRENCE, MaintenanceWindow::isInvalidRecurrence),
            RECURRENCE),
    MAINTENANCE_REBOOT_ALWAYS(
            Level.WARNING,
            "The schedule restarts its machines after each installation, hotpatches included",
            resource -> patchesWindows(resource) && resource.is(SCHEDULE_REBOOT, "Always"),
            SCHEDULE_REBOOT),
    MAINTENANCE_REBOOT_NEVER(
            Level.WARNING,
            "Hotpatches stop at the next baseline unless the schedule's machines are restarted for it",
            resource -> patchesWindows(resource) && resource.is(SCHEDULE_REBOOT, "Never"),
            SCHEDULE_REBOOT),
    MAINTENANCE_CLASSIFICATIONS(
            Level.WARNING,
            "Hotpatches and baselines are security updates, which the schedule does not include",
            resource -> schedules(resource, CLASSIFICATIONS, list -> !list.toLowerCase(Locale.ROOT)
                    .contains("security")),
            CLASSIFICATIONS),
    // The rest concern a file, not a resource, and are reported while it is read.
    REPEATED_KEY(
            Level.WARNING, "A key appears twice in one object, and only its last value is checked", resource -> false),
    PARAMETERS_UNUSED(
            Level.WARNING, "Values of a parameter file reach no template and are not checked", resource -> false);

    public enum Level {
        ERROR,
        WARNING;

        /// As SARIF spells it.
        public String word() {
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
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Level level() {
        return level;
    }

    public String why() {
        return why;
    }

    Optional<Finding> check(LintedResource resource, ImageList images) {
        return broken.test(resource, images)
                ? Optional.of(Finding.of(this, resource, this == INVALID_VALUE ? resource.invalid() : settings))
                : Optional.empty();
    }

    /// Whether a setting whose value only the deployment knows keeps the rule from being checked.
    boolean isOpen(LintedResource resource, ImageList images) {
        boolean applies = resource.change() != Change.NONE || !id().startsWith("terraform-");
        return applies && !broken.test(resource, images) && settings.stream().anyMatch(resource.open()::containsKey);
    }

    /// The settings that contradict each other, the one to look at first.
    Set<Setting> settings() {
        return settings;
    }

    private static boolean optedIn(LintedResource resource) {
        return resource.is(OPT_IN, true);
    }

    private static boolean isCreated(LintedResource resource) {
        return resource.change() == Change.CREATE;
    }

    /// The provider knows one offer, and compares names case-sensitively.
    private static boolean isProviderImage(LintedResource resource, ImageList images) {
        String sku = resource.value(SKU).orElse("");
        return isImageTold(resource)
                && isImageListed(resource, images)
                && resource.value(PUBLISHER).equals(Optional.of("MicrosoftWindowsServer"))
                && resource.value(OFFER).equals(Optional.of("WindowsServer"))
                && sku.equals(sku.toLowerCase(Locale.ROOT));
    }

    private static boolean patchesGuests(LintedResource resource) {
        return resource.is(SCOPE, "InGuestPatch");
    }

    private static boolean patchesWindows(LintedResource resource) {
        return patchesGuests(resource) && resource.value(CLASSIFICATIONS).isPresent();
    }

    private static boolean schedules(LintedResource resource, Setting setting, Predicate<String> condition) {
        return patchesGuests(resource)
                && resource.value(setting).filter(condition).isPresent();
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

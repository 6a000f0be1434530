package io.hotfleet.inventory.read;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.Hint;
import io.hotfleet.inventory.fact.HotpatchStatus;
import io.hotfleet.inventory.fact.Passing;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.mapping.ToolExport;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.windows.WindowsVersion;
import io.hotfleet.windows.WindowsBuild;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Supplies the name and the facts in a row of a management tool, and takes from each column only what it proves.
///
/// A value that merely suggests a product never sets one that would block the machine: it is reported instead.
public final class ToolRows {
    /// The key under which a row offers the name that the user has mapped with `--column`.
    public static final String CHOSEN_NAME = "=name";

    /// The same for a column of systems that the user has added to an export.
    private static final String ADDED_SYSTEM = "=system";

    /// `10.0 (26100)`, `10.0.26100`, and the same for Windows NT 6.
    private static final Pattern BASE_BUILD =
            Pattern.compile("(?:10|[56])\\.[0-9][. ]\\(?([0-9]{4,5})\\)?(\\.[0-9]{1,5})?");
    private static final int BUILD_OF_SERVER_2022 = 20_348;
    private static final int BUILD_OF_WINDOWS_10 = 10_240;

    private static final int REMEMBERED_SYSTEMS_MAX = 1_000;

    private final InventoryFile inventory;
    private final Map<String, SystemName> systems = new HashMap<>();
    private final DiagnosticGroups remarks = new DiagnosticGroups();

    public ToolRows(InventoryFile inventory) {
        this.inventory = inventory;
    }

    /// @param cells the text under a [Headings#key]; empty if the row has none
    public Reading of(ToolExport tool, UnaryOperator<String> cells) {
        inventory.tally().remark(InputText.READ_AS_EXPORT.of(tool.title()));
        return new Reading(tool, cells);
    }

    /// The same for the lines of a table.
    Function<Cells.Line, Reading> of(ToolExport tool, Mapping mapping) {
        Map<String, Integer> indexes = new HashMap<>();
        mapping.exportFields().forEach((key, columns) -> indexes.put(key, Collections.min(columns)));
        indexes.put(CHOSEN_NAME, mapping.index(Notation.CHOSEN_NAMES));
        indexes.put(ADDED_SYSTEM, mapping.index(Detail.FURTHER_SYSTEM));
        return line -> of(tool, key -> line.cell(indexes.getOrDefault(key, -1)));
    }

    public void finish() {
        remarks.toList().forEach(inventory::note);
    }

    /// An export repeats a few names, and parsing one takes longer than the rest of its row.
    private SystemName systemName(String text) {
        if (systems.size() >= REMEMBERED_SYSTEMS_MAX) {
            systems.clear();
        }
        return systems.computeIfAbsent(text, SystemName::of);
    }

    public final class Reading {
        private final ToolExport tool;
        private final UnaryOperator<String> cells;

        private final String name;
        private final String system;
        private final Map<Fact, Object> facts = new EnumMap<>(Fact.class);
        private @Nullable Diagnostic exclusion;

        private Reading(ToolExport tool, UnaryOperator<String> cells) {
            this.tool = tool;
            this.cells = cells;
            this.name = identity();
            this.system = text(tool.systems());
        }

        /// It may be a label that is no valid name.
        public String name() {
            return name;
        }

        /// Whether the row is a template, an account or the like.
        boolean isNoMachine() {
            return skipped() != null;
        }

        /// Whether the row is no Windows machine in use, which is then recorded.
        boolean skip(int line) {
            Message skipped = skipped();
            boolean otherSystem = systemName(system.isEmpty() ? text("osaccordingtotheconfigurationfile") : system)
                    instanceof SystemName.NotWindows;
            if (skipped != null) {
                inventory.tally().passedOver(skipped);
            } else if (otherSystem && NameCell.isValid(name)) {
                inventory.listed(name, FactSheet.EMPTY, null, null, line);
                inventory.leaveOut(name, Diagnostic.of(DiagnosticCode.NOT_WINDOWS));
            } else if (otherSystem) {
                inventory.tally().passedOver(InputText.NOT_WINDOWS.of());
            }
            return skipped != null || otherSystem;
        }

        /// @throws io.hotfleet.inventory.FleetInvalid if the row has no valid name
        FactCells.Result read(Location place) {
            if (!NameCell.isValid(name)) {
                throw new Value.Scalar(place, name).notAccepted(NameCell.accepted(name));
            }
            facts();
            return new FactCells.Result(FactSheet.of(facts), exclusion, List.of(), List.of());
        }

        /// Records the machine of a JSON object, and returns whether it is part of the fleet.
        public boolean register(Location place) {
            if (skip(place.line()) || inventory.isLeftOut(name)) {
                return false;
            }
            inventory.listed(name, read(place).facts(), null, null, place.line());
            if (exclusion != null) {
                inventory.leaveOut(name, exclusion);
            }
            return exclusion == null;
        }

        /// The name of a virtual machine is only a label; the guest's own DNS name identifies it.
        private String identity() {
            if (!text(CHOSEN_NAME).isEmpty()) {
                return NameCell.of(text(CHOSEN_NAME));
            }
            String listed = NameCell.of(text(tool.names()));
            String dns = NameCell.of(text(tool == ToolExport.RVTOOLS ? "dnsname" : "dnshostname"));
            if (!NameCell.isValid(dns) || Headings.key(dns).startsWith("localhost")) {
                return listed;
            }
            boolean same = dns.regionMatches(true, 0, listed + ".", 0, listed.length() + 1);
            return same ? listed + dns.substring(listed.length()) : dns;
        }

        /// What the row is if it is not a machine in use.
        private @Nullable Message skipped() {
            return switch (tool) {
                case RVTOOLS -> is(true, "template") || is(true, "srmplaceholder") ? InputText.TEMPLATE.of() : null;
                case CONFIGURATION_MANAGER ->
                    name.contains("Unknown Computer") || name.startsWith("Provisioning Device")
                            ? InputText.BUILT_IN_DEVICE.of()
                            : null;
                case ACTIVE_DIRECTORY -> skippedAccount();
                case UPDATE_MANAGER, WSUS, INTUNE -> null;
            };
        }

        private @Nullable Message skippedAccount() {
            String purpose = Headings.key(text("description") + text("serviceprincipalname"));
            if (purpose.contains("clustervirtual") || purpose.contains("virtuellennetzwerknamen")) {
                return InputText.CLUSTER_ACCOUNT.of();
            }
            if (name.matches("(?i)AZUREADSSOACC|AzureADKerberos")) {
                return InputText.ENTRA_ACCOUNT.of();
            }
            if (isOtherAccount()) {
                return InputText.OTHER_ACCOUNT.of();
            }
            return is(false, "enabled") ? InputText.DISABLED_ACCOUNT.of() : null;
        }

        /// The account name of a computer ends with a dollar sign.
        private boolean isOtherAccount() {
            if (!text("objectclass").isEmpty()) {
                return !text("objectclass").matches("(?i).*computer.*");
            }
            return text("operatingsystem", "operatingsystemversion", "dnshostname", CHOSEN_NAME)
                            .isEmpty()
                    && (text("samaccountname").matches(".*[^$]")
                            || !text("givenname", "surname", "groupscope").isEmpty());
        }

        private void facts() {
            switch (tool) {
                case ACTIVE_DIRECTORY -> version(system, null);
                case CONFIGURATION_MANAGER -> configurationManager();
                case INTUNE -> intune();
                case RVTOOLS -> virtualMachine();
                case WSUS -> wsus();
                case UPDATE_MANAGER -> updateManager();
            }
        }

        /// "Microsoft Windows NT Server 10.0" and "… Advanced Server 10.0" prove a server, but no version or edition.
        private void configurationManager() {
            String key = Headings.key(system);
            if (key.contains("windowsnt")) {
                version(key.contains("server") ? "Windows Server" : "", key.contains("server") ? null : "Client");
            } else {
                version(system, null);
            }
        }

        /// Servers appear in Intune only if Defender for Endpoint or Configuration Manager manages them.
        private void intune() {
            String family = text("skufamily", "skufamilie");
            boolean mayBeServer = Headings.key(text("managedby", "verwaltetvon", "managementagent"))
                    .matches("mde|mssense|configmgr|configurationmanagerclient");
            if (Headings.key(family).contains("server") || Headings.key(system).contains("server")) {
                version("Windows Server " + family, null);
            } else if (family.isEmpty()) {
                version("", mayBeServer ? null : "Client");
            } else {
                version("", "Client");
                if (exclusion == null && systemName("Windows 11 " + family) instanceof SystemName.Supported named) {
                    facts.putAll(named.facts());
                }
            }
            String architecture = Headings.key(text("processorarchitecture"));
            if (exclusion == null && Fact.ARCHITECTURE.accepted().contains(architecture)) {
                SourceField.INTUNE_VERSION.put(facts, Fact.ARCHITECTURE, architecture);
            }
        }

        /// vSphere names a guest that is newer than itself after the newest version that it knows. The configured
        /// guest system is whatever was chosen when the virtual machine was created.
        private void virtualMachine() {
            String type = Headings.key(text("firmware"));
            String firmware = FactCells.withSecureBoot(
                    type.equals("efi") ? "uefi" : type.equals("bios") ? type : FactSheet.UNKNOWN,
                    ValueSpellings.flag(text("efisecureboot")));
            if (!firmware.equals(FactSheet.UNKNOWN)) {
                SourceField.RVTOOLS_FIRMWARE.put(facts, Fact.FIRMWARE, firmware);
            }
            String configured = text("osaccordingtotheconfigurationfile");
            if (isOpen(system, systemName(system))
                    && systemName(text(ADDED_SYSTEM)) instanceof SystemName.Supported added) {
                facts.putAll(added.facts());
            } else if (system.isEmpty()
                    || (systemName(system) instanceof SystemName.Vague
                            && systemName(configured) instanceof SystemName.Supported
                            && inventory.selection().keeps(TableSubject.SUGGESTED_PRODUCTS))) {
                suggested(configured);
            } else {
                named(!systemName(system).equals(new SystemName.Unsupported("Windows 10")));
            }
        }

        /// WSUS may describe a system that is newer than itself as an older one. The version column is that of the
        /// Windows Update agent: its build confirms an old system, and its revision is not the system's.
        private void wsus() {
            Matcher agent = BASE_BUILD.matcher(text("clientversion", "version"));
            int build = agent.matches() ? Integer.parseInt(agent.group(1)) : Integer.MAX_VALUE;
            Map<Fact, Object> described =
                    systemName(system) instanceof SystemName.Supported supported ? supported.facts() : Map.of();
            String product = String.valueOf(described.get(Fact.PRODUCT));
            if (WindowsBuild.fits(product, build)) {
                facts.putAll(described);
            } else if (Product.predatesHotpatching(product)) {
                suggested(system);
            } else {
                named(build < BUILD_OF_SERVER_2022 || system.matches(".*(200[38]|2012|Windows [78]).*"));
            }
        }

        /// Takes a name that proves the current product, or an unsupported one that is confirmed.
        private void named(boolean confirmedIfOld) {
            SystemName parsed = systemName(system);
            if (parsed instanceof SystemName.Unsupported old && confirmedIfOld) {
                exclusion = Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, old.version());
            } else if (parsed instanceof SystemName.Supported supported
                    && !Product.SERVER_2022.id().equals(supported.facts().get(Fact.PRODUCT))) {
                facts.putAll(supported.facts());
            } else if (parsed instanceof SystemName.Supported
                    && inventory.selection().keeps(TableSubject.PLAIN_2022)) {
                confirmed(Product.SERVER_2022.id());
            } else {
                suggested(system);
            }
        }

        private boolean namesOtherSystem(String label) {
            SystemName named = systemName(label);
            return named instanceof SystemName.Unsupported
                    || (named instanceof SystemName.Supported supported
                            && !Passing.PRODUCT.equals(supported.facts().get(Fact.PRODUCT)));
        }

        /// The user's answer covers all rows, so it gives way to what another file says about one machine.
        private void confirmed(Object product) {
            facts.put(
                    Fact.PRODUCT,
                    new Hint(product, tool == ToolExport.WSUS ? SourceField.WSUS_SYSTEM : SourceField.RVTOOLS_GUEST));
        }

        private void suggested(String suggestion) {
            SystemName accepted =
                    systemName(inventory.selection().keeps(TableSubject.SUGGESTED_PRODUCTS) ? suggestion : "");
            if (accepted instanceof SystemName.Supported supported) {
                confirmed(Objects.requireNonNull(supported.facts().get(Fact.PRODUCT)));
                return;
            }
            if (accepted instanceof SystemName.Vague && SystemName.isServer2016OrLater(suggestion)) {
                facts.put(Fact.PRODUCT, Hint.SERVER_2016_OR_LATER);
                return;
            }
            if (accepted instanceof SystemName.Unsupported old) {
                exclusion = Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, old.version());
                return;
            }
            if (namesOtherSystem(suggestion)) {
                facts.put(Fact.PRODUCT, FactSheet.UNKNOWN);
            }
            if (!suggestion.isEmpty()) {
                remarks.add(Diagnostic.of(DiagnosticCode.PRODUCT_ONLY_SUGGESTED, tool.title(), suggestion), name);
            }
        }

        private void updateManager() {
            String type = Headings.key(text("resourcetype", "ressourcentyp"));
            String status = Headings.key(text("vmstatus", "status"));
            boolean arc = type.contains("arc") || type.contains("hybridcompute");
            if (arc) {
                SourceField.MACHINE_LIST_STATUS.put(facts, Fact.SUBSCRIPTION, "active");
                if (status.matches("connected|verbunden")) {
                    SourceField.MACHINE_LIST_STATUS.put(facts, Fact.ARC, "connected");
                } else if (status.matches("disconnected|expired|getrennt|abgelaufen")) {
                    SourceField.MACHINE_LIST_STATUS.put(facts, Fact.ARC, "disconnected");
                }
            } else if (type.matches("azurevirtualmachine|virtuellerazurecomputer|microsoftcomputevirtualmachines")) {
                SourceField.MACHINE_LIST_STATUS.put(facts, Fact.PLATFORM, "azure");
            }
            HotpatchStatus.facts(text("hotpatchstatus"), arc)
                    .forEach((fact, value) -> SourceField.MACHINE_LIST_HOTPATCH.put(facts, fact, value));
            version(system, null);
        }

        private void version(String systemName, @Nullable String installationType) {
            Matcher version = BASE_BUILD.matcher(text(tool.versions()));
            String build = null;
            if (version.matches()) {
                boolean hasRevision =
                        version.group(2) != null && !version.group(2).equals(".0");
                boolean current = Integer.parseInt(version.group(1)) >= BUILD_OF_WINDOWS_10;
                build = version.group(1) + (hasRevision && current ? version.group(2) : "");
            } else if (text(tool.versions()).matches("[0-9]{5}")) {
                build = text(tool.versions());
            }
            build = build == null ? SystemCells.buildIn(system).orElse(null) : build;
            WindowsVersion windows = WindowsVersion.of(
                    build == null ? null : "10.0." + build,
                    null,
                    systemName.isEmpty() ? null : systemName,
                    null,
                    installationType);
            exclusion = windows.unsupported();
            facts.putAll(windows.facts());
        }

        private boolean is(boolean value, String key) {
            return Boolean.valueOf(value).equals(ValueSpellings.flag(text(key)));
        }

        private String text(String... keys) {
            return text(List.of(keys));
        }

        /// The first of the cells that has a value.
        private String text(List<String> keys) {
            return keys.stream()
                    .map(cells)
                    .filter(text -> !text.isEmpty() && !ValueSpellings.isUnknown(text))
                    .findFirst()
                    .orElse("");
        }
    }

    /// Whether vSphere's label leaves the version of Windows open.
    public static boolean isOpen(String label, SystemName parsed) {
        return switch (parsed) {
            case SystemName.Supported named ->
                Product.SERVER_2022.id().equals(named.facts().get(Fact.PRODUCT));
            case SystemName.Vague unused -> true;
            default -> label.isEmpty();
        };
    }
}

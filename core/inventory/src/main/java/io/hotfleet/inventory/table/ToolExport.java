package io.hotfleet.inventory.table;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The management tools whose machine lists are recognised, each with its headings as [Headings#key] returns them.
/// docs/export-fields.md says what each column proves.
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
public enum ToolExport {
    RVTOOLS(
            "RVTools",
            "osaccordingtothevmwaretools osaccordingtotheconfigurationfile",
            "vm",
            "osaccordingtothevmwaretools",
            "",
            "dnsname osaccordingtotheconfigurationfile template srmplaceholder firmware efisecureboot clusterrules"
                    + " clusterrulenames"),
    UPDATE_MANAGER(
            "Update Manager",
            "patchorchestration periodicassessment patchorchestrierung regelmaessigebewertung",
            "resourcename machinename computername name",
            "operatingsystem betriebssystem os",
            "",
            "resourcetype ressourcentyp vmstatus status hotpatchstatus"),
    WSUS(
            "WSUS",
            "fulldomainname laststatusreport letzterstatusbericht lastreportedstatustime",
            "fulldomainname computername computer name",
            "osdescription operatingsystem betriebssystem",
            "",
            "clientversion version"),
    INTUNE(
            "Intune",
            "skufamily lastcheckin letztercheckin letzteseinchecken lastsyncdatetime azureaddeviceid primaryuserupn",
            "devicename geraetename",
            "os operatingsystem betriebssystem",
            "osversion betriebssystemversion",
            "skufamily skufamilie managedby verwaltetvon managementagent processorarchitecture"),
    CONFIGURATION_MANAGER(
            "Configuration Manager",
            "deviceos deviceosbuild operatingsystemnameandversion operatingsystemnameand0 netbiosname0 clientactivity"
                    + " clientaktivitaet",
            "name netbiosname name0 netbiosname0 computername",
            "caption0 deviceos operatingsystem betriebssystem operatingsystemnameandversion operatingsystemnameand0",
            "deviceosbuild operatingsystembuild betriebssystembuild buildext build01 build",
            ""),
    ACTIVE_DIRECTORY(
            "Get-ADComputer",
            "distinguishedname samaccountname dnshostname",
            "name cn samaccountname dnshostname",
            "operatingsystem",
            "operatingsystemversion",
            "dnshostname enabled objectclass description serviceprincipalname givenname surname groupscope");

    private final String title;
    private final List<String> marks;
    private final List<String> names;
    private final List<String> systems;
    private final List<String> versions;
    private final List<String> others;

    /// Each argument but the title is a list of headings, in order of preference.
    ///
    /// @param marks headings that only this tool writes
    ToolExport(String title, String marks, String names, String systems, String versions, String others) {
        this.title = title;
        this.marks = split(marks);
        this.names = split(names);
        this.systems = split(systems);
        this.versions = split(versions);
        this.others = split(others);
    }

    /// @param keys the [Headings#key] of each heading
    public static Optional<ToolExport> of(Collection<String> keys) {
        return Stream.of(values())
                .filter(tool -> !Collections.disjoint(tool.marks, keys))
                .filter(tool -> !Collections.disjoint(tool.names(), keys))
                .findFirst();
    }

    public String title() {
        return title;
    }

    public List<String> names() {
        return names;
    }

    List<String> systems() {
        return systems;
    }

    List<String> versions() {
        return versions;
    }

    public boolean reads(String key) {
        return Stream.of(names, systems, versions, others).anyMatch(keys -> keys.contains(key));
    }

    private static List<String> split(String keys) {
        return keys.isEmpty() ? List.of() : List.of(keys.split(" ", -1));
    }
}

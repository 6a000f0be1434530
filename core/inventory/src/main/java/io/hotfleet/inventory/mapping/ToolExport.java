package io.hotfleet.inventory.mapping;

import java.util.List;
import java.util.stream.Stream;

/// The management tools whose machine lists are recognised, each with the names of its fields as [Headings#key]
/// returns them.
/// docs/export-fields.md says what each column proves.
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
public enum ToolExport {
    RVTOOLS(
            "RVTools",
            "vm",
            "osaccordingtothevmwaretools",
            "",
            "dnsname osaccordingtotheconfigurationfile template srmplaceholder firmware efisecureboot clusterrules"
                    + " clusterrulenames"),
    UPDATE_MANAGER(
            "Update Manager",
            "resourcename machinename computername name",
            "operatingsystem betriebssystem os",
            "",
            "resourcetype ressourcentyp vmstatus status hotpatchstatus"),
    WSUS(
            "WSUS",
            "fulldomainname computername computer name",
            "osdescription operatingsystem betriebssystem",
            "",
            "clientversion version"),
    INTUNE(
            "Intune",
            "devicename geraetename",
            "os operatingsystem betriebssystem",
            "osversion betriebssystemversion",
            "skufamily skufamilie managedby verwaltetvon managementagent processorarchitecture"),
    CONFIGURATION_MANAGER(
            "Configuration Manager",
            "name netbiosname name0 netbiosname0 computername",
            "caption0 deviceos operatingsystem betriebssystem operatingsystemnameandversion operatingsystemnameand0",
            "deviceosbuild operatingsystembuild betriebssystembuild buildext build01 build",
            ""),
    ACTIVE_DIRECTORY(
            "Get-ADComputer",
            "name cn samaccountname dnshostname",
            "operatingsystem",
            "operatingsystemversion",
            "dnshostname enabled objectclass description serviceprincipalname givenname surname groupscope");

    private final String title;
    private final List<String> names;
    public final List<String> systems;
    public final List<String> versions;
    private final List<String> others;

    /// Each argument but the title is a list of fields, in order of preference.
    ToolExport(String title, String names, String systems, String versions, String others) {
        this.title = title;
        this.names = split(names);
        this.systems = split(systems);
        this.versions = split(versions);
        this.others = split(others);
    }

    public String title() {
        return title;
    }

    public List<String> names() {
        return names;
    }

    public List<String> systems() {
        return systems;
    }

    public List<String> versions() {
        return versions;
    }

    public boolean reads(String key) {
        return Stream.of(names, systems, versions, others).anyMatch(keys -> keys.contains(key));
    }

    private static List<String> split(String keys) {
        return keys.isEmpty() ? List.of() : List.of(keys.split(" ", -1));
    }
}

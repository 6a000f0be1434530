package io.hotfleet.inventory.imported;

import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Tools that report the same facts as a PowerShell command under other names. Their rows are translated, so that one
/// reader serves all of them. docs/export-fields.md says what the fields prove.
@NullMarked
@SuppressWarnings("ImmutableEnumChecker") // the collections are unmodifiable
public enum Dialect {
    /// A German console writes umlauts in a code page that redirection often garbles.
    SYSTEMINFO("systeminfo", "osconfiguration betriebssystemkonfiguration hotfixs", """
            CsName hostname
            CsDomain domain|dom.{0,3}ne
            CsDomainRole osconfiguration|betriebssystemkonfiguration
            CsManufacturer systemmanufacturer|systemhersteller
            OsName osname|betriebssystemname
            OsVersion osversion|betriebssystemversion
            OsArchitecture systemtype?
            OsHotFixes hotfixe?s
            VirtualizationBasedSecurityStatus virtuali[sz]ationbasedsecurity|virtualisierungsbasiertesicherheit
            """),
    ANSIBLE(
            "Ansible",
            "ansiblefacts ansiblehostname ansibledistribution inventoryhostname distributionmajorversion",
            """
            CsDNSHostName (ansible)?hostname
            ComputerName inventoryhostname
            HostName ansiblefqdn
            CsDomain (ansible)?domain
            CsDomainRole (ansible)?windowsdomainrole
            CsManufacturer (ansible)?systemvendor
            OsName (ansible)?distribution|ansibleosname
            OsType (ansible)?system
            OsVersion (ansible)?distributionversion
            OsArchitecture (ansible)?architecture2
            WindowsInstallationType (ansible)?osinstallationtype
            """),
    AZCMAGENT("azcmagent", "agentlastheartbeat agentlogfile", """
            resourceName resourcename
            subscriptionId subscriptionid
            status (agent)?status
            """);

    public final String title;
    private final Set<String> marks;
    private final Map<String, Pattern> fields;

    /// @param marks the [Headings#key] of fields that only this tool writes
    /// @param fields on each line, PowerShell's name of a field and a pattern for the key of the tool's
    Dialect(String title, String marks, String fields) {
        this.title = title;
        this.marks = Set.of(marks.split(" ", -1));
        this.fields = fields.lines()
                .map(line -> line.strip().split(" ", -1))
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> Pattern.compile(pair[1])));
    }

    public static Optional<Dialect> of(Collection<String> headings) {
        List<String> keys = headings.stream().map(Headings::key).toList();
        return Stream.of(values())
                .filter(dialect -> !Collections.disjoint(dialect.marks, keys))
                .findFirst();
    }

    public String title() {
        return title;
    }

    public boolean reads(String heading) {
        String key = Headings.key(heading);
        return fields.values().stream().anyMatch(pattern -> pattern.matcher(key).matches());
    }

    /// The translated fields, and those that a script has added to name the machine.
    public Row translate(Row row) {
        Map<String, Value> translated = new HashMap<>();
        translated.put(this == AZCMAGENT ? "resourceName" : "CsDomainRole", new Value.Scalar(row.place(), null));
        for (Row part : Stream.concat(Stream.of(row), row.rows("ansible_facts").stream())
                .toList()) {
            for (String heading : part.keys()) {
                String key = Headings.key(heading);
                Value value = part.value(heading);
                fields.forEach((field, pattern) -> {
                    if (value != null && pattern.matcher(key).matches()) {
                        translated.put(field, value);
                    }
                });
            }
        }
        Row result = new Row(new Value.Mapping(row.place(), translated));
        if (this == ANSIBLE && result.machine("CsDNSHostName") == null && row.machine() == null) {
            throw row.place().invalid("has no ansible_hostname; gather the facts without a filter");
        }
        String added = row.cell(row.has("ComputerName") ? "ComputerName" : "PSComputerName");
        return added.isEmpty() || result.has("CsName") ? result : result.named(added);
    }
}

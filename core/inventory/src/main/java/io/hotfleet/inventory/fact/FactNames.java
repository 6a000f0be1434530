package io.hotfleet.inventory.fact;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Headings;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The English and German headings and keys under which people write a fact. docs/tables.md lists them.
@NullMarked
public final class FactNames {
    /// By [Headings#key], in order of preference: a fact's own name comes before its synonyms.
    public static final Map<String, Fact> BY_KEY = all();

    private FactNames() {}

    /// The key of the fact that a fleet file means by this word; null if it is none.
    public static @Nullable String field(String written) {
        Fact fact = BY_KEY.get(Headings.key(written));
        return fact == null ? null : fact.json();
    }

    private static Map<String, Fact> all() {
        Map<String, Fact> all = new LinkedHashMap<>();
        Fact.OF_COLUMNS.forEach(fact -> all.put(Headings.key(fact.json()), fact));
        add(all, Fact.PRODUCT, "operatingsystem betriebssystem os osname betriebssystemname produkt guestos");
        add(all, Fact.PRODUCT, "gastbetriebssystem osplatform betriebssystemplattform osdistribution oscaption");
        add(all, Fact.EDITION, "osedition windowsedition betriebssystemedition");
        add(all, Fact.PLATFORM, "plattform");
        add(all, Fact.BUILD, "buildnumber buildnummer buildnr osbuildnumber betriebssystembuild operatingsystembuild");
        add(all, Fact.BUILD, "windowsbuild osversion operatingsystemversion betriebssystemversion windowsversion");
        add(all, Fact.BUILD, "buildext buildnumber0 fullbuild");
        add(all, Fact.KB, "kbnumber kbnummer installedkb latestkb lastkb letzteskb installierteskb");
        add(all, Fact.CORES, "physicalcores cpucores corecount numberofcores kerne cpukerne physischekerne");
        add(all, Fact.CORES, "anzahlkerne prozessorkerne");
        add(all, Fact.ARCHITECTURE, "architektur osarchitecture processorarchitecture prozessorarchitektur");
        add(all, Fact.INSTALL_OPTION, "installationoption installationsoption installationtype installationstyp");
        add(all, Fact.FIRMWARE, "firmwaretype firmwaretyp biosmode biosmodus bootmode startmodus");
        add(all, Fact.VBS, "vbsstatus virtualizationbasedsecurity virtualisierungsbasiertesicherheit");
        add(all, Fact.HOT_PATCH_TABLE, "hotpatchtabelle");
        add(all, Fact.ARC, "azurearc arcstatus azurearcstatus arcagent");
        add(all, Fact.SUBSCRIPTION, "abonnement azuresubscription azureabonnement");
        add(all, Fact.LICENCE, "hotpatchlicence hotpatchlicense hotpatchlizenz license lizenz");
        add(all, Fact.OPT_IN, "hotpatchoptin hotpatchingenabled hotpatchingaktiviert");
        add(all, Fact.PATCH_MODE, "patchmodus");
        add(all, Fact.UPDATE_SOURCE, "updatequelle patchsource patchquelle");
        add(all, Fact.POLICY, "richtlinie");
        add(all, Fact.ROLES, "serverroles serverrollen rollen role rolle serverrole serverrolle");
        return Collections.unmodifiableMap(all);
    }

    private static void add(Map<String, Fact> all, Fact fact, String keys) {
        for (String key : keys.split(" ", -1)) {
            all.put(key, fact);
        }
    }
}

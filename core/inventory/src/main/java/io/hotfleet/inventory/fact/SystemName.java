package io.hotfleet.inventory.fact;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import java.text.Normalizer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the name of an operating system says, as people write it: `Windows Server 2025 Standard`, `WS2022`, `Win 11`.
@NullMarked
public sealed interface SystemName {
    /// @param facts the product, and the edition and the install option if the name has them
    record Supported(Map<Fact, Object> facts) implements SystemName {}

    /// @param version such as `Windows Server 2012 R2`
    record Unsupported(String version) implements SystemName {}

    record AzureLocal() implements SystemName {}

    record NotWindows() implements SystemName {}

    /// Windows, but of no particular version, as in "Windows Server 2016 or later".
    record Vague() implements SystemName {}

    record Unrecognised() implements SystemName {}

    static SystemName of(String text) {
        return Parser.parse(Normalizer.normalize(certainPart(text).replace("™", ""), Normalizer.Form.NFKC));
    }

    /// VMware's name for every version from Server 2016 on, if vSphere knows no newer one.
    static boolean isServer2016OrLater(String text) {
        return text.contains("2016")
                && of(text) instanceof Vague
                && Headings.key(text).contains("server2016")
                && certainPart(text).equals(text);
    }

    /// Such as "Windows 11 Pro", which is read as a supported version although it may be an older one.
    static boolean isClientWithoutVersion(String text) {
        return of(text) instanceof Supported supported
                && Product.WINDOWS_11.id().equals(supported.facts().get(Fact.PRODUCT))
                && !Parser.CLIENT_VERSION.matcher(Headings.key(text)).find()
                && !text.matches("(?s).*(26[0-9]{3}|2024).*");
    }

    /// vSphere also gives its label for Server 2022 to guests that are newer than itself.
    static boolean isOpenLabel(String text) {
        return text.equalsIgnoreCase("Microsoft Windows Server 2022 (64-bit)")
                || text.equalsIgnoreCase("Microsoft Windows Server 2022 (64 bit)")
                || isServer2016OrLater(text);
    }

    /// Format-Table cuts long values, and "Datacenter ..." may continue with "Azure Edition", and
    /// "Enterprise ..." with "LTSC". A scanner that cannot decide writes "Windows Server 2019/2022".
    static String certainPart(String text) {
        if (Parser.ALTERNATIVES.matcher(text).find()) {
            return "Windows";
        }
        return PlainText.isCut(text) ? text.replaceFirst("(?i) (datacent|enterpr).*", "") : text;
    }

    /// The edition in the name of a client, or in its `EditionID`, where an S stands for LTSC.
    static Optional<String> clientEdition(String text) {
        String key = Headings.key(text).replace("entreprise", "enterprise");
        if (key.contains("ltsc") || key.matches(".*enterprises[nk]?(eval)?")) {
            return Optional.of(key.contains("iot") ? "iot-enterprise-ltsc" : "enterprise-ltsc");
        }
        // Pro Education and Business are serviced as Pro.
        return Stream.of("enterprise", "pro", "education", "home")
                .filter(key.replace("business", "pro")::contains)
                .findFirst();
    }

    /// Whether the edition is an LTSC edition of the family. Many tools report only the family.
    static boolean isLtscOf(@Nullable Object edition, @Nullable Object family) {
        return "enterprise".equals(family) && String.valueOf(edition).endsWith("enterprise-ltsc");
    }

    final class Parser {
        private static final int NAME_CHARS_MAX = 200;
        private static final Pattern ALTERNATIVES = Pattern.compile("(?i)^(microsoft )?win.{0,80}(20[12][0-9]|1[01]|r2)"
                + " ?(/|or|oder) ?(windows )?(server )?(2016|2019|2022|2025|11)\\b");

        /// These match a [Headings#key].
        private static final Pattern SERVER = Pattern.compile("(?:microsoft|ms)?(?:windows|win|w)?"
                + "(?:hyperv|storage|web|smallbusiness|multipoint)?(?:server|srv|s)?"
                + "(?:standard|datacenter)?(?:20|2k)(0?[038]|12|16|19|22|25)(r2)?(.*)");
        private static final Pattern CLIENT = Pattern.compile("(?:microsoft|ms)?(?:windows|win|w)(xp|7|8|10|11)(.*)");
        private static final Pattern CLIENT_VERSION = Pattern.compile("2[1-9]h[12]");
        private static final Pattern OPEN_ENDED = Pattern.compile("orlater|andlater|oderhoeher|oderspaeter|oderneuer");
        /// vSphere translates "or later", but its labels never name an edition.
        private static final Pattern OPEN_ENDED_LABEL = Pattern.compile(
                "(?iu)Microsoft Windows Server 2016 ?(?!.*(st[aá]nd|std|data|essent|core|edition))\\p{L}[\\p{L} ]{1,30}\\(64.*");

        private static final Pattern OTHER_SYSTEM = Pattern.compile("linux|ubuntu|debian|centos|redhat|rhel|suse|sles"
                + "|photon|coreos|bsd|solaris|macos|macmdm|android|chromeos|esxi|ontap"
                + "|fedora|rocky|darwin|netapp|onefs|synology|truenas|samba|^(ios|ipados|aix|unix|kali|alpine)"
                + "|^cisco(ios|nxos|asa|ftd|aireos)|^(paloalto(networks)?)?panos|^(nxos|gaia|vyos)|forti(os|gate)|junos"
                + "|^(f5)?(tmos|bigip)|arubaos|sonicos|routeros|netscaler|pfsense|opnsense|openwrt"
                + "|proxmox|^(pve|pbs)[0-9]|xenserver|xcpng");

        private Parser() {}

        private static SystemName parse(String text) {
            if (text.length() > NAME_CHARS_MAX) {
                return new Unrecognised();
            }
            String key = Headings.key(text.replaceAll("(?i)\\((r|tm)\\)", ""));
            boolean windows = key.matches("(microsoft|ms)?windows.*");
            if (windows
                    && (OPEN_ENDED.matcher(key).find()
                            || OPEN_ENDED_LABEL.matcher(text).matches())) {
                return new Vague();
            }
            if (key.matches("(microsoft)?(azurestackhci|azurelocal).*")) {
                return new AzureLocal();
            }
            if (key.matches("(microsoft)?windowsserver(version)?23h2.*")) {
                return new Unsupported("Windows Server, version 23H2");
            }
            Matcher server = SERVER.matcher(key);
            if (server.matches()) {
                return server(server.group(1), server.group(2) != null, key);
            }
            // Defender for Endpoint calls every multi-session host Windows10WVD, also on Windows 11.
            if (key.equals("windows10wvd")) {
                return new Vague();
            }
            Matcher client = CLIENT.matcher(key);
            if (client.matches()) {
                return client(client.group(1), client.group(2));
            }
            if (windows) {
                return new Vague();
            }
            return OTHER_SYSTEM.matcher(key).find() ? new NotWindows() : new Unrecognised();
        }

        private static SystemName server(String year, boolean r2, String key) {
            Optional<Product> named = Product.of("windows-server-20" + year);
            if (named.isEmpty()) {
                return new Unsupported("Windows Server " + (2000 + Integer.parseInt(year)) + (r2 ? " R2" : ""));
            }
            boolean azure2022 = named.get() == Product.SERVER_2022 && key.contains("azureedition");
            Map<Fact, Object> facts = new EnumMap<>(Fact.class);
            facts.put(Fact.PRODUCT, (azure2022 ? Product.SERVER_2022_AZURE_EDITION : named.get()).id());
            putIfNamed(facts, key, Fact.EDITION, "azureedition", "datacenter-azure-edition");
            putIfNamed(facts, key, Fact.EDITION, "datacent", "datacenter");
            putIfNamed(facts, key, Fact.EDITION, year + "dc", "datacenter");
            putIfNamed(facts, key, Fact.EDITION, "standard", "standard");
            putIfNamed(facts, key, Fact.EDITION, "std", "standard");
            putIfNamed(facts, key, Fact.EDITION, "essentials", "essentials");
            putIfNamed(facts, key, Fact.INSTALL_OPTION, "core", "core");
            putIfNamed(facts, key, Fact.INSTALL_OPTION, "desktop", "desktop");
            return new Supported(facts);
        }

        private static SystemName client(String generation, String rest) {
            if (!generation.equals("11")) {
                return new Unsupported("Windows " + generation.toUpperCase(Locale.ROOT));
            }
            Matcher version = CLIENT_VERSION.matcher(rest);
            if (version.find() && !version.group().matches("2[4-6]h2")) {
                return new Unsupported("Windows 11 " + version.group().toUpperCase(Locale.ROOT));
            }
            Map<Fact, Object> facts = new EnumMap<>(Fact.class);
            facts.put(Fact.PRODUCT, Product.WINDOWS_11.id());
            clientEdition(rest).ifPresent(edition -> facts.put(Fact.EDITION, edition));
            return new Supported(facts);
        }

        private static void putIfNamed(Map<Fact, Object> facts, String key, Fact fact, String word, String value) {
            if (key.contains(word)) {
                facts.putIfAbsent(fact, value);
            }
        }
    }
}

package io.hotfleet.system.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Provides;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The same needs held against what Quarkus wrote for a GraalVM's compiler. It runs where that was just made.
@Tag("native-sources")
class NativeSourcesTest {
    private static final String LOCALES = "quarkus.locales";
    private static final boolean MADE = "1".equals(System.getenv("HOTFLEET_NATIVE_SOURCES"));

    static List<Service> services() {
        return Service.all();
    }

    static Stream<Service> multilingualServices() {
        return services().stream().filter(service -> service.properties().containsKey(LOCALES));
    }

    @ParameterizedTest
    @MethodSource("services")
    void theCompilerIsToldOfEveryTypeAndResource(Service service) {
        assumeTrue(MADE, "HOTFLEET_NATIVE_SOURCES=1 says that the native sources were just made");
        Needs needs = Needs.of(service);

        NativeConfig config = NativeConfig.of(service);

        print(service.name() + ": types", needs.types(), config::hasType);
        print(service.name() + ": resources", needs.resources(), config::hasResource);
        List<String> missing = new ArrayList<>(needs.missingTypes(config::hasType));
        missing.addAll(needs.missingResources(config::hasResource));
        assertThat(missing).as("not registered for %s", service.name()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void overriddenLibrariesFitQuarkus(Service service) throws IOException {
        assumeTrue(MADE, "HOTFLEET_NATIVE_SOURCES=1 says that the native sources were just made");
        // Quarkus moves the classes that it has rewritten from lib/ to the jar of the service.
        LibraryLinks links = new LibraryLinks(Program.under(service.nativeSources(), ".jar"));

        assertThat(links.missingClasses())
                .as("links that native-optional-links.txt does not list")
                .isEmpty();
        assertThat(links.missingMembers()).isEmpty();
        assertThat(links.brokenSubstitutions()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void theExecutableRunsOnEveryProcessorOfItsArchitecture(Service service) {
        assumeTrue(MADE, "HOTFLEET_NATIVE_SOURCES=1 says that the native sources were just made");

        assertThat(service.nativeSources().resolve("native-image.args"))
                .content()
                .contains("-march=compatibility");
    }

    /// Without the providers of the JDK that compiles it, an executable silently formats every date in English.
    @ParameterizedTest
    @MethodSource("multilingualServices")
    void theExecutableFindsTheDataOfItsLocales(Service service) throws IOException {
        assumeTrue(MADE, "HOTFLEET_NATIVE_SOURCES=1 says that the native sources were just made");
        NativeConfig config = NativeConfig.of(service);
        List<Provides> bundles =
                ModuleFinder.ofSystem().find("jdk.localedata").orElseThrow().descriptor().provides().stream()
                        .filter(provides -> provides.service().endsWith("ResourceBundleProvider"))
                        .toList();
        List<URL> jars = new ArrayList<>();
        for (Path jar : Program.under(service.nativeSources(), ".jar")) {
            jars.add(jar.toUri().toURL());
        }

        try (URLClassLoader classPath = new URLClassLoader(jars.toArray(URL[]::new), null)) {
            assertThat(bundles).isNotEmpty().allSatisfy(provides -> {
                String file = "META-INF/services/" + provides.service();
                assertThat(config.hasResource(file))
                        .as("%s is registered", file)
                        .isTrue();
                assertThat(provides.providers()).allMatch(config::canConstruct);
                assertThat(classPath.getResourceAsStream(file)).hasContent(String.join("\n", provides.providers()));
            });
        }
        String included = Files.readString(service.nativeSources().resolve("native-image.args"))
                .replaceFirst("(?s).*-H:IncludeLocales=(\\S+).*", "$1");
        assertThat(included.split(","))
                .contains(service.properties().getProperty(LOCALES).split(","));
    }

    /// JNDI loads these classes by their names, which the check of the sources does not follow.
    @Test
    void theLdapClientIsRegistered() {
        assumeTrue(MADE, "HOTFLEET_NATIVE_SOURCES=1 says that the native sources were just made");
        NativeConfig config = NativeConfig.of(new Service(Service.ROOT.resolve("licensing-service")));

        assertThat(List.of("com.sun.jndi.ldap.LdapCtxFactory", "io.hotfleet.licensing.directory.DirectorySockets"))
                .allMatch(config::hasType);
    }

    private static void print(String title, SequencedMap<String, String> needed, Predicate<String> registered) {
        long there = needed.keySet().stream().filter(registered).count();
        System.out.printf(
                "%n%s: %d needed, %d registered, %d missing%n", title, needed.size(), there, needed.size() - there);
        needed.forEach((what, by) -> System.out.printf(
                "  %-12s %s, needed by %s%n", registered.test(what) ? "registered" : "MISSING", what, by));
    }
}

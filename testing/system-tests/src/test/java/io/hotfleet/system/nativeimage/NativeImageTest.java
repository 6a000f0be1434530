package io.hotfleet.system.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.access.Operation;
import io.hotfleet.access.Operations;
import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a native executable must be told and may not do, held against what the sources say, without a GraalVM.
@BesideSharedStack
@Order(0) // before the stack of its lane starts, which would be idle meanwhile
@Tag("essential")
class NativeImageTest {
    private static final Pattern AT_RUN_TIME = Pattern.compile("--initialize-at-run-time=([\\w.$,\\\\]+)");
    private static final Pattern MEMORY_REQUEST = Pattern.compile("requests: .*memory: (\\d+)Mi");

    /// What a native patch-service had resident with two small fleets.
    private static final int MEASURED_MIB = 282;

    static List<Service> services() {
        return Service.all();
    }

    @Test
    void everyApplicationIsCheckedWithItsCoreModules() {
        assertThat(services())
                .map(Service::name)
                .contains("licensing-service", "patch-service", "node-simulator", "console", "cluster-node");
        assertThat(services()).allSatisfy(service -> assertThat(service.sourceFolders())
                .contains(Service.ROOT.resolve("core/domain/src/main/java")));
    }

    @ParameterizedTest
    @MethodSource("services")
    void everyTypeThatIsReadOrWrittenIsRegistered(Service service) {
        Needs needs = Needs.of(service);

        List<String> missing = needs.missingTypes(needs.registeredTypes()::contains);

        assertThat(missing)
                .as("types of %s without @RegisterForReflection(registerFullHierarchy = true)", service.name())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void everyResourceThatIsOpenedByNameIsRegistered(Service service) {
        Needs needs = Needs.of(service);

        List<String> missing =
                needs.missingResources(resource -> Registrations.isRegistered(needs.registeredGlobs(), resource));

        assertThat(missing)
                .as("resources of %s without @RegisterResources", service.name())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void everyCallSaysWhatItReadsOrWrites(Service service) {
        Set<String> open = Needs.of(service).open();

        assertThat(open)
                .as("calls of %s whose types or resources are not told", service.name())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void hibernateSerialisesNoAttribute(Service service) {
        Set<String> attributes = Needs.of(service).attributes();

        assertThat(attributes)
                .as("attributes of %s that Hibernate would serialise, without @Mutability", service.name())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void everyLocaleAndCharacterSetIsIncluded(Service service) {
        assertThat(Needs.of(service).localisation())
                .as("missing from the application.properties of %s", service.name())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void noTemplateCallsAMethodThatAnEnumInherits(Service service) {
        assertThat(Needs.of(service).enumMethods())
                .as("expressions of %s that need a method of the enum's own", service.name())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void noUntriedLibraryRefersToAMissingClass(Service service) throws IOException {
        assertThat(new LibraryLinks(service.allJars()).untriedLibraries())
                .as("libraries of %s that native-optional-libraries.txt does not list", service.name())
                .isEmpty();
    }

    /// Micrometer ignores further paths, also on a JVM, and the alert rules would miss their errors.
    @ParameterizedTest
    @MethodSource("services")
    void everyRouteGetsRequestMetrics(Service service) {
        String limit = service.properties().getProperty("quarkus.micrometer.binder.http-server.max-uri-tags", "100");

        assertThat(Operations.of(service.name()).rows().stream()
                        .map(Operation::path)
                        .distinct())
                .as("routes of %s, beside tags such as NOT_FOUND", service.name())
                .hasSizeLessThan(Integer.parseInt(limit) - 10);
    }

    /// `ChartTest` requires the same of the chart.
    @Test
    void podsRequestTheMemoryThatWasMeasured() {
        String component = text(Service.ROOT.resolve("k8s/components/native/kustomization.yaml"));

        assertThat(MEMORY_REQUEST.matcher(component).results().map(request -> Integer.parseInt(request.group(1))))
                .isNotEmpty()
                .allMatch(mib -> mib >= MEASURED_MIB);
    }

    @Test
    void nothingIsWatchedThatOnlyAJvmTells() {
        List<Path> watching = Program.under(Service.ROOT.resolve("k8s"), "").stream()
                .filter(file -> text(file).contains("jvm_"))
                .toList();

        assertThat(watching).isEmpty();
    }

    @Test
    void staticInitialisersAreTheSameOnEveryMachine() {
        Set<Path> folders = services().stream()
                .flatMap(service -> service.classFolders().stream())
                .collect(Collectors.toSet());

        assertThat(StaticInitialisers.breaches(folders)).isEmpty();
    }

    @Test
    void everyClassThatIsInitialisedAtRunTimeHasAReason() {
        String decisions = text(Service.ROOT.resolve("docs/decisions.md"));

        List<String> withoutReason = Stream.concat(
                        Stream.of(Service.ROOT.resolve("pom.xml")),
                        services().stream().flatMap(Service::settings))
                .flatMap(file -> AT_RUN_TIME.matcher(text(file)).results())
                .flatMap(entry -> Stream.of(entry.group(1).split("[,\\\\]+")))
                .filter(name -> !decisions.contains(name))
                .toList();

        assertThat(withoutReason)
                .as("classes initialised at run time that docs/decisions.md does not name")
                .isEmpty();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

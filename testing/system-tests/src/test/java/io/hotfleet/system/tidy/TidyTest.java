package io.hotfleet.system.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.tidy.Sources.Unit;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What CONTRIBUTING.md asks for and the compiler cannot check.
@Tag("unit")
class TidyTest {
    private static final Pattern NAMED_CLASS = Pattern.compile("`([A-Z][a-z]+[A-Za-z0-9]*)`");
    private static final Pattern CUT_COMMENT = Pattern.compile("(?m)^ *///.*\\n *//[^/].*$");
    private static final List<Unit> JAVA = Sources.java();

    @Test
    void noTwoClassesOfAModuleShareAName() {
        assertThat(JAVA.stream()
                        .filter(unit -> unit.isMain() && !unit.typeName().equals("package-info"))
                        .collect(Collectors.groupingBy(
                                unit -> unit.module() + " " + unit.typeName(),
                                Collectors.mapping(Unit::name, Collectors.toList())))
                        .values()
                        .stream()
                        .filter(files -> files.size() > 1))
                .isEmpty();
    }

    /// The second half of a doc comment that a formatter cut in two would be lost from the documentation.
    @Test
    void docCommentsAreWhole() {
        assertThat(JAVA.stream().flatMap(unit -> CUT_COMMENT
                        .matcher(unit.text())
                        .results()
                        .map(found -> unit.name() + ": " + found.group().strip())))
                .isEmpty();
    }

    @Test
    void everyFeatureSaysWhatItIs() {
        Set<Path> told = JAVA.stream()
                .filter(unit -> unit.name().endsWith("package-info.java"))
                .map(unit -> unit.file().getParent())
                .collect(Collectors.toSet());

        Set<Path> untold = JAVA.stream()
                .filter(Unit::isMain)
                .map(unit -> unit.file().getParent())
                .filter(folder -> !told.contains(folder))
                .collect(Collectors.toSet());

        assertThat(untold).isEmpty();
    }

    @Test
    void onlyTheClockProducerReadsTheClock() {
        Predicate<Unit> elsewhere =
                unit -> unit.isMain() && !isTool(unit) && !unit.name().endsWith("ClockProducer.java");

        assertThat(lines(
                        elsewhere,
                        "(Instant|LocalDate|LocalDateTime|ZonedDateTime|OffsetDateTime|YearMonth)\\.now\\(\\)"
                                + "|System\\.currentTimeMillis|Clock\\.system"))
                .isEmpty();
    }

    @Test
    void simulatedChanceComesFromTheSeedAlone() {
        Predicate<Unit> simulator = unit -> unit.isMain()
                && (unit.name().startsWith("node-simulator/") || unit.name().startsWith("core/"))
                && !unit.name().startsWith("core/hotpatch-package/");

        assertThat(lines(simulator, "Math\\.random|new (Splittable|Secure)?Random\\(|ThreadLocalRandom"))
                .isEmpty();
    }

    @Test
    void theKernelKnowsNoFramework() {
        Predicate<Unit> kernel = unit -> unit.isMain() && unit.packageName().equals("io.hotfleet.node.kernel");

        assertThat(JAVA.stream().filter(kernel)).isNotEmpty();
        assertThat(lines(kernel, "^import (?!java\\.|static java\\.)|^import java\\.util\\.(stream|concurrent)"))
                .isEmpty();
    }

    @Test
    void codeSaysItsTypesAndImports() {
        assertThat(lines(unit -> true, "^import .*\\*;")).isEmpty();
        assertThat(lines(unit -> true, "\\b(TODO|FIXME|XXX)\\b(?! #\\d)")).allMatch(line -> line.contains("TidyTest"));
    }

    @Test
    void servicesLogAndDoNotPrint() {
        Predicate<Unit> services = unit -> unit.isMain() && !isTool(unit);

        assertThat(lines(services, "System\\.(out|err)\\.|printStackTrace\\(")).isEmpty();
    }

    @Test
    void testsDoNotSleep() {
        Predicate<Unit> tests = unit -> !unit.isMain() && !unit.name().endsWith("TidyTest.java");

        assertThat(lines(tests, "Thread\\.sleep|TimeUnit\\.\\w+\\.sleep|LockSupport\\.parkNanos|\\bparkNanos\\("))
                .isEmpty();
    }

    @Test
    void endpointsArePublic() {
        Predicate<Unit> resources = unit -> unit.isMain()
                && unit.text().contains("@Path(")
                && !unit.text().contains("@RegisterRestClient")
                && !unit.text().contains("\ninterface ");

        assertThat(JAVA.stream().filter(resources).flatMap(unit -> ENDPOINT.matcher(unit.text())
                        .results()
                        .filter(found -> !found.group(2).startsWith("public "))
                        .map(found -> unit.name() + ": " + found.group(2).strip())))
                .isEmpty();
    }

    /// An HTTP method's annotation, further annotations (with nested parentheses), then the method's first words.
    private static final Pattern ENDPOINT = Pattern.compile(
            "(?m)^ {4}@(GET|PUT|POST|PATCH|DELETE)\\n(?: {4}@.*\\n(?: {5,}.*\\n| {4}\\}?\\).*\\n)*)* {4}(\\w.*)$");

    /// The profile cli-only unbinds test jars by this id. One that stayed bound would fail the first build of a clone.
    @Test
    void everyTestJarIsBuiltByAnExecutionNamedFixtures() {
        Pattern execution = Pattern.compile("(\\S+)\\s*<goals>\\s*<goal>test-jar<");

        assertThat(Sources.files("pom.xml").stream()
                        .flatMap(pom -> matches(pom, execution))
                        .map(found -> found.group(1)))
                .containsOnly("<id>fixtures</id>");
    }

    @Test
    void classesNamedInTheArchitectureAndInPackageCommentsExist() {
        Set<String> types = JAVA.stream()
                .map(unit -> unit.file().getFileName().toString().replace(".java", ""))
                .collect(Collectors.toSet());

        List<String> gone = Stream.concat(
                        Stream.of(Sources.ROOT.resolve("ARCHITECTURE.md")),
                        JAVA.stream().map(Unit::file).filter(file -> file.endsWith("package-info.java")))
                .flatMap(file -> matches(file, NAMED_CLASS))
                .map(found -> found.group(1))
                .filter(name -> !types.contains(name))
                .toList();

        assertThat(gone).isEmpty();
    }

    private static boolean isTool(Unit unit) {
        return Stream.of("cli/", "libs/local-stack/", "packaging/", "testing/scenarios/", "testing/benchmarks/")
                .anyMatch(unit.name()::startsWith);
    }

    private static Stream<MatchResult> matches(Path file, Pattern pattern) {
        return pattern.matcher(Sources.text(file)).results().toList().stream();
    }

    private static List<String> lines(Predicate<Unit> which, String pattern) {
        Predicate<String> found = Pattern.compile(pattern).asPredicate();
        return JAVA.stream()
                .filter(which)
                .flatMap(unit -> unit.text().lines().filter(found).map(line -> unit.name() + ": " + line.strip()))
                .toList();
    }
}

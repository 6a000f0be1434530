package io.hotfleet.system.nativeimage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The libraries that the parent pom overrides are newer than those that Quarkus was compiled against. A JVM notices a
/// missing member only when it is used, but GraalVM refuses to compile, also if a substitution has lost its target.
final class LibraryLinks {
    private static final Pattern JARS =
            Pattern.compile("netty|vertx|postgresql|reactive|mailer|jackson|bouncycastle|ongres|quarkus-security");
    private static final Pattern OVERRIDDEN =
            Pattern.compile("(io/netty|io/vertx|org/postgresql|com/fasterxml/jackson|org/bouncycastle|com/ongres)/.*");
    private static final String SSL_CONTEXT = "io/netty/handler/ssl/SslContext";
    private static final Path OPTIONAL = Path.of("src/test/resources/native-optional-links.txt");
    private static final Path COMPILED = Path.of("src/test/resources/native-optional-libraries.txt");
    private static final Set<String> JDK_PACKAGES = ModuleFinder.ofSystem().findAll().stream()
            .flatMap(module -> module.descriptor().packages().stream())
            .collect(Collectors.toSet());

    private final Map<String, ClassModel> classes = new HashMap<>();
    private final Set<String> packaged = new HashSet<>();

    private final List<Path> jars;

    LibraryLinks(List<Path> jars) throws IOException {
        this.jars = jars;
        for (Path jar : jars) {
            boolean inspected = JARS.matcher(jar.getFileName().toString()).find();
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    // A multi-release jar has some classes only for later versions of Java.
                    packaged.add(entry.getName().replaceFirst("^META-INF/versions/\\d+/", ""));
                    if (inspected && entry.getName().endsWith(".class")) {
                        ClassModel type =
                                ClassFile.of().parse(zip.getInputStream(entry).readAllBytes());
                        classes.put(type.thisClass().asInternalName(), type);
                    }
                }
            }
        }
    }

    /// Classes that the overridden libraries refer to, but that are not packaged. Quarkus' substitutions make the
    /// optional parts of its own versions unreachable, and know nothing of those that a later version adds.
    Set<String> missingClasses() throws IOException {
        Set<String> known = Set.copyOf(Files.readAllLines(OPTIONAL));
        Set<String> missing = new TreeSet<>();
        classes.forEach((name, type) -> {
            if (OVERRIDDEN.matcher(name).matches()) {
                absent(type)
                        .map(used -> name.replaceFirst("\\$.*", "").replace('/', '.') + " " + packageOf(used))
                        .filter(link -> !known.contains(link))
                        .forEach(missing::add);
            }
        });
        return missing;
    }

    /// Every library that refers to a class that is not packaged, with the first such link, unless an executable has
    /// been compiled with it. Only the compiler can find out whether a link is reachable.
    Map<String, String> untriedLibraries() throws IOException {
        Set<String> compiled = Set.copyOf(Files.readAllLines(COMPILED));
        Map<String, String> untried = new TreeMap<>();
        for (Path jar : jars) {
            String library = jar.getFileName().toString().replaceAll("^modified-|(-\\d.*)?\\.jar$", "");
            if (!compiled.contains(library)) {
                firstAbsentLink(jar).ifPresent(link -> untried.put(library, link));
            }
        }
        return untried;
    }

    private Optional<String> firstAbsentLink(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().endsWith(".class") && !entry.getName().startsWith("META-INF/")) {
                    ClassModel type =
                            ClassFile.of().parse(zip.getInputStream(entry).readAllBytes());
                    Optional<String> used = type.isModuleInfo()
                            ? Optional.empty()
                            : absent(type).findFirst();
                    if (used.isPresent() && !belongsToConditionalSubstitution(zip, entry)) {
                        return Optional.of(entry.getName() + " " + used.get());
                    }
                }
            }
        }
        return Optional.empty();
    }

    /// The compiler ignores a substitution whose condition fails, as it does where the substituted library is missing.
    private static boolean belongsToConditionalSubstitution(ZipFile zip, ZipEntry entry) throws IOException {
        ZipEntry outer = zip.getEntry(entry.getName().replaceFirst("\\$.*", ".class"));
        if (outer == null) {
            return false;
        }
        return annotation(ClassFile.of().parse(zip.getInputStream(outer).readAllBytes()), "TargetClass").stream()
                .flatMap(target -> target.elements().stream())
                .anyMatch(element -> element.name().equalsString("onlyWith"));
    }

    private Stream<String> absent(ClassModel type) {
        return StreamSupport.stream(type.constantPool().spliterator(), false)
                .filter(ClassEntry.class::isInstance)
                .map(entry -> ((ClassEntry) entry).asInternalName())
                .filter(used -> !used.startsWith("[") && !packaged.contains(used + ".class"))
                .filter(used -> !JDK_PACKAGES.contains(packageOf(used)));
    }

    private static String packageOf(String internalName) {
        return internalName.replaceFirst("/[^/]*$", "").replace('/', '.');
    }

    /// Members of the overridden libraries that a class refers to, but that do not exist.
    Set<String> missingMembers() {
        return classes.values().stream()
                .flatMap(LibraryLinks::references)
                .filter(member ->
                        OVERRIDDEN.matcher(member.owner().asInternalName()).matches())
                .filter(member -> !has(member.owner().asInternalName(), signature(member)))
                .map(member -> member.owner().asInternalName() + "." + signature(member))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Substitutions without a target, and TLS factories without a substitution, which would link OpenSSL.
    Set<String> brokenSubstitutions() {
        Set<String> substituted = new HashSet<>();
        Set<String> broken = new TreeSet<>();
        classes.values().forEach(type -> target(type)
                .filter(OVERRIDDEN.asMatchPredicate())
                .ifPresent(target -> {
                    for (MethodModel method : type.methods()) {
                        if (Stream.of("Substitute", "Alias").anyMatch(name -> annotation(method, name)
                                        .isPresent())
                                && annotation(method, "TargetElement").isEmpty()) {
                            String signature = method.methodName()
                                    + withTargets(method.methodType().stringValue());
                            substituted.add(target + "." + signature);
                            if (!has(target, signature)) {
                                broken.add("no target: " + target + "." + signature);
                            }
                        }
                    }
                }));
        references(classes.get(SSL_CONTEXT + "Builder"))
                .filter(member -> member.name().stringValue().endsWith("ContextInternal"))
                .map(member -> SSL_CONTEXT + "." + signature(member))
                .filter(factory -> !substituted.contains(factory))
                .forEach(factory -> broken.add("not substituted: " + factory));
        return broken;
    }

    /// A class that is not packaged counts as having every member; [#missingClasses] judges it.
    private boolean has(String owner, String signature) {
        ClassModel type = owner.startsWith("java") ? ofJdk(owner) : classes.get(owner);
        return type == null
                || type.methods().stream()
                        .anyMatch(method -> signature.equals("" + method.methodName() + method.methodType()))
                || type.fields().stream()
                        .anyMatch(field -> signature.equals("" + field.fieldName() + field.fieldType()))
                || Stream.concat(type.superclass().stream(), type.interfaces().stream())
                        .anyMatch(parent -> has(parent.asInternalName(), signature));
    }

    private String withTargets(String descriptor) {
        return Pattern.compile("L([^;]+);")
                .matcher(descriptor)
                .replaceAll(type -> Matcher.quoteReplacement("L"
                        + Optional.ofNullable(classes.get(type.group(1)))
                                .flatMap(LibraryLinks::target)
                                .orElse(type.group(1))
                        + ";"));
    }

    private static Optional<String> target(ClassModel type) {
        return annotation(type, "TargetClass").map(annotation -> annotation.elements().stream()
                .flatMap(element -> switch (element.value()) {
                    case AnnotationValue.OfClass named ->
                        Stream.of(named.className().stringValue().replaceAll("^L|;$", ""));
                    case AnnotationValue.OfString named ->
                        Stream.of(named.stringValue().replace('.', '/'));
                    case AnnotationValue.OfArray inner
                    when element.name().equalsString("innerClass") ->
                        inner.values().stream().map(name -> ((AnnotationValue.OfString) name).stringValue());
                    default -> Stream.<String>empty();
                })
                .collect(Collectors.joining("$")));
    }

    private static Optional<Annotation> annotation(AttributedElement element, String name) {
        return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .filter(annotation ->
                        annotation.className().equalsString("Lcom/oracle/svm/core/annotate/" + name + ";"))
                .findFirst();
    }

    private static Stream<MemberRefEntry> references(ClassModel type) {
        return StreamSupport.stream(type.constantPool().spliterator(), false)
                .filter(MemberRefEntry.class::isInstance)
                .map(MemberRefEntry.class::cast);
    }

    private static String signature(MemberRefEntry member) {
        return member.name().stringValue() + member.type().stringValue();
    }

    private static ClassModel ofJdk(String name) {
        try (InputStream code = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            return code == null ? null : ClassFile.of().parse(code.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

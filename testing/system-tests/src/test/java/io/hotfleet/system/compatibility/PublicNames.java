package io.hotfleet.system.compatibility;

import java.io.IOException;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The settings, problem types, kustomize paths and PowerShell parameters of a built checkout, one per line.
final class PublicNames {
    private static final Pattern PROPERTY = Pattern.compile("(?m)(?:^|\\$\\{)(hotfleet\\.[a-z0-9.-]+)");
    private static final Pattern SETTINGS_ROW = Pattern.compile("(?m)^\\| `(HOTFLEET_\\w+)`");
    private static final Pattern PROBLEM_ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\| (\\d{3}) ");
    private static final Pattern KIND = Pattern.compile("(?m)^kind: (\\w+)");
    private static final Pattern PARAMETER_BLOCK = Pattern.compile("(?ms)^param\\((?:[^\\n]*\\)$|.*?^\\))");
    private static final Pattern PARAMETER = Pattern.compile("(?m)(?:][ \\t]*|^[ \\t]*)\\$(\\w+)");
    /// PowerShell binds arguments without a name to all other parameters, in the order of their declaration.
    private static final Pattern SWITCH = Pattern.compile("\\[switch]\\s*\\$\\w+");

    private final Checkout checkout;
    private final SortedSet<String> names = new TreeSet<>();

    private PublicNames(Checkout checkout) {
        this.checkout = checkout;
    }

    static SortedSet<String> of(Checkout checkout) throws IOException {
        PublicNames found = new PublicNames(checkout);
        found.settings();
        found.problemTypes();
        found.kustomizations();
        found.scriptParameters();
        return found.names;
    }

    /// A line for each released name that no longer exists.
    static List<String> removed(Collection<String> released, Set<String> today) {
        return released.stream()
                .filter(name -> !today.contains(name))
                .map(name -> "removed: " + name)
                .toList();
    }

    private void settings() throws IOException {
        for (Path file : checkout.find(".*/src/main/resources/application\\.properties")) {
            matches(PROPERTY, file).forEach(key -> names.add("setting " + key));
        }
        for (Path file : checkout.find("docs/.*\\.md")) {
            matches(SETTINGS_ROW, file)
                    .filter(variable -> !variable.startsWith("HOTFLEET_TEST_"))
                    .forEach(variable -> names.add("variable " + variable));
        }
        for (Path source : checkout.find(".*/src/main/java/.*\\.java")) {
            Path classes = Path.of(source.toString().replaceFirst("/src/main/java/.*", "/target/classes"));
            if (Files.readString(source).contains("@ConfigMapping")) {
                String name = source.toString().replaceFirst(".*/src/main/java/(.*)\\.java", "$1");
                ClassModel mapping = ClassFile.of().parse(classes.resolve(name + ".class"));
                Optional<String> prefix = prefix(mapping);
                if (prefix.isPresent()) {
                    mapped(prefix.get(), mapping, classes);
                }
            }
        }
    }

    private static Optional<String> prefix(ClassModel mapping) {
        return mapping.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .filter(annotation -> annotation.classSymbol().displayName().equals("ConfigMapping"))
                .flatMap(annotation -> annotation.elements().stream())
                .filter(element -> element.name().equalsString("prefix"))
                .map(element -> ((AnnotationValue.OfString) element.value()).stringValue())
                .findFirst();
    }

    /// A method that returns an interface of the same module names a group of settings.
    private void mapped(String prefix, ClassModel group, Path classes) throws IOException {
        for (MethodModel method : group.methods()) {
            if (method.code().isPresent()) {
                continue;
            }
            String words = method.methodName().stringValue().replaceAll("([A-Z])", "-$1");
            String key = prefix + "." + words.toLowerCase(Locale.ROOT);
            String returned = method.methodTypeSymbol().returnType().descriptorString();
            Path file = classes.resolve(returned.replaceFirst("^L(.*);$", "$1") + ".class");
            if (Files.exists(file) && (ClassFile.of().parse(file).flags().flagsMask() & ClassFile.ACC_INTERFACE) != 0) {
                mapped(key, ClassFile.of().parse(file), classes);
            } else {
                names.add("setting " + key);
            }
        }
    }

    /// A test of the services keeps this page equal to the types that they have.
    private void problemTypes() throws IOException {
        for (Path page : checkout.find("(.*/)?problems\\.md")) {
            PROBLEM_ROW
                    .matcher(Files.readString(page))
                    .results()
                    .forEach(row -> names.add("problem " + row.group(1) + " " + row.group(2)));
        }
    }

    private void kustomizations() throws IOException {
        for (Path file : checkout.find("k8s/.*/kustomization\\.yaml")) {
            String kind = matches(KIND, file).findFirst().orElse("Kustomization");
            names.add("kustomize " + checkout.root().relativize(file.getParent()) + " " + kind);
        }
    }

    private void scriptParameters() throws IOException {
        for (Path script : checkout.find(".*\\.ps1")) {
            PARAMETER_BLOCK.matcher(Files.readString(script)).results().limit(1).forEach(block -> {
                names.add("script " + script.getFileName());
                PARAMETER
                        .matcher(block.group())
                        .results()
                        .forEach(parameter -> names.add("script " + script.getFileName() + " -" + parameter.group(1)));
                List<String> positional = PARAMETER
                        .matcher(SWITCH.matcher(block.group()).replaceAll(""))
                        .results()
                        .map(parameter -> parameter.group(1))
                        .toList();
                for (int i = 0; i < positional.size(); i++) {
                    names.add("script %s argument %d is -%s".formatted(script.getFileName(), i + 1, positional.get(i)));
                }
            });
        }
    }

    private static Stream<String> matches(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file)).results().map(match -> match.group(1));
    }
}

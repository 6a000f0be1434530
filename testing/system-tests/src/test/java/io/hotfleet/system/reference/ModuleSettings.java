package io.hotfleet.system.reference;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import io.hotfleet.fixtures.ReferencePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The `hotfleet.*` settings of a Quarkus module and of the libraries that it uses, read from their sources.
///
/// A setting is a method of a `@ConfigMapping` interface, which its comment describes, or a key in a properties file,
/// which a line `# hotfleet.key: Description.` describes. The module overrides its libraries.
final class ModuleSettings {
    private static final Pattern LIBRARY =
            Pattern.compile("<groupId>io\\.hotfleet</groupId>\\s*<artifactId>([\\w-]+)</artifactId>\\s*</dependency>");
    private static final Pattern ASSIGNED = Pattern.compile("(?m)^(hotfleet\\.[a-z.-]+)=(.*)$");
    private static final Pattern REFERENCED = Pattern.compile("\\$\\{(hotfleet\\.[a-z.-]+):([^}]*)}");
    private static final Pattern DESCRIBED = Pattern.compile("(?m)^# (hotfleet\\.[a-z.-]+): (.+)$");

    /// The default of each setting; empty if it has none.
    final SortedMap<String, String> defaults = new TreeMap<>();

    final Map<String, String> descriptions = new HashMap<>();

    private final List<Path> files = new ArrayList<>();

    ModuleSettings(String module) throws IOException {
        Set<Path> modules = new LinkedHashSet<>();
        addWithLibraries(ReferencePage.checkout().resolve(module), modules);
        for (Path each : modules) {
            try (Stream<Path> all = Files.walk(each.resolve("src/main"))) {
                all.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
        }
        for (Path file : files) {
            if (file.toString().endsWith(".java")) {
                readJava(file);
            }
        }
        for (Path file : files) {
            if (file.endsWith("application.properties") || file.endsWith("microprofile-config.properties")) {
                readProperties(Files.readString(file));
            }
        }
    }

    private static void addWithLibraries(Path module, Set<Path> modules) throws IOException {
        for (MatchResult dependency : matches(LIBRARY, Files.readString(module.resolve("pom.xml")))) {
            Path library = ReferencePage.checkout().resolve("libs").resolve(dependency.group(1));
            if (Files.isDirectory(library)) {
                addWithLibraries(library, modules);
            }
        }
        modules.add(module);
    }

    private void readJava(Path file) throws IOException {
        String text = Files.readString(file);
        if (text.contains("@ConfigMapping(")) {
            JavaSource source = JavaSource.parse(file);
            String prefix =
                    annotation(source.type().getModifiers(), "ConfigMapping").orElseThrow();
            readMapping(source, source.type(), prefix);
        }
    }

    /// A method that returns a nested interface is a group of settings, and a map of them has a name in each key.
    private void readMapping(JavaSource source, ClassTree group, String prefix) throws IOException {
        for (Tree member : group.getMembers()) {
            if (!(member instanceof MethodTree method) || method.getBody() != null) {
                continue;
            }
            String words = method.getName().toString().replaceAll("[A-Z]", "-$0");
            String key =
                    prefix + "." + annotation(method.getModifiers(), "WithName").orElse(words.toLowerCase(Locale.ROOT));
            String type = method.getReturnType().toString();
            key += type.startsWith("Map<") ? ".NAME" : "";
            Optional<ClassTree> nested = source.type().getMembers().stream()
                    .filter(tree -> tree.getKind() == Tree.Kind.INTERFACE)
                    .map(ClassTree.class::cast)
                    .filter(candidate -> type.matches("(.*[< ])?" + candidate.getSimpleName() + ">?"))
                    .findFirst();
            if (nested.isPresent()) {
                readMapping(source, nested.get(), key);
            } else {
                defaults.put(
                        key, annotation(method.getModifiers(), "WithDefault").orElse(""));
                descriptions.put(key, source.comment(method));
            }
        }
    }

    /// The value of the annotation's first element.
    private Optional<String> annotation(ModifiersTree modifiers, String name) throws IOException {
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            if (annotation.getAnnotationType().toString().equals(name)) {
                return Optional.of(value(annotation.getArguments().getFirst()));
            }
        }
        return Optional.empty();
    }

    private String value(ExpressionTree expression) throws IOException {
        return switch (expression) {
            case LiteralTree literal -> literal.getValue().toString();
            case AssignmentTree element -> value(element.getExpression());
            case MemberSelectTree constant -> {
                Path file = files.stream()
                        .filter(candidate -> candidate.endsWith(constant.getExpression() + ".java"))
                        .findFirst()
                        .orElseThrow();
                yield value(JavaSource.parse(file).fields().stream()
                        .filter(field -> field.getName().contentEquals(constant.getIdentifier()))
                        .findFirst()
                        .orElseThrow()
                        .getInitializer());
            }
            default -> throw new IllegalArgumentException("Expected a literal or Type.CONSTANT: " + expression);
        };
    }

    private void readProperties(String text) {
        matches(REFERENCED, text).forEach(setting -> defaults.put(setting.group(1), setting.group(2)));
        matches(ASSIGNED, text).forEach(setting -> defaults.put(setting.group(1), setting.group(2)));
        matches(DESCRIBED, text).forEach(setting -> descriptions.put(setting.group(1), setting.group(2)));
    }

    static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}

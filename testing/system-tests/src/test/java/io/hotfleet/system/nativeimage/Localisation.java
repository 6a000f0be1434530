package io.hotfleet.system.nativeimage;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import io.hotfleet.system.nativeimage.Flow.Call;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/// Locales and character sets that a service names, but that its executable would lack. A missing locale is no error
/// at run time: numbers and dates silently get the English format.
///
/// A locale that is computed, as from a request's header, is not followed. It has to be matched with named ones.
final class Localisation extends TreePathScanner<Void, Void> {
    private static final String LOCALE = "java.util.Locale";

    private final Program program;
    private final Set<Locale> included;
    private final Set<String> missing = new TreeSet<>();

    private Localisation(Program program, Properties settings) {
        this.program = program;
        this.included = Arrays.stream(
                        settings.getProperty("quarkus.locales", "en").split(","))
                .map(tag -> Locale.forLanguageTag(tag.strip()))
                .collect(Collectors.toSet());
    }

    static Set<String> missing(Program program, Flow flow, Properties settings) {
        Localisation search = new Localisation(program, settings);
        program.units.forEach(unit -> search.scan(unit, null));
        boolean allCharsets = Boolean.parseBoolean(settings.getProperty("quarkus.native.add-all-charsets"));
        for (Call call : flow.calls()) {
            String owner = ((TypeElement) call.target().getEnclosingElement())
                    .getQualifiedName()
                    .toString();
            switch (owner + "." + call.target().getSimpleName()) {
                case LOCALE + ".of", LOCALE + ".forLanguageTag", LOCALE + ".<init>" -> search.built(call);
                // jsoup looks up the character set that a page declares
                case "java.nio.charset.Charset.forName", "org.jsoup.Jsoup.parse" -> {
                    if (!allCharsets && !search.initialisesStaticField(call)) {
                        search.missing.add("quarkus.native.add-all-charsets, needed by " + program.place(call.path()));
                    }
                }
                default -> {}
            }
        }
        return search.missing;
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree tree, Void nothing) {
        constant();
        return super.visitMemberSelect(tree, null);
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void nothing) {
        constant();
        return super.visitIdentifier(tree, null);
    }

    /// The compiler runs such a call, and includes the character set that it returns.
    private boolean initialisesStaticField(Call call) {
        TreePath parent = call.path().getParentPath();
        return parent.getLeaf() instanceof VariableTree
                && program.trees.getElement(parent).getModifiers().contains(Modifier.STATIC);
    }

    private void constant() {
        if (program.trees.getElement(getCurrentPath()) instanceof VariableElement field
                && field.getKind() == ElementKind.FIELD
                && program.isA(field.getEnclosingElement().asType(), LOCALE)
                && program.isA(field.asType(), LOCALE)) {
            try {
                need(
                        (Locale) Locale.class
                                .getField(field.getSimpleName().toString())
                                .get(null),
                        getCurrentPath());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private void built(Call call) {
        List<String> parts = call.arguments().stream()
                .map(TreePath::getLeaf)
                .filter(LiteralTree.class::isInstance)
                .map(literal -> String.valueOf(((LiteralTree) literal).getValue()))
                .toList();
        if (!parts.isEmpty() && parts.size() == call.arguments().size()) {
            need(Locale.forLanguageTag(String.join("-", parts)), call.path());
        }
    }

    private void need(Locale locale, TreePath by) {
        if (!locale.equals(Locale.ROOT) && !included.contains(locale)) {
            missing.add("%s in quarkus.locales, needed by %s".formatted(locale.toLanguageTag(), program.place(by)));
        }
    }
}

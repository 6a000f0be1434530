package io.hotfleet.system.nativeimage;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Element;

/// Finds the files of the core that an application refers to, directly or through other files.
///
/// An application packages whole core modules, but a native executable contains only what can be reached. The core has
/// no beans, so nothing in it runs unless some source refers to it.
final class UsedCore extends TreePathScanner<Void, Void> {
    private final Trees trees;
    private final Map<Element, CompilationUnitTree> unused = new HashMap<>();
    private final Deque<CompilationUnitTree> toScan = new ArrayDeque<>();

    private UsedCore(Trees trees) {
        this.trees = trees;
    }

    /// @return the units without those of the core that nothing refers to
    static List<CompilationUnitTree> retain(List<CompilationUnitTree> units, Trees trees) {
        UsedCore search = new UsedCore(trees);
        for (CompilationUnitTree unit : units) {
            if (Service.isCore(Path.of(unit.getSourceFile().toUri()))) {
                unit.getTypeDecls()
                        .forEach(type -> search.unused.put(trees.getElement(TreePath.getPath(unit, type)), unit));
            } else {
                search.toScan.add(unit);
            }
        }
        while (!search.toScan.isEmpty()) {
            search.scan(search.toScan.pop(), null);
        }
        return units.stream().filter(unit -> !search.unused.containsValue(unit)).toList();
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void nothing) {
        use();
        return super.visitIdentifier(tree, null);
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree tree, Void nothing) {
        use();
        return super.visitMemberSelect(tree, null);
    }

    @Override
    public Void visitMemberReference(MemberReferenceTree tree, Void nothing) {
        use();
        return super.visitMemberReference(tree, null);
    }

    private void use() {
        for (Element owner = trees.getElement(getCurrentPath()); owner != null; owner = owner.getEnclosingElement()) {
            CompilationUnitTree unit = unused.get(owner);
            if (unit != null) {
                unused.values().removeIf(unit::equals);
                toScan.add(unit);
            }
        }
    }
}

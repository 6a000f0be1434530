package io.hotfleet.system.nativeimage;

import io.hotfleet.system.nativeimage.BodyCalls.Use;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/// Attributes of entities that Hibernate can copy only by serialising them, to find out whether they were changed; a
/// native executable cannot. These are the ones behind a converter of ours and the ones of a type that Hibernate does
/// not know, unless they say that they are immutable.
final class EntityAttributes {
    private static final Set<String> MAPPED = Set.of(
            "jakarta.persistence.Entity", "jakarta.persistence.Embeddable", "jakarta.persistence.MappedSuperclass");
    private static final Set<String> IMMUTABLE =
            Set.of("org.hibernate.annotations.Immutable", "org.hibernate.annotations.Mutability");
    private static final Pattern KNOWN = Pattern.compile(
            "java\\.lang\\.(String|Boolean|Byte|Short|Integer|Long|Float|Double|Character)"
                    + "|java\\.math\\.Big(Decimal|Integer)|java\\.util\\.UUID"
                    + "|java\\.time\\.(Instant|Duration|Year|(Local|Offset|Zoned)DateTime|(Local|Offset)Time|LocalDate)");

    private EntityAttributes() {}

    static Set<String> serialised(Program program) {
        Set<String> found = all(program)
                .filter(member -> says(member, "jakarta.persistence.Convert") || !isKnown(member.asType()))
                .filter(EntityAttributes::mayChange)
                .map(member -> ((TypeElement) member.getEnclosingElement()).getQualifiedName() + "." + member)
                .collect(Collectors.toCollection(TreeSet::new));
        // one that applies by itself is named at no attribute, so it has to say it for all of them
        program.allTypes()
                .filter(type -> says(type, "jakarta.persistence.Converter"))
                .filter(EntityAttributes::mayChange)
                .forEach(type -> found.add(type.getQualifiedName().toString()));
        return found;
    }

    /// Attributes whose column has a type of its own, such as JSON, which Jackson writes.
    static Stream<Use> typed(Program program) {
        return all(program)
                .filter(member -> says(member, "org.hibernate.annotations.JdbcTypeCode"))
                .map(member -> new Use(member.asType(), member.getEnclosingElement() + "." + member));
    }

    private static Stream<? extends Element> all(Program program) {
        return program.allTypes()
                .filter(EntityAttributes::isMapped)
                .flatMap(type -> type.getEnclosedElements().stream())
                .filter(EntityAttributes::isStored);
    }

    static boolean isMapped(TypeElement type) {
        return Signatures.annotations(type).anyMatch(MAPPED::contains);
    }

    private static boolean isStored(Element member) {
        return member.getKind() == ElementKind.FIELD
                && Stream.of(Modifier.STATIC, Modifier.TRANSIENT).noneMatch(member.getModifiers()::contains)
                && !says(member, "jakarta.persistence.Transient");
    }

    /// Embedded values and other entities are looked at for themselves.
    private static boolean isKnown(TypeMirror type) {
        return switch (type) {
            case ArrayType array -> isKnown(array.getComponentType());
            case DeclaredType declared -> {
                TypeElement element = Program.element(declared);
                yield element.getKind() == ElementKind.ENUM
                        || KNOWN.matcher(element.getQualifiedName()).matches()
                        || isMapped(element);
            }
            default -> type.getKind().isPrimitive();
        };
    }

    private static boolean mayChange(Element element) {
        return IMMUTABLE.stream().noneMatch(name -> says(element, name));
    }

    private static boolean says(Element element, String annotation) {
        return Signatures.annotations(element).anyMatch(annotation::equals);
    }
}

package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import io.clusterjar.testing.CoreClasses;
import io.clusterjar.testing.PublicTypes;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that public signatures use only exported types, and that public types have a {@code @since} tag. */
@Tag("slow")
class PublicApiTest {
    private static final JavaClasses CLASSES = CoreClasses.exported();

    @Test
    void shouldExposeNoInternalTypeInPublicSignatures() {
        Collection<String> leaks = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            if (isVisible(type)) {
                supertypes(type)
                        .filter(PublicApiTest::isInternal)
                        .forEach(internal -> leaks.add(type.getName() + " is a " + internal.getName()));
                type.getMembers().stream()
                        .filter(PublicApiTest::isVisible)
                        .forEach(member -> involved(member)
                                .filter(PublicApiTest::isInternal)
                                .forEach(internal -> leaks.add(member.getFullName() + " shows " + internal.getName())));
            }
        }

        assertThat(leaks).isEmpty();
    }

    @Test
    void shouldHaveSinceTagOnEveryPublicType() throws IOException {
        for (Class<?> type : PublicTypes.all()) {
            if (!type.isMemberClass()) {
                Path source =
                        Repository.sourceRoot("api").resolve(type.getName().replace('.', '/') + ".java");
                assertThat(Files.readString(source))
                        .as("%s", type)
                        .containsPattern("\n \\* @since \\d+\\.\\d+\\.\\d+\n");
            }
        }
    }

    private static boolean isVisible(JavaClass type) {
        return PublicTypes.PACKAGES.contains(type.getPackageName())
                && isPublicOrProtected(type.getModifiers())
                && type.getEnclosingClass().map(PublicApiTest::isVisible).orElse(true);
    }

    private static boolean isVisible(JavaMember member) {
        return isPublicOrProtected(member.getModifiers())
                && !member.getModifiers().contains(JavaModifier.SYNTHETIC);
    }

    private static boolean isPublicOrProtected(Set<JavaModifier> modifiers) {
        return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
    }

    private static boolean isInternal(JavaClass type) {
        return type.getPackageName().startsWith("io.clusterjar") && !isVisible(type);
    }

    private static Stream<JavaClass> supertypes(JavaClass type) {
        return Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream())
                .map(JavaType::getAllInvolvedRawTypes)
                .flatMap(Collection::stream);
    }

    private static Stream<JavaClass> involved(JavaMember member) {
        if (member instanceof JavaField field) {
            return field.getAllInvolvedRawTypes().stream();
        }
        JavaCodeUnit unit = (JavaCodeUnit) member;
        List<JavaClass> thrown = unit.getExceptionTypes();
        return Stream.concat(unit.getAllInvolvedRawTypes().stream(), thrown.stream());
    }
}

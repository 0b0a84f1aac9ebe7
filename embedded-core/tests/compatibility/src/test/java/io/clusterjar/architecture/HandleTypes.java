package io.clusterjar.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Divides the types above {@code io.clusterjar.internal} into shared values and handles.
 *
 * <p>A type is a handle unless it is an enum, exception, record or interface of an exported package, or one of
 * {@link #SHARED_CLASSES}. Such a type is also a handle if a supertype, a field or a method signature names one.
 */
final class HandleTypes {
    private static final Set<String> API_PACKAGES = PublishedModules.apiPackages();

    /** The ordinary classes that are values. */
    private static final Set<String> SHARED_CLASSES = Set.of(
            "ChaosSpec",
            "Cut",
            "FaultMix",
            "FaultPlan",
            "FaultSpec",
            "History",
            "Pending",
            "LossReport",
            "LostWrite",
            "Operation",
            "RedisError",
            "Receipt",
            "Verdict");

    private HandleTypes() {}

    static Set<JavaClass> in(JavaClasses classes) {
        Set<JavaClass> handles = new HashSet<>();
        List<JavaClass> values = new ArrayList<>();
        for (JavaClass type : classes.that(PublishedModules.inModule("api"))) {
            if (!type.getPackageName().startsWith("io.clusterjar.internal")) {
                (mayBeShared(type) ? values : handles).add(type);
            }
        }
        boolean grown = true;
        while (grown) {
            grown = handles.addAll(
                    values.stream().filter(type -> namesAny(type, handles)).toList());
        }
        return handles;
    }

    private static boolean mayBeShared(JavaClass type) {
        return API_PACKAGES.contains(type.getPackageName())
                && (type.isEnum()
                        || type.isRecord()
                        || type.isInterface()
                        || type.isAssignableTo(Throwable.class)
                        || SHARED_CLASSES.contains(type.getSimpleName()));
    }

    private static boolean namesAny(JavaClass type, Set<JavaClass> handles) {
        return type.getAllClassesSelfIsAssignableTo().stream().anyMatch(handles::contains)
                || type.getMembers().stream()
                        .filter(member -> !isPrivateCode(member))
                        .flatMap(member -> member.getAllInvolvedRawTypes().stream())
                        .anyMatch(handles::contains);
    }

    private static boolean isPrivateCode(JavaMember member) {
        return member.getModifiers().contains(JavaModifier.PRIVATE)
                && !member.getOwner().getFields().contains(member);
    }
}

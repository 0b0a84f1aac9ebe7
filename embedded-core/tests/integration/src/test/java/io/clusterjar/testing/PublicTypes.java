package io.clusterjar.testing;

import com.tngtech.archunit.core.domain.JavaClass;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists the public API by reflection. */
public final class PublicTypes {
    /** The exported packages. */
    public static final List<String> PACKAGES = List.of(
            "io.clusterjar",
            "io.clusterjar.check",
            "io.clusterjar.simulation",
            "io.clusterjar.simulation.client",
            "io.clusterjar.simulation.plan");

    private PublicTypes() {}

    /** Returns the accessible types of {@link #PACKAGES}, sorted by name. */
    public static List<Class<?>> all() {
        List<Class<?>> all = new ArrayList<>();
        CoreClasses.exported().stream()
                .map(JavaClass::reflect)
                .filter(PublicTypes::isAccessible)
                .sorted(Comparator.comparing(Class::getName))
                .forEach(all::add);
        return all;
    }

    private static boolean isAccessible(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getEnclosingClass() == null || isAccessible(type.getEnclosingClass()));
    }

    /** Returns a type's public constructors and methods, except those inherited from outside the project. */
    public static List<Executable> calls(Class<?> type) {
        List<Executable> calls = new ArrayList<>();
        if (!Modifier.isAbstract(type.getModifiers())) {
            for (Constructor<?> constructor : type.getConstructors()) {
                calls.add(constructor);
            }
        }
        for (Method method : type.getMethods()) {
            boolean own = method.getDeclaringClass().getName().startsWith("io.clusterjar");
            if (own
                    && !method.isSynthetic()
                    && !(type.isEnum() && method.getName().equals("valueOf"))) {
                calls.add(method);
            }
        }
        return calls;
    }
}

package io.clusterjar.junit5;

import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.TreeMap;

/** Creates instances of a deployment annotation that differ from the defaults in one attribute. */
final class AnnotationVariants {
    private AnnotationVariants() {}

    /** Returns an instance whose attributes have their defaults. */
    static <A extends Annotation> A defaults(Class<A> type) {
        return variant(type, "");
    }

    /** Returns, by attribute name, an instance in which only that attribute has another value. */
    static <A extends Annotation> Map<String, A> of(Class<A> type) {
        Map<String, A> variants = new TreeMap<>();
        for (Method attribute : type.getDeclaredMethods()) {
            variants.put(attribute.getName(), variant(type, attribute.getName()));
        }
        return variants;
    }

    private static <A extends Annotation> A variant(Class<A> type, String changed) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (method.getName().equals("annotationType")) {
                return type;
            }
            return method.getName().equals(changed)
                    ? otherValue(changed, method.getReturnType())
                    : method.getDefaultValue();
        }));
    }

    private static Object otherValue(String name, Class<?> type) {
        if (type.isArray()) {
            Object array = Array.newInstance(type.getComponentType(), name.equals("tlsFiles") ? 3 : 1);
            for (int i = 0; i < Array.getLength(array); i++) {
                Array.set(array, i, otherValue(name, type.getComponentType()));
            }
            return array;
        }
        if (type.isEnum()) {
            return type.getEnumConstants()[type.getEnumConstants().length - 1];
        }
        if (type == String.class) {
            return name.equals("config") || name.equals("sentinelConfig") ? "hz=20" : "30d";
        }
        if (type == int.class) {
            return name.equals("quorum") ? 1 : 5;
        }
        return type == boolean.class ? (Object) true : Object.class;
    }
}

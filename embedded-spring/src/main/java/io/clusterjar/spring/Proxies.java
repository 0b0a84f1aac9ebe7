package io.clusterjar.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/** Implements interfaces that differ between library versions, or that only some versions have. */
final class Proxies {
    private Proxies() {}

    /**
     * Returns an object whose methods return the values given by name. A {@link Supplier} is evaluated at each call.
     * Other methods must be default methods.
     */
    static Object returning(Class<?> type, Map<String, @Nullable Object> values) {
        return create(
                (self, method, arguments) -> values.containsKey(method.getName())
                        ? evaluate(values.get(method.getName()))
                        : InvocationHandler.invokeDefault(self, method, arguments),
                type);
    }

    private static @Nullable Object evaluate(@Nullable Object value) {
        return value instanceof Supplier<?> supplier ? supplier.get() : value;
    }

    /** Returns an object with the interfaces of {@code target}, whose named methods return the given values. */
    static Object overriding(Object target, Map<String, Object> values) {
        return create(
                (_, method, arguments) -> values.containsKey(method.getName())
                        ? values.get(method.getName())
                        : invoke(target, method, arguments),
                ClassUtils.getAllInterfaces(target));
    }

    private static @Nullable Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** Returns an {@link Ordered} implementation of an interface with one single-argument method. */
    static Object customizer(Class<?> type, int order, Consumer<Object> customize) {
        return customizer(type, Ordered.class, order, customize);
    }

    /** Returns a customizer that runs even before those of the application with the highest precedence. */
    static Object firstCustomizer(Class<?> type, Consumer<Object> customize) {
        return customizer(type, PriorityOrdered.class, Ordered.HIGHEST_PRECEDENCE, customize);
    }

    private static Object customizer(
            Class<?> type, Class<? extends Ordered> ordering, int order, Consumer<Object> customize) {
        return create(
                (_, method, arguments) -> {
                    if (method.getDeclaringClass() == Ordered.class) {
                        return order;
                    }
                    customize.accept(arguments[0]);
                    return null;
                },
                type,
                ordering);
    }

    private static Object create(InvocationHandler handler, Class<?>... types) {
        return Proxy.newProxyInstance(types[0].getClassLoader(), types, (self, method, arguments) -> {
            if (method.getDeclaringClass() != Object.class) {
                return handler.invoke(self, method, arguments);
            }
            return switch (method.getName()) {
                case "equals" -> self == arguments[0];
                case "hashCode" -> System.identityHashCode(self);
                default -> "clusterjar " + types[0].getSimpleName();
            };
        });
    }
}

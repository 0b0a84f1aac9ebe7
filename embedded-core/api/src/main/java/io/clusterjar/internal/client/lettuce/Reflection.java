package io.clusterjar.internal.client.lettuce;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Implements and calls the public interfaces of Lettuce and Netty. */
final class Reflection {
    private Reflection() {}

    /** Returns an implementation of an interface that is equal only to itself. */
    static Object implement(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (method.getDeclaringClass() != Object.class) {
                return handler.invoke(self, method, arguments);
            }
            return switch (method.getName()) {
                case "equals" -> self == arguments[0];
                case "hashCode" -> System.identityHashCode(self);
                default -> type.getSimpleName() + " on the cluster clock";
            };
        });
    }

    /** Calls a method, and throws its exception unchanged. */
    static @Nullable Object call(Method method, Object target, Object @Nullable ... arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}

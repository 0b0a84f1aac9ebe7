package io.clusterjar.server;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Installs operating system signal handlers. A shutdown hook is not enough: it cannot cancel the exit when a save
 * fails, and the server needs its own exit status. {@code sun.misc.Signal} is not part of Java SE, so it is loaded by
 * reflection; without it, the JVM's default handling applies.
 */
final class Signals {
    private Signals() {}

    /** Runs {@code action} on each SIG{@code name}. Returns false if the handler cannot be installed. */
    static boolean handle(String name, Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object proxy = Proxy.newProxyInstance(
                    handler.getClassLoader(), new Class<?>[] {handler}, (self, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) {
                            return invokeObjectMethod(self, method, arguments);
                        }
                        action.run();
                        return null;
                    });
            Object signalInstance = signal.getConstructor(String.class).newInstance(name);
            signal.getMethod("handle", signal, handler).invoke(null, signalInstance, proxy);
            return true;
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && !(e.getCause() instanceof IllegalArgumentException)) {
                throw new IllegalStateException("Cannot install a handler for SIG" + name, e);
            }
            return false; // the signal is unknown or reserved by the JVM
        }
    }

    /** Implements the methods of {@code Object} for the proxy. */
    private static Object invokeObjectMethod(Object self, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "equals" -> self == arguments[0];
            case "hashCode" -> System.identityHashCode(self);
            default -> "signal handler";
        };
    }
}

package io.clusterjar.server;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Signals of the operating system. The JVM's own answer to SIGTERM cannot be taken back, but a server whose data cannot
 * be saved goes on; and it has a status of its own. The class that hears signals is there in every JDK, but not part of
 * Java: it is looked for, and where it is missing the JVM's answer is all there is.
 */
final class Signals {
    private Signals() {}

    /** Runs {@code action} whenever the process gets SIG{@code name}; false when that cannot be. */
    static boolean hear(String name, Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object hearer = Proxy.newProxyInstance(
                    handler.getClassLoader(), new Class<?>[] {handler}, (self, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) {
                            return answer(self, method, arguments);
                        }
                        action.run();
                        return null;
                    });
            Object wanted = signal.getConstructor(String.class).newInstance(name);
            signal.getMethod("handle", signal, handler).invoke(null, wanted, hearer);
            return true;
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && !(e.getCause() instanceof IllegalArgumentException)) {
                throw new IllegalStateException("Cannot install a handler for SIG" + name, e);
            }
            return false; // there is no such signal, or the JVM was told to leave it alone
        }
    }

    /** What a map asks a listener. */
    private static Object answer(Object self, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "equals" -> self == arguments[0];
            case "hashCode" -> System.identityHashCode(self);
            default -> "signal handler";
        };
    }
}

package io.clusterjar.internal.client.lettuce;

import io.clusterjar.runtime.PacedClients;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/** Wraps Lettuce's {@code ClientResources}: replaces their timer, and makes advances wait for their threads. */
public final class LettuceResources {
    private static final String TYPE = "io.lettuce.core.resource.ClientResources";
    private static final String EXPIRY_WRITER = "io.lettuce.core.protocol.CommandExpiryWriter";

    private LettuceResources() {}

    /** Returns {@code ClientResources} that follow the clock of {@code clients}, and otherwise delegate. */
    public static Object wrap(Object resources, PacedClients clients) {
        Class<?> type = typeOf(resources);
        try {
            Method getTimer = type.getMethod("timer");
            requireTimeoutsOnTimer(type, getTimer.getReturnType());
            List<ScheduledExecutorService> workers = new ArrayList<>();
            for (Object worker :
                    (Iterable<?>) type.getMethod("eventExecutorGroup").invoke(resources)) {
                workers.add((ScheduledExecutorService) worker);
            }
            workers.forEach(clients::addExecutor);
            NettyTimer timer =
                    new NettyTimer(clients.timers(), getTimer.getReturnType(), getTimer.invoke(resources), workers);
            Method getCustomizer = type.getMethod("nettyCustomizer");
            Object customizer =
                    addingEventLoops(getCustomizer.getReturnType(), getCustomizer.invoke(resources), clients);
            return Reflection.implement(type, (_, method, arguments) -> switch (method.getName()) {
                case "timer" -> timer.proxy();
                case "nettyCustomizer" -> customizer;
                case "mutate" ->
                    throw new UnsupportedOperationException("Cannot mutate ClientResources on the cluster clock."
                            + " Mutate the original, and pass the result to clock().lettuceResources(..)");
                case "shutdown" -> {
                    timer.stop();
                    yield Reflection.call(method, resources, arguments);
                }
                default -> Reflection.call(method, resources, arguments);
            });
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The cluster clock does not support " + describe(type) + ": " + e, e);
        }
    }

    private static Class<?> typeOf(Object resources) {
        String problem = "resources=" + resources.getClass().getName() + " must be an " + TYPE;
        try {
            Class<?> type = Class.forName(TYPE, false, resources.getClass().getClassLoader());
            if (type.isInstance(resources)) {
                return type;
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(problem, e);
        }
        throw new IllegalArgumentException(problem);
    }

    /** Older versions schedule command timeouts on an executor, in real time. */
    private static void requireTimeoutsOnTimer(Class<?> type, Class<?> timerType) throws ClassNotFoundException {
        Class<?> writer = Class.forName(EXPIRY_WRITER, false, type.getClassLoader());
        if (Arrays.stream(writer.getDeclaredFields()).noneMatch(field -> field.getType() == timerType)) {
            throw new IllegalStateException(
                    "clusterjar requires Lettuce 6.6 or later, but the class path has " + describe(type));
        }
    }

    private static String describe(Class<?> type) {
        String version = type.getPackage().getImplementationVersion();
        return version == null ? "an unknown version of Lettuce" : "Lettuce " + version;
    }

    /** Returns a {@code NettyCustomizer} that registers all event loops of a client, since a reconnect can use any. */
    private static Object addingEventLoops(Class<?> type, Object original, PacedClients clients) {
        return Reflection.implement(type, (_, method, arguments) -> {
            if (method.getName().equals("afterBootstrapInitialized")) {
                Object config =
                        method.getParameterTypes()[0].getMethod("config").invoke(arguments[0]);
                for (Object eventLoop :
                        (Iterable<?>) config.getClass().getMethod("group").invoke(config)) {
                    clients.addExecutor((ScheduledExecutorService) eventLoop);
                }
            }
            return Reflection.call(method, original, arguments);
        });
    }
}

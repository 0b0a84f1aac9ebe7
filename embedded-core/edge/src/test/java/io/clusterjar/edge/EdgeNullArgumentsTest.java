package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passes null for each parameter of the handles, as {@code NullArgumentsTest} does for the core. */
class EdgeNullArgumentsTest {
    private static final Upstream UPSTREAM = Upstream.at("127.0.0.1", 1);

    @TempDir
    Path directory;

    @Test
    void shouldNameTheParameterWhenItIsNull() throws IllegalAccessException {
        List<String> unchecked = new ArrayList<>();
        int tried = 0;
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            for (Object target : List.of(edge, edge.client(), EdgeRedis.builder(directory), UPSTREAM)) {
                for (Method method : target.getClass().getDeclaredMethods()) {
                    for (int i = 0; Modifier.isPublic(method.getModifiers()) && i < method.getParameterCount(); i++) {
                        if (!method.getParameterTypes()[i].isPrimitive()) {
                            tried++;
                            String message = errorForNull(method, target, i);
                            if (!message.contains(method.getParameters()[i].getName())
                                    || message.startsWith("Cannot ")) {
                                unchecked.add(method + " #" + i + ": " + message);
                            }
                        }
                    }
                }
            }
        }
        assertThat(unchecked).isEmpty();
        assertThat(tried).isGreaterThan(30);
    }

    private String errorForNull(Method method, Object target, int which) throws IllegalAccessException {
        Object[] arguments =
                Arrays.stream(method.getParameterTypes()).map(this::sample).toArray();
        arguments[which] = null;
        try {
            method.invoke(target, arguments);
            return "";
        } catch (InvocationTargetException e) {
            return Objects.toString(e.getCause().getMessage(), "");
        }
    }

    private @Nullable Object sample(Class<?> type) {
        Map<Class<?>, Object> samples = Map.of(
                String.class,
                "x",
                int.class,
                1,
                long.class,
                1L,
                boolean.class,
                true,
                Path.class,
                directory,
                List.class,
                List.of(),
                Duration.class,
                Duration.ofSeconds(1),
                Upstream.class,
                UPSTREAM);
        return type.isArray() ? Array.newInstance(type.getComponentType(), 0) : samples.get(type);
    }
}

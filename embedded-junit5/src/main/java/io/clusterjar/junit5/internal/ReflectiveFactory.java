package io.clusterjar.junit5.internal;

import java.util.Arrays;
import org.junit.platform.commons.support.ReflectionSupport;

/** Instantiates classes named in annotations, including non-public ones. */
public final class ReflectiveFactory {
    private ReflectiveFactory() {}

    public static <T> T newInstance(Class<T> type) {
        if (Arrays.stream(type.getDeclaredConstructors())
                .noneMatch(constructor -> constructor.getParameterCount() == 0)) {
            throw new IllegalArgumentException(type.getName() + " requires a no-argument constructor");
        }
        return ReflectionSupport.newInstance(type);
    }
}

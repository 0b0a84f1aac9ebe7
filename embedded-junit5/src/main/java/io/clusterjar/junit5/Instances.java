package io.clusterjar.junit5;

import java.util.Arrays;
import org.junit.platform.commons.support.ReflectionSupport;

/** Instantiates classes named in annotations, including non-public ones. */
final class Instances {
    private Instances() {}

    static <T> T make(Class<T> type) {
        if (Arrays.stream(type.getDeclaredConstructors()).noneMatch(made -> made.getParameterCount() == 0)) {
            throw new IllegalArgumentException(type.getName() + " requires a no-argument constructor");
        }
        return ReflectionSupport.newInstance(type);
    }
}

package io.clusterjar.agent.internal.run;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/** Creates the user's objects in the run's class loader. */
public final class Constructors {
    private Constructors() {}

    /** Throws if a run could not create an object of the class. */
    static void check(String role, Class<?> type) {
        if (Modifier.isAbstract(type.getModifiers())
                || type.isHidden()
                || Arrays.stream(type.getDeclaredConstructors()).noneMatch(it -> it.getParameterCount() == 0)) {
            throw new IllegalArgumentException(role + "=" + type.getName()
                    + " must be a top-level or static nested class with a no-argument constructor, because each run"
                    + " loads it again in its own class loader. Pass values in as properties, and out through"
                    + " run.history(), run.reached(..), run.fail(..) or run.shared(..) with JDK types");
        }
    }

    /**
     * Calls the constructor that takes the enclosing object, if one is given, or else no arguments. Its exceptions are
     * rethrown unchanged.
     */
    public static Object create(Class<?> type, Object... enclosing) throws Exception {
        Constructor<?> constructor = enclosing.length == 0
                ? type.getDeclaredConstructor()
                : type.getDeclaredConstructor(type.getEnclosingClass());
        constructor.setAccessible(true);
        try {
            return constructor.newInstance(enclosing);
        } catch (InvocationTargetException e) {
            throw unwrap(e);
        }
    }

    /** Returns the exception that reflectively called code threw, or throws its error. */
    public static Exception unwrap(InvocationTargetException wrapper) {
        if (wrapper.getCause() instanceof Error error) {
            throw error;
        }
        return wrapper.getCause() instanceof Exception exception ? exception : wrapper;
    }
}

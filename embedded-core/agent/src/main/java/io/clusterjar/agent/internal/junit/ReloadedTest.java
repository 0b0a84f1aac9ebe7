package io.clusterjar.agent.internal.junit;

import io.clusterjar.agent.Instances;
import io.clusterjar.agent.internal.loader.ApplicationLoader;
import io.clusterjar.agent.internal.run.Constructors;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The test objects of one run, in the run's class loader. Used by the test's thread in the simulation. */
final class ReloadedTest {
    /**
     * A call that JUnit would make.
     *
     * @param target the index of the test object, counted from the outermost
     * @param arguments those that JUnit has resolved; the run replaces its own
     */
    record Step(int target, Method method, List<?> arguments) {}

    private final ApplicationLoader loader;
    private final Instances instances;
    private final List<Object> objects = new ArrayList<>();

    /** @param originals JUnit's test objects, outermost first */
    ReloadedTest(ApplicationLoader loader, Instances instances, List<Object> originals) throws Exception {
        this.loader = loader;
        this.instances = instances;
        for (Object original : originals) {
            Class<?> type = loader.reload(original.getClass());
            Object copy = objects.isEmpty() ? Constructors.create(type) : Constructors.create(type, objects.getLast());
            copyInjectedFields(original, copy);
            objects.add(copy);
        }
    }

    /** Copies the fields that only an extension can have set, such as a {@code @TempDir}. */
    private void copyInjectedFields(Object original, Object copy) throws ReflectiveOperationException {
        for (Class<?> type = original.getClass(); type != Object.class; type = type.getSuperclass()) {
            for (Field source : type.getDeclaredFields()) {
                if (Modifier.isStatic(source.getModifiers()) || source.getAnnotations().length == 0) {
                    continue;
                }
                Field target = loader.reload(type).getDeclaredField(source.getName());
                source.setAccessible(true);
                target.setAccessible(true);
                Object value = source.get(original);
                if (value != null && target.get(copy) == null) {
                    target.set(copy, shared(value, target.getType(), "field " + source.getName()));
                }
            }
        }
    }

    /** Calls the methods as JUnit does: all of {@code after} run even if an earlier method fails. */
    void run(List<Step> beforeAndTest, List<Step> after) throws Exception {
        Throwable failure = null;
        for (Step step : beforeAndTest) {
            failure = failure == null ? invoke(step) : failure;
        }
        for (Step step : after) {
            Throwable further = invoke(step);
            if (failure == null) {
                failure = further;
            } else if (further != null && further != failure) {
                failure.addSuppressed(further);
            }
        }
        if (failure != null) {
            throw Constructors.unwrap(new InvocationTargetException(failure));
        }
    }

    /** Returns what the method throws, or null. An error that ends the run, rather than the test, is rethrown. */
    private @Nullable Throwable invoke(Step step) throws Exception {
        Class<?>[] types = Arrays.stream(step.method.getParameterTypes())
                .map(loader::reload)
                .toArray(Class<?>[]::new);
        Method method = loader.reload(step.method.getDeclaringClass()).getDeclaredMethod(step.method.getName(), types);
        method.setAccessible(true);
        @Nullable Object[] arguments = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            arguments[i] = RunParameters.supports(types[i])
                    ? RunParameters.resolve(types[i], instances)
                    : shared(
                            step.arguments.get(i), types[i], "parameter " + (i + 1) + " of " + method.getName() + "()");
        }
        try {
            method.invoke(objects.get(step.target), arguments);
            return null;
        } catch (InvocationTargetException e) {
            return e.getCause() instanceof AssertionError failed ? failed : Constructors.unwrap(e);
        }
    }

    /** Returns a value of an extension, if the run's classes can use it. */
    private static @Nullable Object shared(@Nullable Object value, Class<?> type, String site) {
        if (value == null || type.isPrimitive() || type.isInstance(value)) {
            return value;
        }
        throw new ExtensionConfigurationException("Cannot inject " + type.getSimpleName() + " into " + site
                + ", because " + TestClasses.REASON + ". Create the object in the test, or get a bean with"
                + " instance.call(() -> instance.bean(..))");
    }
}

package io.clusterjar.agent.internal.statics;

import static java.lang.invoke.MethodType.methodType;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.VarHandle;
import java.lang.invoke.VarHandle.AccessMode;
import java.lang.reflect.Field;
import java.util.Objects;

/**
 * Replaces handles to static fields that have a value per process, because their declared fields are unused. Each
 * access through such a handle reaches the value of the calling process.
 */
public final class HandleHooks {
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";
    private static final String BY_NAME = "(Ljava/lang/Class;Ljava/lang/String;Ljava/lang/Class;)";
    private static final String BY_FIELD = "(Ljava/lang/reflect/Field;)";
    private static final String METHOD_HANDLE = "Ljava/lang/invoke/MethodHandle;";
    private static final String VAR_HANDLE = "Ljava/lang/invoke/VarHandle;";

    private HandleHooks() {}

    static void register(Rules rules) {
        redirect(rules, "findStaticGetter", BY_NAME + METHOD_HANDLE);
        redirect(rules, "findStaticSetter", BY_NAME + METHOD_HANDLE);
        redirect(rules, "findStaticVarHandle", BY_NAME + VAR_HANDLE);
        redirect(rules, "unreflectGetter", BY_FIELD + METHOD_HANDLE);
        redirect(rules, "unreflectSetter", BY_FIELD + METHOD_HANDLE);
        redirect(rules, "unreflectVarHandle", BY_FIELD + VAR_HANDLE);
    }

    private static void redirect(Rules rules, String method, String descriptor) {
        rules.redirect(LOOKUP + method + descriptor, HandleHooks.class, method);
    }

    public static MethodHandle findStaticGetter(Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws NoSuchFieldException, IllegalAccessException {
        MethodHandle original = lookup.findStaticGetter(owner, name, type);
        return accessor(MethodHandles.reflectAs(Field.class, original), original, AccessMode.GET);
    }

    public static MethodHandle findStaticSetter(Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws NoSuchFieldException, IllegalAccessException {
        MethodHandle original = lookup.findStaticSetter(owner, name, type);
        return accessor(MethodHandles.reflectAs(Field.class, original), original, AccessMode.SET);
    }

    public static VarHandle findStaticVarHandle(Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws NoSuchFieldException, IllegalAccessException {
        VarHandle original = lookup.findStaticVarHandle(owner, name, type);
        Field field = MethodHandles.reflectAs(Field.class, lookup.findStaticGetter(owner, name, type));
        return StaticsHooks.isPerProcess(field) ? handleOf(field) : original;
    }

    public static MethodHandle unreflectGetter(Lookup lookup, Field field) throws IllegalAccessException {
        return accessor(field, lookup.unreflectGetter(field), AccessMode.GET);
    }

    public static MethodHandle unreflectSetter(Lookup lookup, Field field) throws IllegalAccessException {
        return accessor(field, lookup.unreflectSetter(field), AccessMode.SET);
    }

    public static VarHandle unreflectVarHandle(Lookup lookup, Field field) throws IllegalAccessException {
        VarHandle original = lookup.unreflectVarHandle(field);
        return StaticsHooks.isPerProcess(field) ? handleOf(field) : original;
    }

    private static MethodHandle accessor(Field field, MethodHandle original, AccessMode mode) {
        return StaticsHooks.isPerProcess(field) ? handleOf(field).toMethodHandle(mode) : original;
    }

    /** Returns a handle to {@code cellOf(field)[0]}. */
    private static VarHandle handleOf(Field field) {
        Task task = Task.leave();
        try {
            Class<?> cellType = field.getType().arrayType();
            MethodHandle cell = MethodHandles.lookup()
                    .findStatic(HandleHooks.class, "cellOf", methodType(Object.class, Field.class))
                    .bindTo(field)
                    .asType(methodType(cellType));
            VarHandle first = MethodHandles.insertCoordinates(MethodHandles.arrayElementVarHandle(cellType), 1, 0);
            return MethodHandles.collectCoordinates(first, 0, cell);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("clusterjar-agent cannot create a handle to " + field, e);
        } finally {
            Task.reenter(task);
        }
    }

    @SuppressWarnings("UnusedMethod") // called through a handle
    private static Object cellOf(Field field) {
        StaticValues values = Objects.requireNonNull(StaticsHooks.valuesOf(field));
        synchronized (values) {
            return values.cell(values.indexOf(field.getName()), field.getType());
        }
    }
}

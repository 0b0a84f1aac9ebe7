package io.clusterjar.frameworks;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An object of a client library, or null, with access to its members by name. A missing member causes an
 * {@link IllegalStateException}. Two instances are equal if their values are.
 */
public record Reflected(@Nullable Object value) {
    public boolean isNull() {
        return value == null;
    }

    public boolean isTrue() {
        return as(Boolean.class);
    }

    public <T> T as(Class<T> type) {
        return type.cast(Objects.requireNonNull(value));
    }

    /** Returns true if the class of the value, or a superclass, has this simple name. */
    public boolean isA(String simpleName) {
        // getSimpleName() loads the enclosing class, which may need an absent library.
        return classes().stream()
                .map(Class::getName)
                .anyMatch(name -> name.endsWith("." + simpleName) || name.endsWith("$" + simpleName));
    }

    public boolean hasField(String name) {
        return findField(name).isPresent();
    }

    /** Reads a field. Several names are the alternatives of different versions. */
    public Reflected field(String... names) {
        try {
            return new Reflected(requireField(names).get(value));
        } catch (IllegalAccessException e) {
            throw failure(e);
        }
    }

    /** Reads the first field of a type, such as a variable that a lambda has captured. */
    public Reflected fieldOfType(Class<?> type) {
        return field(Arrays.stream(as(Object.class).getClass().getDeclaredFields())
                .filter(field -> type.isAssignableFrom(field.getType()))
                .map(Field::getName)
                .findFirst()
                .orElse(type.getSimpleName()));
    }

    /** Writes a field that is not final. */
    public void set(String name, @Nullable Object newValue) {
        Field field = requireField(name);
        if (Modifier.isFinal(field.getModifiers())) {
            throw failure(new IllegalAccessException(qualified(name) + " is final"));
        }
        try {
            field.set(value, newValue);
        } catch (IllegalAccessException e) {
            throw failure(e);
        }
    }

    /** Writes a final field for the named feature. From JDK 26, the JVM warns or refuses, so no cleanup uses this. */
    public void setFinal(String name, Object newValue, String feature) {
        try {
            requireField(name).set(value, newValue);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(
                    feature + " requires a write to the final field " + qualified(name)
                            + ", which this JVM refuses. Start it with --enable-final-field-mutation=ALL-UNNAMED",
                    e);
        }
    }

    /** Calls the method that accepts the arguments, which may be {@code Reflected}. */
    public Reflected call(String name, Object... arguments) {
        Object[] values = unwrap(arguments);
        try {
            return new Reflected(requireMethod(name, values).invoke(value, values));
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    /** Creates an instance of another class of the same library. */
    public Reflected create(String className, Object... arguments) {
        Object[] values = unwrap(arguments);
        try {
            for (Constructor<?> constructor : load(className).getDeclaredConstructors()) {
                if (accepts(constructor, values)) {
                    return new Reflected(constructor.newInstance(values));
                }
            }
            throw new NoSuchMethodException(className + ".<init>");
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    /** Reads a constant of another class of the same library. */
    public Reflected constant(String className, String name) {
        try {
            return new Reflected(load(className).getField(name).get(null));
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    /** Returns a copy of the elements of a collection, or of the values of a map. */
    public List<Reflected> elements() {
        Collection<?> elements = value instanceof Map<?, ?> map ? map.values() : as(Collection.class);
        return Arrays.stream(elements.toArray()).map(Reflected::new).toList();
    }

    private Class<?> load(String className) throws ClassNotFoundException {
        return Class.forName(className, true, as(Object.class).getClass().getClassLoader());
    }

    private List<Class<?>> classes() {
        List<Class<?>> classes = new ArrayList<>();
        for (Class<?> type = value == null ? null : value.getClass(); type != null; type = type.getSuperclass()) {
            classes.add(type);
        }
        return classes;
    }

    private Optional<Field> findField(String... names) {
        for (Class<?> type : classes()) {
            for (Field field : type.getDeclaredFields()) {
                if (Arrays.asList(names).contains(field.getName()) && field.trySetAccessible()) {
                    return Optional.of(field);
                }
            }
        }
        return Optional.empty();
    }

    private Field requireField(String... names) {
        Optional<Field> field = findField(names);
        if (field.isEmpty()) {
            throw failure(new NoSuchFieldException(qualified(names[0])));
        }
        return field.get();
    }

    /** Also searches the interfaces, because a class in a named module, such as Netty's, may not be accessible. */
    private Method requireMethod(String name, Object[] arguments) throws NoSuchMethodException {
        List<Class<?>> types = classes();
        for (int i = 0; i < types.size(); i++) {
            for (Method method : types.get(i).getDeclaredMethods()) {
                if (method.getName().equals(name) && accepts(method, arguments)) {
                    return method;
                }
            }
            Collections.addAll(types, types.get(i).getInterfaces());
        }
        throw new NoSuchMethodException(qualified(name));
    }

    private static Object[] unwrap(Object[] arguments) {
        Object[] values = new Object[arguments.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments[i] instanceof Reflected wrapped ? wrapped.as(Object.class) : arguments[i];
        }
        return values;
    }

    private static boolean accepts(Executable executable, Object[] arguments) {
        MethodType boxed = MethodType.methodType(void.class, executable.getParameterTypes())
                .wrap();
        boolean matches = boxed.parameterCount() == arguments.length;
        for (int i = 0; matches && i < arguments.length; i++) {
            matches = boxed.parameterType(i).isInstance(arguments[i]);
        }
        return matches && executable.trySetAccessible();
    }

    private String qualified(String member) {
        return (value == null ? "null" : value.getClass().getName()) + "." + member;
    }

    private static RuntimeException failure(ReflectiveOperationException e) {
        if (e instanceof InvocationTargetException) {
            return e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
        return new IllegalStateException("This version of the library is not supported: " + e, e);
    }
}

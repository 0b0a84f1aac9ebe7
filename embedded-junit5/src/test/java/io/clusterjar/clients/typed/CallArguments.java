package io.clusterjar.clients.typed;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Builds the arguments of a call from the words and numbers of its {@link CallTable} line, according to the parameter
 * types.
 */
final class CallArguments {
    private final Map<String, Function<CallArguments, Object>> factories;
    private final List<String> words;
    private final List<String> numbers;
    private final List<String> received = new ArrayList<>();
    private final Method method;
    private Type type = Object.class;
    private int word;
    private int number;

    /** Factories for client-specific types, by simple type name. */
    static final class Factories {
        private final Map<String, Function<CallArguments, Object>> factories = new HashMap<>();

        Factories add(Class<?> type, Function<CallArguments, Object> factory) {
            factories.put(type.getSimpleName(), factory);
            return this;
        }
    }

    CallArguments(Factories factories, Method method, List<String> words, List<String> numbers) {
        this.factories = factories.factories;
        this.method = method;
        this.words = words;
        this.numbers = numbers;
    }

    Object[] build() throws ReflectiveOperationException {
        Type[] types = method.getGenericParameterTypes();
        Class<?>[] raw = method.getParameterTypes();
        Object[] arguments = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            arguments[i] = argument(types[i], raw[i]);
        }
        return arguments;
    }

    /** Returns the values that listener arguments have received. */
    List<String> received() {
        return received;
    }

    String method() {
        return method.getName();
    }

    /** Returns the type of the parameter that is being built. */
    Type type() {
        return type;
    }

    String nextWord() {
        if (word == words.size()) {
            throw new AssertionError("the line has too few words: " + words);
        }
        return words.get(word++);
    }

    List<String> remainingWords() {
        List<String> rest = words.subList(word, words.size());
        word = words.size();
        return rest;
    }

    /** Returns the next number, or 1 if none is left. */
    double nextNumber() {
        return number < numbers.size() ? Double.parseDouble(numbers.get(number++)) : 1;
    }

    private Object argument(Type type, Class<?> raw) throws ReflectiveOperationException {
        this.type = type;
        Function<CallArguments, Object> factory = factories.get(raw.getSimpleName());
        if (factory != null) {
            return factory.apply(this);
        }
        if (raw == String.class || raw == Object.class) {
            return nextWord();
        }
        if (raw == byte[].class) {
            return bytes(nextWord());
        }
        Object simple = simple(raw);
        if (simple != null) {
            return simple;
        }
        if (raw == List.class) {
            return List.copyOf(remainingWords());
        }
        if (raw.isArray()) {
            return array(type, raw.getComponentType());
        }
        if (raw == Map.class) {
            return map((ParameterizedType) type);
        }
        if (raw.isEnum()) {
            return raw.getEnumConstants()[0];
        }
        if (raw.getSimpleName().endsWith("Channel")) {
            return listener(raw);
        }
        return newInstance(raw);
    }

    private Object simple(Class<?> raw) {
        if (raw == boolean.class) {
            return nextNumber() != 0;
        }
        if (raw == double.class) {
            return nextNumber();
        }
        if (raw == int.class) {
            return (int) nextNumber();
        }
        if (raw == long.class) {
            return (long) nextNumber();
        }
        if (raw == Duration.class) {
            return Duration.ofSeconds((long) nextNumber());
        }
        if (raw == Instant.class) {
            return Instant.ofEpochSecond((long) nextNumber());
        }
        return raw == Date.class ? Date.from(Instant.ofEpochSecond((long) nextNumber())) : null;
    }

    /** Builds an array from the remaining words. In an {@code Object[]}, decimal fractions become doubles. */
    private Object array(Type type, Class<?> component) throws ReflectiveOperationException {
        if (component == Object.class && !(type instanceof GenericArrayType)) {
            return remainingWords().stream().map(CallArguments::parseIfDecimal).toArray();
        }
        List<Object> elements = new ArrayList<>();
        Type inner = type instanceof GenericArrayType array ? array.getGenericComponentType() : component;
        while (word < words.size()) {
            elements.add(component == Map.Entry.class ? entry((ParameterizedType) inner) : argument(inner, component));
        }
        Object array = Array.newInstance(component, elements.size());
        for (int i = 0; i < elements.size(); i++) {
            Array.set(array, i, elements.get(i));
        }
        return array;
    }

    private static Object parseIfDecimal(String word) {
        return word.matches("-?\\d+\\.\\d+") ? (Object) Double.valueOf(word) : word;
    }

    private Map<Object, Object> map(ParameterizedType type) throws ReflectiveOperationException {
        Map<Object, Object> map = new LinkedHashMap<>();
        while (word < words.size()) {
            Map.Entry<Object, Object> entry = entry(type);
            map.put(entry.getKey(), entry.getValue());
        }
        return map;
    }

    private Map.Entry<Object, Object> entry(ParameterizedType type) throws ReflectiveOperationException {
        Object key = part(type.getActualTypeArguments()[0]);
        return Map.entry(key, part(type.getActualTypeArguments()[1]));
    }

    private Object part(Type type) throws ReflectiveOperationException {
        if (type == Double.class) {
            return Double.valueOf(nextWord());
        }
        return argument(type, type instanceof Class<?> raw ? raw : Object.class);
    }

    /** Creates a listener that records its calls. */
    private Object listener(Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("hashCode")
                        ? (Object) System.identityHashCode(self)
                        : method.getName().equals("equals") ? (Object) (self == arguments[0]) : "a listener";
            }
            received.add(ResultFormatter.format(arguments, false));
            return null;
        });
    }

    /** Creates an options object with default values. */
    private static Object newInstance(Class<?> type) throws ReflectiveOperationException {
        for (Constructor<?> constructor : type.getConstructors()) {
            if (constructor.getParameterCount() == 0) {
                return constructor.newInstance();
            }
        }
        throw new AssertionError("nobody says how to make a " + type.getName());
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Invokes a method and unwraps its exception. */
    static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}

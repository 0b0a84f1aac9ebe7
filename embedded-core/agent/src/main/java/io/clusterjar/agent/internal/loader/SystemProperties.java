package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The system properties of one process: a copy of the JVM's, overlaid with those of the class loader. A library's
 * static initializer runs once per loader, so its changes also go to the loader. The JDK sees neither.
 */
public final class SystemProperties {
    private static final String STRING = "Ljava/lang/String;";
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private Properties values = copy();

    private SystemProperties() {}

    /** Registers the rules. */
    public static void register(Rules rules) {
        redirect(rules, "System", "getProperty", STRING, STRING);
        redirect(rules, "System", "getProperty", STRING + STRING, STRING);
        redirect(rules, "System", "setProperty", STRING + STRING, STRING);
        redirect(rules, "System", "clearProperty", STRING, STRING);
        redirect(rules, "System", "getProperties", "", "Ljava/util/Properties;");
        redirect(rules, "System", "setProperties", "Ljava/util/Properties;", "V");
        redirect(rules, "Boolean", "getBoolean", STRING, "Z");
        for (String fallback : new String[] {"", "I", "Ljava/lang/Integer;"}) {
            redirect(rules, "Integer", "getInteger", STRING + fallback, "Ljava/lang/Integer;");
        }
        for (String fallback : new String[] {"", "J", "Ljava/lang/Long;"}) {
            redirect(rules, "Long", "getLong", STRING + fallback, "Ljava/lang/Long;");
        }
    }

    private static void redirect(Rules rules, String owner, String name, String parameters, String result) {
        rules.redirect(
                "java/lang/" + owner + "." + name + "(" + parameters + ")" + result, SystemProperties.class, name);
    }

    public static Properties getProperties() {
        Task task = Task.running();
        return task == null ? copy() : of(task).values;
    }

    public static void setProperties(@Nullable Properties properties) {
        Task task = Task.running();
        if (task != null) {
            of(task).values = properties == null ? copy() : properties;
        } else if (properties != null) {
            properties.stringPropertyNames().forEach(key -> setProperty(key, properties.getProperty(key)));
        }
    }

    public static @Nullable String getProperty(String key) {
        return getProperties().getProperty(checked(key));
    }

    public static @Nullable String getProperty(String key, @Nullable String fallback) {
        return getProperties().getProperty(checked(key), fallback);
    }

    public static @Nullable String setProperty(String key, String value) {
        String previous = (String) getProperties().setProperty(checked(key), value);
        ApplicationLoader loader = Task.current() == null ? callingLoader() : null;
        if (loader != null) {
            loader.properties().put(key, value);
        }
        return previous;
    }

    public static @Nullable String clearProperty(String key) {
        String previous = (String) getProperties().remove(checked(key));
        ApplicationLoader loader = Task.current() == null ? callingLoader() : null;
        if (loader != null) {
            loader.properties().remove(key);
        }
        return previous;
    }

    public static boolean getBoolean(@Nullable String key) {
        return Boolean.TRUE.equals(parse(key, Boolean::valueOf, null));
    }

    public static @Nullable Integer getInteger(@Nullable String key) {
        return parse(key, Integer::decode, null);
    }

    public static @Nullable Integer getInteger(@Nullable String key, int fallback) {
        return parse(key, Integer::decode, fallback);
    }

    public static @Nullable Integer getInteger(@Nullable String key, @Nullable Integer fallback) {
        return parse(key, Integer::decode, fallback);
    }

    public static @Nullable Long getLong(@Nullable String key) {
        return parse(key, Long::decode, null);
    }

    public static @Nullable Long getLong(@Nullable String key, long fallback) {
        return parse(key, Long::decode, fallback);
    }

    public static @Nullable Long getLong(@Nullable String key, @Nullable Long fallback) {
        return parse(key, Long::decode, fallback);
    }

    private static <T> @Nullable T parse(@Nullable String key, Function<String, T> parser, @Nullable T fallback) {
        String text = key == null || key.isEmpty() ? null : getProperty(key);
        try {
            return text == null ? fallback : parser.apply(text);
        } catch (NumberFormatException _) {
            return fallback; // as Integer.getInteger specifies
        }
    }

    private static String checked(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("key can't be empty");
        }
        return key;
    }

    private static SystemProperties of(Task task) {
        return task.process().attachment(SystemProperties.class, _ -> new SystemProperties());
    }

    private static Properties copy() {
        Task task = Task.leave();
        try {
            Properties copy = (Properties) System.getProperties().clone();
            ApplicationLoader loader = callingLoader();
            copy.putAll(loader == null ? Map.of() : loader.properties());
            return copy;
        } finally {
            Task.reenter(task);
        }
    }

    /** Returns null if the hook is a method reference that is the entire body of a thread. */
    private static @Nullable ApplicationLoader callingLoader() {
        return STACK.walk(
                frames -> frames.map(frame -> frame.getDeclaringClass().getClassLoader())
                        .filter(ApplicationLoader.class::isInstance)
                        .map(ApplicationLoader.class::cast)
                        .findFirst()
                        .orElse(null));
    }
}

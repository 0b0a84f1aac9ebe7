package io.clusterjar.chronicle.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the JVM requirements of Chronicle Map, which itself fails late and with unclear errors. It needs access to JDK
 * packages, and the Java compiler even if it compiles nothing.
 */
final class JvmFlags {
    /** The flags that Chronicle Map 2026.1 needs for a persisted map. */
    private static final List<Flag> REQUIRED = List.of(
            new Flag("add-opens", "java.base", "java.lang"),
            new Flag("add-opens", "java.base", "java.lang.reflect"),
            new Flag("add-opens", "java.base", "sun.nio.ch"),
            new Flag("add-exports", "java.base", "jdk.internal.ref"));

    /** Also required if Chronicle has to compile a class. */
    private static final Flag COMPILER_FLAG = new Flag("add-exports", "jdk.compiler", "com.sun.tools.javac.file");

    /** Suppresses the JVM's warning about Chronicle's use of {@code sun.misc.Unsafe}. */
    private static final String ALLOW_UNSAFE = "--sun-misc-unsafe-memory-access=allow";

    private JvmFlags() {}

    private record Flag(String option, String module, String packageName) {
        boolean isSetFor(Module user) {
            Optional<Module> owner = ModuleLayer.boot().findModule(module);
            return owner.isPresent()
                    && (option.equals("add-opens")
                            ? owner.get().isOpen(packageName, user)
                            : owner.get().isExported(packageName, user));
        }

        String text(Module user) {
            String name = user.isNamed() ? user.getName() : "ALL-UNNAMED";
            return "--" + option + "=" + module + "/" + packageName + "=" + name;
        }
    }

    /** Throws if the JDK lacks an internal class that every map uses. JDK 26 removed it. */
    static void checkJdk() {
        if (Class.forName(Object.class.getModule(), "jdk.internal.ref.Cleaner") == null) {
            throw new IllegalStateException("Chronicle storage does not work on JDK "
                    + Runtime.version().feature()
                    + ", so use JDK 25 or, if the data has an AOF and fits in the heap, open the same directory"
                    + " without Chronicle storage and with appendonly yes");
        }
    }

    /**
     * Checks the requirements for the module {@code user}.
     *
     * @param compiles true if Chronicle has to compile a class
     * @throws IllegalStateException if one is not met; the message lists the required flags
     */
    static void check(Module user, boolean compiles) {
        if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
            throw new IllegalStateException("Chronicle Map requires the Java compiler. Run on "
                    + "a JDK, or add the module jdk.compiler to the runtime image.");
        }
        if (needed(compiles).stream().anyMatch(flag -> !flag.isSetFor(user))) {
            throw new IllegalStateException("Chronicle Map requires these JVM flags:\n" + line(user, compiles)
                    + "\nPass them to java, set them in JDK_JAVA_OPTIONS, or declare Add-Opens and Add-Exports in the "
                    + "manifest of an executable jar.");
        }
    }

    private static List<Flag> needed(boolean compiles) {
        List<Flag> needed = new ArrayList<>(REQUIRED);
        if (compiles) {
            needed.add(COMPILER_FLAG);
        }
        return needed;
    }

    /** Returns the {@code java} arguments that are needed to run without warnings. */
    static String line(Module user, boolean compiles) {
        List<String> all = new ArrayList<>();
        needed(compiles).forEach(flag -> all.add(flag.text(user)));
        all.add(ALLOW_UNSAFE);
        return String.join(" ", all);
    }
}

package io.clusterjar.engine.config;

import org.jspecify.annotations.Nullable;

/** Recognises the lower-case names that belong to modules, whether they are loaded or not. */
public final class Modules {
    /** The module that is built into Redis 8. */
    public static final String VECTOR_SET = KnownModule.VECTOR_SET.title();

    private Modules() {}

    /** Returns the title of the well-known module that has this command, or null. */
    public static @Nullable String ofCommand(String command) {
        KnownModule module = KnownModule.ofCommand(command);
        return module == null ? null : module.title();
    }

    /** Returns true for a name of the form {@code module.parameter}, and for those of the modules of Redis 8. */
    public static boolean hasParameter(String name) {
        return name.contains(".") || KnownModule.ofParameter(name) != null;
    }
}

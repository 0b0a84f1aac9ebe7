package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/** The flags that scripts and functions declare, as bits. */
public final class ScriptFlag {
    public static final int NO_WRITES = 1;
    /** Runs even if the node is out of memory. */
    public static final int ALLOW_OOM = 1 << 1;
    /** Runs on a stale replica that otherwise rejects commands. */
    public static final int ALLOW_STALE = 1 << 2;

    public static final int NO_CLUSTER = 1 << 3;
    public static final int ALLOW_CROSS_SLOT_KEYS = 1 << 4;
    /**
     * The script has no shebang, so each of its commands is checked when it is called
     * ({@code SCRIPT_FLAG_EVAL_COMPAT_MODE}).
     */
    public static final int EVAL_COMPAT_MODE = 1 << 5;

    private static final String[] NAMES = {
        "no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys"
    };

    private ScriptFlag() {}

    /** Returns the flag with the given name, or 0. */
    public static int of(String name) {
        for (int i = 0; i < NAMES.length; i++) {
            if (NAMES[i].equals(name)) {
                return 1 << i;
            }
        }
        return 0;
    }

    /** Returns the name of a flag, or null for {@link #EVAL_COMPAT_MODE}. */
    public static @Nullable String name(int flag) {
        int index = Integer.numberOfTrailingZeros(flag);
        return index < NAMES.length ? NAMES[index] : null;
    }

    /** Applies script flags to the command's flags, like {@code scriptFlagsToCmdFlags}. */
    public static int toCommandFlags(int flags, int commandFlags) {
        if ((flags & EVAL_COMPAT_MODE) != 0) {
            return commandFlags;
        }
        int effective = commandFlags
                & ~(CommandFlag.STALE | CommandFlag.DENYOOM | CommandFlag.WRITE | CommandFlag.MAY_REPLICATE);
        if ((flags & (ALLOW_OOM | NO_WRITES)) == 0) {
            effective |= CommandFlag.DENYOOM;
        }
        if ((flags & NO_WRITES) == 0) {
            effective |= CommandFlag.WRITE;
        }
        return (flags & ALLOW_STALE) == 0 ? effective : effective | CommandFlag.STALE;
    }
}

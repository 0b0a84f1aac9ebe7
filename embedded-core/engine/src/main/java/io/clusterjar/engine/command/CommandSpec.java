package io.clusterjar.engine.command;

import java.util.List;

/** The metadata of one command: the single source for {@code COMMAND}, ACL rules, redirects and command checks. */
public final class CommandSpec {
    private final String name;
    private final int arity;
    private final int flags;
    private final int categories;
    private final List<KeySpec> keys;
    private final int singleKeyIndex;

    private CommandSpec(String name, int arity, int flags, int categories, List<KeySpec> keys) {
        this.name = name;
        this.arity = arity;
        this.flags = flags;
        this.categories = categories;
        this.keys = keys;
        singleKeyIndex = has(CommandFlag.MOVABLEKEYS) ? 0 : findSingleKeyIndex(keys);
    }

    /** Creates a specification. As in Redis, the flags imply further ACL categories. */
    public static CommandSpec of(String name, int arity, int flags, int categories, KeySpec... keys) {
        return new CommandSpec(name, arity, flags, AclCategory.withImplicit(flags, categories), List.of(keys));
    }

    private static int findSingleKeyIndex(List<KeySpec> keys) {
        if (keys.size() == 1
                && !(keys.get(0) instanceof KeySpec.Custom)
                && keys.get(0).reported() instanceof KeySpec.Range range
                && range.last() == 0) {
            return range.index();
        }
        return 0;
    }

    /** Returns the lower-case name. A subcommand is named {@code container|sub}. */
    public String name() {
        return name;
    }

    /** Returns the argument count, including the command name. A negative value is a minimum. */
    public int arity() {
        return arity;
    }

    /** Returns the {@link CommandFlag} bits. */
    public int flags() {
        return flags;
    }

    /** Returns the explicit and implied {@link AclCategory} bits. */
    public int categories() {
        return categories;
    }

    public List<KeySpec> keys() {
        return keys;
    }

    /** Returns the argument index of the key if there is exactly one, at a fixed position; otherwise 0. */
    public int singleKeyIndex() {
        return singleKeyIndex;
    }

    /** Returns true if the command can have keys and is therefore subject to cluster redirects. */
    public boolean hasKeys() {
        return !keys.isEmpty() || has(CommandFlag.MOVABLEKEYS);
    }

    public boolean acceptsArgCount(int count) {
        return arity >= 0 ? count == arity : count >= -arity;
    }

    /** Returns true if all bits of {@code flag} are set. */
    public boolean has(int flag) {
        return (flags & flag) == flag;
    }

    @Override
    public String toString() {
        return name;
    }
}

package io.clusterjar.internal.launch;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the requests of an in-process client, using the nodes' command table: their slot, and their effect on the
 * connection. Confined to one thread.
 */
public final class RequestClassifier {
    /** Size of a lookup cache, indexed by first letter and length, that avoids allocating for repeated commands. */
    private static final int CACHE_SIZE = 64;

    private static final Entry UNKNOWN = new Entry(null, Effect.NONE);

    private static final Map<String, Effect> EFFECTS = Map.ofEntries(
            Map.entry("multi", Effect.PINS),
            Map.entry("watch", Effect.PINS),
            Map.entry("exec", Effect.UNPINS),
            Map.entry("discard", Effect.UNPINS),
            Map.entry("reset", Effect.UNPINS),
            Map.entry("unwatch", Effect.UNPINS),
            Map.entry("asking", Effect.CHANGES_STATE),
            Map.entry("readonly", Effect.CHANGES_STATE),
            Map.entry("readwrite", Effect.CHANGES_STATE),
            Map.entry("hello", Effect.CHANGES_STATE),
            Map.entry("auth", Effect.CHANGES_STATE),
            Map.entry("select", Effect.CHANGES_STATE),
            Map.entry("wait", Effect.DEPENDS_ON_WRITES),
            Map.entry("waitaof", Effect.DEPENDS_ON_WRITES),
            Map.entry("client|setname", Effect.SETS_METADATA),
            Map.entry("client|setinfo", Effect.SETS_METADATA),
            Map.entry("client|no-evict", Effect.SETS_METADATA),
            Map.entry("client|no-touch", Effect.SETS_METADATA),
            Map.entry("subscribe", Effect.STREAMS),
            Map.entry("psubscribe", Effect.STREAMS),
            Map.entry("ssubscribe", Effect.STREAMS),
            Map.entry("unsubscribe", Effect.STREAMS),
            Map.entry("punsubscribe", Effect.STREAMS),
            Map.entry("sunsubscribe", Effect.STREAMS),
            Map.entry("monitor", Effect.STREAMS),
            Map.entry("sync", Effect.STREAMS),
            Map.entry("psync", Effect.STREAMS),
            Map.entry("script|debug", Effect.STREAMS),
            Map.entry("client|reply", Effect.STREAMS));

    /** The effect of a command on its connection. */
    public enum Effect {
        /** No effect on later commands. */
        NONE,
        /** Changes how later commands are interpreted. */
        CHANGES_STATE,
        /** No effect, but depends on the connection's earlier writes. */
        DEPENDS_ON_WRITES,
        /** Sets client metadata that does not affect later commands. */
        SETS_METADATA,
        /** Starts a transaction or watch, which pins the connection until {@link #UNPINS}. */
        PINS,
        /** Ends a transaction or watch. */
        UNPINS,
        /** Breaks the pairing of requests and replies. */
        STREAMS
    }

    /** A command and its subcommands, if any. */
    private static final class Entry {
        private final @Nullable CommandSpec spec;
        private final Effect effect;
        private @Nullable Map<String, Entry> subcommands;

        Entry(@Nullable CommandSpec spec, Effect effect) {
            this.spec = spec;
            this.effect = effect;
        }

        void add(String name, Entry subcommand) {
            if (subcommands == null) {
                subcommands = new HashMap<>();
            }
            subcommands.put(name, subcommand);
        }
    }

    private final Map<String, Entry> commands = new HashMap<>();
    private final byte[][] cachedNames = new byte[CACHE_SIZE][];
    private final Entry[] cached = new Entry[CACHE_SIZE];
    private final KeyFinder finder = new KeyFinder();
    private Entry last = UNKNOWN;

    /** Creates a classifier. Subcommands must follow their containers in {@code table}. */
    public RequestClassifier(List<CommandSpec> table) {
        for (CommandSpec spec : table) {
            String name = spec.name().toLowerCase(Locale.ROOT); // some modules register upper-case names
            Entry command = new Entry(spec, EFFECTS.getOrDefault(name, Effect.NONE));
            Entry container = commands.get(name.substring(0, Math.max(0, name.indexOf('|'))));
            if (container == null) {
                commands.put(name, command);
            } else {
                container.add(name.substring(name.indexOf('|') + 1), command);
            }
        }
    }

    /** Looks up a request and returns its effect. */
    public Effect classify(byte[][] args) {
        byte[] name = args[0];
        int cacheIndex = name.length == 0 ? 0 : (name[0] * 31 + name.length) & (CACHE_SIZE - 1);
        if (!Arrays.equals(name, cachedNames[cacheIndex])) {
            cachedNames[cacheIndex] = name.clone();
            cached[cacheIndex] = commands.getOrDefault(lower(name), UNKNOWN);
        }
        Entry entry = cached[cacheIndex];
        if (entry.subcommands != null && args.length > 1) {
            entry = entry.subcommands.getOrDefault(lower(args[1]), UNKNOWN);
        }
        last = entry;
        return entry.effect;
    }

    static String lower(byte[] arg) {
        return new String(arg, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
    }

    /** Returns true if the last classified request writes, or runs a script that may write. */
    public boolean mayWrite() {
        CommandSpec spec = last.spec;
        return spec != null
                && (spec.has(CommandFlag.WRITE)
                        || spec.has(CommandFlag.MAY_REPLICATE) && (spec.categories() & AclCategory.SCRIPTING) != 0);
    }

    /** Returns true if the last classified request runs a script or a function, which can return any error. */
    public boolean runsScript() {
        CommandSpec spec = last.spec;
        return spec != null && spec.hasKeys() && (spec.categories() & AclCategory.SCRIPTING) != 0;
    }

    /** Returns true if the last classified request only reads data, so that it is safe to repeat. */
    public boolean isReadOnly() {
        CommandSpec spec = last.spec;
        return spec != null && spec.has(CommandFlag.READONLY);
    }

    /** Returns the slot of the first key of the last classified request, or -1 if it has no key. */
    public int slotOf(byte[][] args) {
        CommandSpec spec = last.spec;
        if (spec == null || !spec.hasKeys()) {
            return -1;
        }
        int keyIndex = spec.singleKeyIndex();
        if (keyIndex == 0) {
            keyIndex = finder.findEffective(spec, Args.of(args)) == 0 ? 0 : finder.argIndex(0);
        }
        return keyIndex == 0 || keyIndex >= args.length ? -1 : Slots.slotOf(args[keyIndex], 0, args[keyIndex].length);
    }
}

package io.clusterjar.launch;

import io.clusterjar.command.AclCategory;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.command.KeyFinder;
import io.clusterjar.protocol.Args;
import io.clusterjar.slot.Slots;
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
public final class Requests {
    /** Size of a lookup cache, indexed by first letter and length, that avoids allocating for repeated commands. */
    private static final int REMEMBERED = 64;

    private static final Known UNKNOWN = new Known(null, Effect.NONE);

    private static final Map<String, Effect> EFFECTS = Map.ofEntries(
            Map.entry("multi", Effect.BINDS),
            Map.entry("watch", Effect.BINDS),
            Map.entry("exec", Effect.RELEASES),
            Map.entry("discard", Effect.RELEASES),
            Map.entry("reset", Effect.RELEASES),
            Map.entry("unwatch", Effect.RELEASES),
            Map.entry("asking", Effect.CHANGES),
            Map.entry("readonly", Effect.CHANGES),
            Map.entry("readwrite", Effect.CHANGES),
            Map.entry("hello", Effect.CHANGES),
            Map.entry("auth", Effect.CHANGES),
            Map.entry("select", Effect.CHANGES),
            Map.entry("wait", Effect.LOOKS_BACK),
            Map.entry("waitaof", Effect.LOOKS_BACK),
            Map.entry("client|setname", Effect.MARKS),
            Map.entry("client|setinfo", Effect.MARKS),
            Map.entry("client|no-evict", Effect.MARKS),
            Map.entry("client|no-touch", Effect.MARKS),
            Map.entry("subscribe", Effect.TALKS),
            Map.entry("psubscribe", Effect.TALKS),
            Map.entry("ssubscribe", Effect.TALKS),
            Map.entry("unsubscribe", Effect.TALKS),
            Map.entry("punsubscribe", Effect.TALKS),
            Map.entry("sunsubscribe", Effect.TALKS),
            Map.entry("monitor", Effect.TALKS),
            Map.entry("sync", Effect.TALKS),
            Map.entry("psync", Effect.TALKS),
            Map.entry("script|debug", Effect.TALKS),
            Map.entry("client|reply", Effect.TALKS));

    /** The effect of a command on its connection. */
    public enum Effect {
        /** No effect on later commands. */
        NONE,
        /** Changes how later commands are interpreted. */
        CHANGES,
        /** No effect, but depends on the connection's earlier writes. */
        LOOKS_BACK,
        /** Sets client metadata that does not affect later commands. */
        MARKS,
        /** Starts a transaction or watch, which pins the connection until {@link #RELEASES}. */
        BINDS,
        /** Ends a transaction or watch. */
        RELEASES,
        /** Breaks the pairing of requests and replies. */
        TALKS
    }

    /** A command and its subcommands, if any. */
    private static final class Known {
        private final @Nullable CommandSpec spec;
        private final Effect effect;
        private @Nullable Map<String, Known> parts;

        Known(@Nullable CommandSpec spec, Effect effect) {
            this.spec = spec;
            this.effect = effect;
        }

        void add(String name, Known part) {
            if (parts == null) {
                parts = new HashMap<>();
            }
            parts.put(name, part);
        }
    }

    private final Map<String, Known> commands = new HashMap<>();
    private final byte[][] rememberedNames = new byte[REMEMBERED][];
    private final Known[] remembered = new Known[REMEMBERED];
    private final KeyFinder finder = new KeyFinder();
    private Known last = UNKNOWN;

    /** Creates a classifier. Subcommands must follow their containers in {@code table}. */
    public Requests(List<CommandSpec> table) {
        for (CommandSpec spec : table) {
            String name = spec.name();
            Known command = new Known(spec, EFFECTS.getOrDefault(name, Effect.NONE));
            Known container = commands.get(name.substring(0, Math.max(0, name.indexOf('|'))));
            if (container == null) {
                commands.put(name, command);
            } else {
                container.add(name.substring(name.indexOf('|') + 1), command);
            }
        }
    }

    /** Looks up a request and returns its effect. */
    public Effect look(byte[][] words) {
        byte[] name = words[0];
        int place = name.length == 0 ? 0 : (name[0] * 31 + name.length) & (REMEMBERED - 1);
        if (!Arrays.equals(name, rememberedNames[place])) {
            rememberedNames[place] = name.clone();
            remembered[place] = commands.getOrDefault(lower(name), UNKNOWN);
        }
        Known known = remembered[place];
        if (known.parts != null && words.length > 1) {
            known = known.parts.getOrDefault(lower(words[1]), UNKNOWN);
        }
        last = known;
        return known.effect;
    }

    static String lower(byte[] word) {
        return new String(word, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
    }

    /** Returns true if the last classified request writes, or runs a script that may write. */
    public boolean mayWrite() {
        CommandSpec spec = last.spec;
        return spec != null
                && (spec.has(CommandFlag.WRITE)
                        || spec.has(CommandFlag.MAY_REPLICATE) && (spec.categories() & AclCategory.SCRIPTING) != 0);
    }

    /** Returns the slot of the first key of the last classified request, or -1 if it has no key. */
    public int slotOf(byte[][] words) {
        CommandSpec spec = last.spec;
        if (spec == null || !spec.keyed()) {
            return -1;
        }
        int word = spec.soleKey();
        if (word == 0) {
            word = finder.findUsed(spec, Args.of(words)) == 0 ? 0 : finder.word(0);
        }
        return word == 0 || word >= words.length ? -1 : Slots.slotOf(words[word], 0, words[word].length);
    }
}

package io.clusterjar.engine.scripting;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.Args;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The compiled scripts of a node, kept until {@code SCRIPT FLUSH}. Recently used scripts are found without allocation.
 */
final class ScriptCache {
    static final int HEX_DIGITS = 40;
    /** Overhead per script, as Redis reports it. */
    private static final int OVERHEAD_BYTES = 112;

    private static final int RECENT = 256;

    private final Map<String, Script> scripts = new HashMap<>(); // Never iterated.
    private final @Nullable Script[] recentByName = new Script[RECENT];
    private final @Nullable Script[] recentBySource = new Script[RECENT];
    private long bytes;

    /** Finds a script by the case-insensitive SHA-1 in an argument. */
    @Nullable
    Script named(Args args, int word) {
        if (args.length(word) != HEX_DIGITS) {
            return null;
        }
        byte[] buffer = args.buffer();
        int offset = args.offset(word);
        int at = (buffer[offset] & 0x1f) * 31 + buffer[offset + 1] * 7 + buffer[offset + 2] & RECENT - 1;
        Script recent = recentByName[at];
        if (recent != null && args.is(word, recent.name())) {
            return recent;
        }
        Script script = scripts.get(args.text(word).toLowerCase(Locale.ROOT));
        recentByName[at] = script;
        return script;
    }

    /** Finds a recently used script by its source. After a miss, the caller must look it up by SHA-1. */
    @Nullable
    Script recent(Args args, int word) {
        Script script = recentBySource[place(args.buffer(), args.offset(word), args.length(word))];
        return script != null && Bytes.equal(script.source(), args.buffer(), args.offset(word), args.length(word))
                ? script
                : null;
    }

    private static int place(byte[] buffer, int offset, int length) {
        int hash = length;
        for (int i = 1; i <= 8 && i <= length; i++) {
            hash = hash * 31 + buffer[offset + sample(length, i)]; // A few sampled bytes distinguish most scripts.
        }
        return (hash ^ hash >>> 8) & RECENT - 1;
    }

    /** Returns the offset at {@code i} eighths of a text. */
    static int sample(int length, int i) {
        return (int) ((length - 1L) * i / 8);
    }

    @Nullable
    Script named(String name) {
        return scripts.get(name);
    }

    /** Makes a script available to {@link #recent}. */
    void used(Script script) {
        recentBySource[place(script.source(), 0, script.source().length)] = script;
    }

    void add(Script script) {
        if (scripts.put(script.name(), script) == null) {
            bytes += script.source().length + OVERHEAD_BYTES;
        }
    }

    void clear() {
        scripts.clear();
        Arrays.fill(recentByName, null);
        Arrays.fill(recentBySource, null);
        bytes = 0;
    }

    int size() {
        return scripts.size();
    }

    long sizeBytes() {
        return bytes;
    }
}

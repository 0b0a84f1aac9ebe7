package io.clusterjar.engine.scripting;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The compiled scripts of a node, kept until {@code SCRIPT FLUSH} or eviction. Recently used scripts are found without allocation.
 */
final class ScriptCache {
    static final int HEX_DIGITS = 40;
    /** Overhead per script, as Redis reports it. */
    private static final int OVERHEAD_BYTES = 112;

    /** Maximum number of evictable scripts. */
    private static final int MAX_EVICTABLE = 500;

    private static final int RECENT_SLOTS = 256;

    private final Map<String, CompiledScript> scripts = new HashMap<>(); // Iterated only for sorting.
    private final @Nullable CompiledScript[] recentByName = new CompiledScript[RECENT_SLOTS];
    private final @Nullable CompiledScript[] recentBySource = new CompiledScript[RECENT_SLOTS];
    /** The scripts that can be evicted, least recently used first. */
    private final SequencedMap<String, CompiledScript> evictable = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /** Finds a script by the case-insensitive SHA-1 in an argument. */
    @Nullable
    CompiledScript findBySha(Args args, int argIndex) {
        if (args.length(argIndex) != HEX_DIGITS) {
            return null;
        }
        byte[] buffer = args.buffer();
        int offset = args.offset(argIndex);
        int at = (buffer[offset] & 0x1f) * 31 + buffer[offset + 1] * 7 + buffer[offset + 2] & RECENT_SLOTS - 1;
        CompiledScript recent = recentByName[at];
        if (recent != null && args.is(argIndex, recent.name())) {
            return recent;
        }
        CompiledScript script = scripts.get(args.text(argIndex).toLowerCase(Locale.ROOT));
        recentByName[at] = script;
        return script;
    }

    /** Finds a recently used script by its source. After a miss, the caller must look it up by SHA-1. */
    @Nullable
    CompiledScript findRecent(Args args, int argIndex) {
        CompiledScript script = recentBySource[bucket(args.buffer(), args.offset(argIndex), args.length(argIndex))];
        return script != null
                        && Bytes.equal(script.source(), args.buffer(), args.offset(argIndex), args.length(argIndex))
                ? script
                : null;
    }

    private static int bucket(byte[] buffer, int offset, int length) {
        int hash = length;
        for (int i = 1; i <= 8 && i <= length; i++) {
            hash = hash * 31 + buffer[offset + sample(length, i)]; // A few sampled bytes distinguish most scripts.
        }
        return (hash ^ hash >>> 8) & RECENT_SLOTS - 1;
    }

    /** Returns the offset at {@code i} eighths of a text. */
    static int sample(int length, int i) {
        return (int) ((length - 1L) * i / 8);
    }

    @Nullable
    CompiledScript findBySha(String name) {
        return scripts.get(name);
    }

    /** Makes a script available to {@link #findRecent}. */
    void markUsed(CompiledScript script) {
        recentBySource[bucket(script.source(), 0, script.source().length)] = script;
    }

    void add(CompiledScript script) {
        if (scripts.put(script.name(), script) == null) {
            bytes += script.source().length + OVERHEAD_BYTES;
        }
    }

    /** Makes a cached script evictable, and evicts the least recently used one if there are too many. */
    void makeEvictable(CompiledScript script) {
        evictable.put(script.name(), script);
        if (evictable.size() > MAX_EVICTABLE) {
            CompiledScript oldest = evictable.pollFirstEntry().getValue();
            scripts.remove(oldest.name());
            bytes -= oldest.source().length + OVERHEAD_BYTES;
            Arrays.fill(recentByName, null);
            Arrays.fill(recentBySource, null);
        }
    }

    /** Protects a script from eviction. */
    void pin(CompiledScript script) {
        evictable.remove(script.name());
    }

    /** Records an execution for the eviction order. */
    void touch(CompiledScript script) {
        if (!evictable.isEmpty()) {
            evictable.replace(script.name(), script);
        }
    }

    /** Returns the scripts that are never evicted and whose SHA-1 is above {@code name}, in that order. */
    List<CompiledScript> pinnedAfter(String name) {
        return scripts.values().stream()
                .filter(script -> script.name().compareTo(name) > 0 && !evictable.containsKey(script.name()))
                .sorted(Comparator.comparing(CompiledScript::name))
                .toList();
    }

    List<String> names() {
        return scripts.keySet().stream().sorted().toList();
    }

    void clear() {
        evictable.clear();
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

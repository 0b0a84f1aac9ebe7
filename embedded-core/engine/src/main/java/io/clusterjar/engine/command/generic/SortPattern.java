package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.hash.ExpiredFields;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A BY or GET pattern of {@code SORT}. The element replaces the first {@code *} to form a key, and {@code ->} selects a
 * hash field. {@code #} is the element itself.
 */
final class SortPattern {
    private final byte[] pattern;
    /** Index of the {@code *}, or -1. As in C, the search stops at a NUL byte. */
    private final int star;
    /** Index of the {@code ->}, or the pattern length. */
    private final int arrow;

    SortPattern(byte[] pattern) {
        this.pattern = pattern;
        int end = Bytes.indexOf(pattern, 0, pattern.length, '\0');
        int visible = end < 0 ? pattern.length : end;
        star = Bytes.indexOf(pattern, 0, visible, '*');
        arrow = star < 0 ? pattern.length : findArrow(pattern, star + 1, visible);
    }

    /** Returns the index of the first {@code ->} if a field name follows it, otherwise the pattern length. */
    private static int findArrow(byte[] pattern, int from, int end) {
        for (int i = from; i + 1 < end; i++) {
            if (pattern[i] == '-' && pattern[i + 1] == '>') {
                return i + 2 < end ? i : pattern.length;
            }
        }
        return pattern.length;
    }

    boolean isConstant() {
        return star < 0;
    }

    /** Returns the value for an element, or null if it is missing or has the wrong type. */
    byte @Nullable [] lookup(Call call, byte[] element) {
        if (pattern.length == 1 && pattern[0] == '#') {
            return element;
        }
        if (star < 0) {
            return null;
        }
        KeyEntry entry = call.readEntry(call.db(), key(element));
        if (entry == null) {
            return null;
        }
        if (arrow < pattern.length) {
            return entry.value() instanceof HashValue hash ? field(call, entry, hash) : null;
        }
        return entry.value() instanceof StringValue string ? copy(call, string) : null;
    }

    /** Copies a string. A chunked string can be sparse, so free memory is checked first. */
    private static byte[] copy(Call call, StringValue string) {
        if (string.isChunked() && !call.mustObey() && !call.hasMemoryFor(string.lengthBytes())) {
            throw CommandError.outOfMemory();
        }
        return string.toBytes();
    }

    private byte[] key(byte[] element) {
        byte[] key = Arrays.copyOf(pattern, arrow - 1 + element.length);
        System.arraycopy(element, 0, key, star, element.length);
        System.arraycopy(pattern, star + 1, key, star + element.length, arrow - star - 1);
        return key;
    }

    private byte @Nullable [] field(Call call, KeyEntry entry, HashValue hash) {
        if (hash.hasTtls()
                && ExpiredFields.expireOne(
                        call, entry.key(), hash, Arrays.copyOfRange(pattern, arrow + 2, pattern.length))) {
            return null;
        }
        return hash.get(pattern, arrow + 2, pattern.length - arrow - 2);
    }
}

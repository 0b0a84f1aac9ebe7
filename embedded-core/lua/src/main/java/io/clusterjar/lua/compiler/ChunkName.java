package io.clusterjar.lua.compiler;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaString;

/**
 * Formats a chunk name for messages, like {@code luaO_chunkid}. {@code @file} and {@code =name} lose their prefix;
 * source text is shortened to its first line.
 */
final class ChunkName {
    private static final int MAX_BYTES = 60;
    private static final int MAX_BYTES_WHILE_COMPILING = 80;

    private ChunkName() {}

    /** Returns the form used in run-time errors. */
    static String of(LuaString name) {
        return of(name, MAX_BYTES);
    }

    /** Returns the form used in syntax errors, which can be longer. */
    static String forSyntaxError(LuaString name) {
        return of(name, MAX_BYTES_WHILE_COMPILING);
    }

    private static String of(LuaString name, int maxBytes) {
        byte[] bytes = name.bytes();
        int end = 0;
        while (end < bytes.length && bytes[end] != 0) {
            end++;
        }
        if (end > 0 && bytes[0] == '=') {
            return Latin1.text(bytes, 1, Math.min(end - 1, maxBytes - 1));
        }
        if (end > 0 && bytes[0] == '@') {
            int maxLength = maxBytes - " '...' ".length() - 1;
            int length = end - 1;
            return length <= maxLength
                    ? Latin1.text(bytes, 1, length)
                    : "..." + Latin1.text(bytes, end - maxLength, maxLength);
        }
        int line = 0;
        while (line < end && bytes[line] != '\n' && bytes[line] != '\r') {
            line++;
        }
        int maxLength = maxBytes - " [string \"...\"] ".length() - 1;
        String start = Latin1.text(bytes, 0, Math.min(line, maxLength));
        return "[string \"" + start + (line < end || line > maxLength ? "...\"]" : "\"]");
    }
}

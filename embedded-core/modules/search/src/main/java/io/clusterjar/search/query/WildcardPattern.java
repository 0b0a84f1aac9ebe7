package io.clusterjar.search.query;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Glob;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;

/**
 * The pattern of {@code w'...'}. {@link Glob} matches bytes while {@code ?} stands for a character, so each character
 * outside ASCII is replaced with one byte: a code of its own if the pattern has it, and a shared code otherwise.
 */
final class WildcardPattern {

    private static final int OTHER = 0xff;
    private static final int FIRST_CODE = 0x80;

    private final Map<Integer, Integer> codes = new HashMap<>();
    private final byte[] glob;

    WildcardPattern(String pattern) {
        if (pattern.length() > QueryLimits.MAX_PATTERN_BYTES) {
            throw new CommandError("Wildcard pattern is longer than " + QueryLimits.MAX_PATTERN_BYTES + " bytes");
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        boolean isEscaped = false;
        for (int character : EditDistance.characters(pattern)) {
            if (character == '[' && !isEscaped) {
                out.write('\\');
            }
            out.write(character < FIRST_CODE ? character : codeOf(character));
            isEscaped = character == '\\' && !isEscaped;
        }
        glob = out.toByteArray();
    }

    /** Returns the text before the first special character, with which every match starts. */
    static String literalPrefix(String pattern) {
        int end = 0;
        while (end < pattern.length() && "*?\\".indexOf(pattern.charAt(end)) < 0) {
            end++;
        }
        return pattern.substring(0, end);
    }

    boolean matches(String text) {
        int[] characters = EditDistance.characters(text);
        byte[] bytes = new byte[characters.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (characters[i] < FIRST_CODE ? characters[i] : codes.getOrDefault(characters[i], OTHER));
        }
        return Glob.matches(glob, bytes);
    }

    private int codeOf(int character) {
        int code = codes.computeIfAbsent(character, _ -> FIRST_CODE + codes.size());
        if (code == OTHER) {
            throw new CommandError(
                    "Wildcard pattern has more than " + (OTHER - FIRST_CODE) + " different characters outside ASCII");
        }
        return code;
    }
}

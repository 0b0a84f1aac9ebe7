package io.clusterjar.internal.findings;

import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.recording.RecordedRequest;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/** Formats recorded bytes and times. The result is always one line without control characters. */
public final class FindingText {
    private static final int MAX_ARG_BYTES = 64;
    private static final long NANOS_PER_TENTH = 100_000_000;
    private static final HexFormat HEX = HexFormat.of();

    private FindingText() {}

    static String of(RecordedRequest.Arg arg) {
        if (arg.length() < 0) {
            return Redaction.REDACTED;
        }
        int shown = Math.min(arg.start().length, MAX_ARG_BYTES);
        return shown < arg.length() ? of(arg.start(), shown) + "..." : of(arg.start(), shown);
    }

    /** Decodes UTF-8, and writes other bytes and control characters as {@code \xNN}. */
    static String of(byte[] bytes, int length) {
        int plain = 0;
        while (plain < length && bytes[plain] >= ' ' && bytes[plain] <= '~') {
            plain++;
        }
        if (plain == length) {
            return new String(bytes, 0, length, StandardCharsets.US_ASCII);
        }
        StringBuilder out = new StringBuilder();
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, 0, length);
        CharBuffer chars = CharBuffer.allocate(length);
        while (in.hasRemaining()) {
            boolean malformed = decoder.reset().decode(in, chars.clear(), true).isError();
            chars.flip().codePoints().forEach(codePoint -> append(out, codePoint));
            if (malformed) {
                out.append("\\x").append(HEX.toHexDigits(in.get()));
            }
        }
        return out.toString();
    }

    private static void append(StringBuilder out, int codePoint) {
        switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> {
                for (byte part : Character.toString(codePoint).getBytes(StandardCharsets.UTF_8)) {
                    out.append("\\x").append(HEX.toHexDigits(part));
                }
            }
            default -> out.appendCodePoint(codePoint);
        }
    }

    /** Turns {@code config|set} into {@code CONFIG SET}. */
    static String command(String name) {
        return name.toUpperCase(Locale.ROOT).replace('|', ' ');
    }

    /** Formats a time such as {@code 5.3s}. */
    public static String time(long ns) {
        long tenths = Math.max(0, ns) / NANOS_PER_TENTH;
        return tenths / 10 + "." + tenths % 10 + "s";
    }
}

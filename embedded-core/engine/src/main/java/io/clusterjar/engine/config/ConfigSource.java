package io.clusterjar.engine.config;

import io.clusterjar.engine.util.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decoded content of a configuration file. All formats share this decoder: {@code redis.conf},
 * {@code sentinel.conf}, ACL files, {@code nutcracker.yml} and {@code predixy.conf}. Immutable.
 *
 * <p>{@link #text()} is a byte string, with one char per byte. Passwords and key patterns are binary, so files in
 * UTF-8, Latin-1 or any other superset of ASCII keep their bytes. UTF-16 and UTF-32 are converted to UTF-8. Byte order
 * marks are removed, and every line ends with LF. {@link #encode} restores the encoding and the line separator.
 */
public final class ConfigSource {
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final String BOM = "\uFEFF";
    private static final String UTF_8_BOM = Bytes.toByteString(BOM);
    private static final char DOS_END_OF_FILE = 0x1A;

    /** UTF-32 comes first because its little-endian byte order mark starts with that of UTF-16. */
    private static final List<String> WIDE_CHARSETS = List.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE");

    private final String name;
    private final String text;
    /** Null unless the file is in UTF-16 or UTF-32. */
    private final @Nullable Charset wideCharset;

    private final boolean hasBom;
    private final String lineSeparator;

    private ConfigSource(String name, String content, @Nullable Charset wideCharset) {
        this.name = name;
        this.wideCharset = wideCharset;
        hasBom = content.startsWith(UTF_8_BOM);
        lineSeparator = detectLineSeparator(content);
        text = normalize(content, lineSeparator.equals("\r"));
    }

    /**
     * Decodes a file.
     *
     * @param name the name of the file in error messages
     * @throws IllegalArgumentException if the content exceeds {@link #MAX_BYTES} or is not text
     */
    public static ConfigSource decode(String name, byte[] content) {
        if (content.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    name + " exceeds the size limit for configuration files of " + MAX_BYTES + " bytes");
        }
        Charset wide = detectWideCharset(content);
        String decoded = wide == null ? Bytes.text(content) : Bytes.toByteString(decodeStrictly(name, content, wide));
        ConfigSource source = new ConfigSource(name, decoded, wide);
        int nul = source.text.indexOf(0);
        if (nul >= 0) {
            throw new IllegalArgumentException(name + ":" + (count(source.text.substring(0, nul), '\n') + 1)
                    + ": the line contains a NUL byte; the file is binary or mixes encodings");
        }
        return source;
    }

    /** Decodes configuration that was passed as a Java string. */
    public static ConfigSource of(String name, String text) {
        return decode(name, Bytes.utf8(text));
    }

    /** Decodes a byte string as UTF-8, or as Latin-1 if it is not valid UTF-8. */
    public static String readable(String byteString) {
        return Bytes.readable(Bytes.latin1(byteString));
    }

    /** Splits {@link #text()}, or text derived from it, into lines. */
    public static List<String> lines(String text) {
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        if (lines.get(lines.size() - 1).isEmpty()) {
            lines.remove(lines.size() - 1);
        }
        return lines;
    }

    /** Returns the name of the file in error messages. */
    public String name() {
        return name;
    }

    /** Returns the content as a byte string whose lines end with LF. */
    public String text() {
        return text;
    }

    /** Returns the lines as byte strings. */
    public List<String> lines() {
        return lines(text);
    }

    /**
     * Encodes new content for this file with its encoding, byte order mark and line separator. A file in UTF-16 or
     * UTF-32 falls back to plain bytes if the content is not valid UTF-8, because it could not represent that content.
     *
     * @param newText a byte string whose lines end with LF
     */
    public byte[] encode(String newText) {
        String body = newText.replace("\n", lineSeparator);
        String content = hasBom ? UTF_8_BOM + body : body;
        if (wideCharset == null) {
            return Bytes.latin1(content);
        }
        String unicode = Bytes.fromByteString(content);
        return Bytes.toByteString(unicode).equals(content) ? unicode.getBytes(wideCharset) : Bytes.latin1(body);
    }

    /** Detects a wide charset by its first character, which is a byte order mark or ASCII in all formats. */
    private static @Nullable Charset detectWideCharset(byte[] content) {
        boolean singleByte = content.length < 2 || content[0] > 0 && content[1] != 0;
        if (singleByte) {
            return null;
        }
        for (String charsetName : WIDE_CHARSETS) {
            int width = charsetName.startsWith("UTF-32") ? 4 : 2;
            long first = 0;
            for (int i = 0; i < width && width <= content.length; i++) {
                first = first << 8 | (content[charsetName.endsWith("LE") ? width - 1 - i : i] & 0xff);
            }
            if (first == BOM.charAt(0) || first > 0 && first < 0x80) {
                return Charset.forName(charsetName);
            }
        }
        return null;
    }

    private static String decodeStrictly(String name, byte[] content, Charset charset) {
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
            // The UTF-32 decoders of the JDK consume the byte order mark, and the UTF-16 decoders do not.
            boolean bomConsumed = !text.startsWith(BOM) && text.getBytes(charset).length < content.length;
            return bomConsumed ? BOM + text : text;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    name + " starts as " + charset + " but is not valid in that encoding; save it as UTF-8", e);
        }
    }

    /**
     * A lone CR separates lines only if most lines end that way. In other files it stays inside its line, where Redis
     * reads it as white space or as part of a quoted value.
     */
    private static String detectLineSeparator(String content) {
        int lineFeeds = count(content, '\n');
        int pairs = 0;
        int loneReturns = 0;
        int run = 0;
        for (int i = 0; i < content.length(); i++) {
            char c = content.charAt(i);
            if (c == '\r') {
                run++;
                continue;
            }
            if (c != '\n') {
                loneReturns += run;
            } else if (run > 0) {
                pairs++;
            }
            run = 0;
        }
        if (loneReturns + run > lineFeeds) {
            return "\r";
        }
        return pairs * 2 > lineFeeds ? "\r\n" : "\n";
    }

    private static String normalize(String content, boolean returnEndsLine) {
        int end = content.length();
        while (end > 0 && (content.charAt(end - 1) == 0 || content.charAt(end - 1) == DOS_END_OF_FILE)) {
            end--;
        }
        String text = content.substring(0, end).replace("\r\n", "\n");
        text = returnEndsLine ? text.replace('\r', '\n') : text;
        // Concatenated files have a byte order mark at the start of a later line.
        return ("\n" + text).replace("\n" + UTF_8_BOM, "\n").substring(1);
    }

    private static int count(String text, char target) {
        int count = 0;
        for (int at = text.indexOf(target); at >= 0; at = text.indexOf(target, at + 1)) {
            count++;
        }
        return count;
    }
}

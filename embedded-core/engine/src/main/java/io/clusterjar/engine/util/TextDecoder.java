package io.clusterjar.engine.util;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the files and request bodies of users. A byte order mark selects UTF-16 or UTF-32, which is converted to
 * UTF-8. All other content keeps its bytes, because passwords and keys are binary and a comment can be in any encoding.
 * A method with a {@code name} throws an {@link IllegalArgumentException} that starts with it if decoding fails.
 */
public final class TextDecoder {
    /** The byte order mark of UTF-8, with one char per byte. */
    public static final String UTF_8_MARK = "\u00EF\u00BB\u00BF";

    private TextDecoder() {}

    /** Returns UTF-16 or UTF-32 if the content starts with its byte order mark, or else null. */
    public static @Nullable Charset wideCharset(byte[] content) {
        String head = Bytes.text(content, 0, Math.min(4, content.length));
        if (head.equals("\u00FF\u00FE\0\0") || head.equals("\0\0\u00FE\u00FF")) {
            return Charset.forName("UTF-32");
        }
        return head.startsWith("\u00FF\u00FE") || head.startsWith("\u00FE\u00FF") ? StandardCharsets.UTF_16 : null;
    }

    /** Converts UTF-16 and UTF-32 to UTF-8. Returns any other content, which may be binary, as it is. */
    public static byte[] narrow(String name, byte[] content) {
        Charset wide = wideCharset(content);
        return wide == null ? content : Bytes.utf8(decode(name, content, wide));
    }

    /** Returns text with one char per byte and without byte order marks. CRLF and CR become LF. */
    public static String byteString(String name, byte[] content) {
        // Concatenated files have a mark at the start of a later line.
        String text = ("\n" + Bytes.text(narrow(name, content)))
                .replace("\r\n", "\n")
                .replace('\r', '\n')
                .replaceAll("\n(?:" + UTF_8_MARK + ")++", "\n")
                .substring(1);
        int nul = text.indexOf(0);
        if (nul >= 0) {
            throw new IllegalArgumentException(name + ":"
                    + text.substring(0, nul + 1).lines().count()
                    + ": the line contains a NUL byte, as in binary data or in UTF-16 without a byte order mark;"
                    + " save the text as UTF-8");
        }
        return text;
    }

    /** Decodes a byte string that must be valid UTF-8. */
    public static String utf8(String name, String byteString) {
        return decode(name, Bytes.latin1(byteString), StandardCharsets.UTF_8);
    }

    /** Decodes content of a format that has no binary values and no comments. */
    public static String text(String name, byte[] content) {
        return utf8(name, byteString(name, content));
    }

    /**
     * Returns the text of a format that is ASCII between delimiters, such as PEM. Users concatenate such files, and
     * Windows PowerShell appends UTF-16, so no single charset applies. Byte order marks remain in the result.
     */
    public static String ascii(byte[] content) {
        return Bytes.text(content).replace("\0", "");
    }

    /** Removes the byte order mark from a file that the caller has decoded, as with {@code Files.readString}. */
    public static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static String decode(String name, byte[] content, Charset charset) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(name + " is not valid " + charset + "; save the text as UTF-8", e);
        }
    }
}

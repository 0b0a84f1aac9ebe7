package io.clusterjar.runtime.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The subset of ASN.1 DER that certificates and keys need. Each encoding method returns a complete tag-length-value
 * element.
 */
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int OBJECT_ID = 0x06;
    static final int SEQUENCE = 0x30;
    private static final int BOOLEAN = 0x01;
    static final int BIT_STRING = 0x03;
    private static final int UTF8_STRING = 0x0C;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int FIRST_GENERALIZED_YEAR = 2050;
    private static final int SET = 0x31;
    static final int CONTEXT = 0x80;
    private static final int CONSTRUCTED = 0x20;

    private Der() {}

    // ---- writing

    static byte[] element(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + 6);
        out.write(tag);
        if (length < 128) {
            out.write(length);
        } else {
            byte[] digits = BigInteger.valueOf(length).toByteArray();
            int first = digits[0] == 0 ? 1 : 0;
            out.write(0x80 | digits.length - first);
            out.write(digits, first, digits.length - first);
        }
        for (byte[] part : parts) {
            out.write(part, 0, part.length);
        }
        return out.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return element(SEQUENCE, parts);
    }

    static byte[] set(byte[]... parts) {
        return element(SET, parts);
    }

    static byte[] integer(BigInteger value) {
        return element(INTEGER, value.toByteArray());
    }

    static byte[] booleanTrue() {
        return element(BOOLEAN, new byte[] {(byte) 0xFF});
    }

    static byte[] text(String text) {
        return element(UTF8_STRING, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes a UTCTime, or from 2050 a GeneralizedTime, as RFC 5280 requires. */
    static byte[] time(Instant time) {
        OffsetDateTime at = time.atOffset(ZoneOffset.UTC);
        int[] numbers = {
            at.getYear() / 100,
            at.getYear() % 100,
            at.getMonthValue(),
            at.getDayOfMonth(),
            at.getHour(),
            at.getMinute(),
            at.getSecond()
        };
        byte[] text = new byte[numbers.length * 2 + 1];
        for (int i = 0; i < numbers.length; i++) { // avoids the class loading cost of a formatter
            text[2 * i] = (byte) ('0' + numbers[i] / 10);
            text[2 * i + 1] = (byte) ('0' + numbers[i] % 10);
        }
        text[text.length - 1] = 'Z';
        return at.getYear() < FIRST_GENERALIZED_YEAR
                ? element(UTC_TIME, Arrays.copyOfRange(text, 2, text.length))
                : element(GENERALIZED_TIME, text);
    }

    static byte[] octets(byte[] bytes) {
        return element(OCTET_STRING, bytes);
    }

    /** Encodes a bit string whose last {@code unused} bits are padding. */
    static byte[] bits(int unused, byte... bytes) {
        return element(BIT_STRING, new byte[] {(byte) unused}, bytes);
    }

    /** Encodes a context-specific field. */
    static byte[] field(int number, boolean constructed, byte[] content) {
        return element(CONTEXT | (constructed ? CONSTRUCTED : 0) | number, content);
    }

    /** Encodes an object identifier, such as {@code 2.5.29.17}. */
    static byte[] oid(String dotted) {
        String[] numbers = dotted.split("\\.");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(Integer.parseInt(numbers[0]) * 40 + Integer.parseInt(numbers[1]));
        for (int i = 2; i < numbers.length; i++) {
            int number = Integer.parseInt(numbers[i]);
            int shift = 28;
            while (shift > 0 && number >>> shift == 0) {
                shift -= 7;
            }
            for (; shift > 0; shift -= 7) {
                out.write(0x80 | number >>> shift & 0x7F);
            }
            out.write(number & 0x7F);
        }
        return element(OBJECT_ID, out.toByteArray());
    }

    // ---- reading

    /**
     * Returns the value of the first element in {@code content} with this tag, or null.
     *
     * @throws IllegalArgumentException if the data is truncated
     */
    static byte @Nullable [] find(byte[] content, int tag) {
        List<byte[]> values = findAll(content, tag);
        return values.isEmpty() ? null : values.get(0);
    }

    /** Returns true if {@code bytes} are exactly one sequence. */
    static boolean isSequence(byte[] bytes) {
        try {
            byte[] content = find(bytes, SEQUENCE);
            return content != null && Arrays.equals(sequence(content), bytes);
        } catch (IllegalArgumentException _) {
            return false; // not DER
        }
    }

    /** Like {@link #find}, but returns the values of all elements with this tag. */
    static List<byte[]> findAll(byte[] content, int tag) {
        List<byte[]> values = new ArrayList<>();
        int at = 0;
        while (at < content.length) {
            int found = content[at] & 0xFF;
            int lengthBytes = at + 1 < content.length ? content[at + 1] & 0xFF : 0;
            int from = at + 2;
            int length = lengthBytes;
            if (lengthBytes >= 0x80) {
                length = 0;
                for (int i = 0; i < (lengthBytes & 0x7F) && from < content.length; i++) {
                    length = length << 8 | content[from++] & 0xFF;
                }
            }
            if (length < 0 || from > content.length || length > content.length - from) {
                throw new IllegalArgumentException("Truncated DER data");
            }
            if (found == tag) {
                values.add(Arrays.copyOfRange(content, from, from + length));
            }
            at = from + length;
        }
        return values;
    }
}

package io.clusterjar.lua.value;

/**
 * Formats the magnitude of a finite number like {@code %e}, {@code %f} and {@code %g} in C. The caller handles sign,
 * width and case. Each method writes at offset {@code at} and returns the end offset.
 */
public final class PrintfNumbers {
    /** Sufficient for any number with a precision of up to 99. */
    public static final int MAX_LENGTH = 512;

    private PrintfNumbers() {}

    /**
     * Formats like {@code %g}.
     *
     * @param keepZeros true for the {@code #} flag, which keeps trailing zeros and the decimal point
     */
    public static int general(double value, int precision, boolean keepZeros, byte[] out, int at) {
        int count = Math.max(precision, 1);
        byte[] digits = new byte[count];
        int exponent = DecimalDigits.significant(value, count, digits);
        boolean plain = exponent >= -4 && exponent < count;
        if (!keepZeros) {
            while (count > 1 && digits[count - 1] == '0') {
                count--;
            }
        }
        if (!plain) {
            return withExponent(digits, count, exponent, keepZeros, out, at);
        }
        int end = at;
        if (exponent < 0) {
            out[end++] = '0';
            out[end++] = '.';
            for (int i = exponent + 1; i < 0; i++) {
                out[end++] = '0';
            }
            System.arraycopy(digits, 0, out, end, count);
            return end + count;
        }
        for (int i = 0; i <= exponent; i++) {
            out[end++] = i < count ? digits[i] : (byte) '0';
        }
        if (count > exponent + 1 || keepZeros) {
            out[end++] = '.';
        }
        for (int i = exponent + 1; i < count; i++) {
            out[end++] = digits[i];
        }
        return end;
    }

    /**
     * Formats like {@code %e}.
     *
     * @param keepPoint true for the {@code #} flag, which always writes the decimal point
     */
    public static int scientific(double value, int places, boolean keepPoint, byte[] out, int at) {
        byte[] digits = new byte[places + 1];
        int exponent = DecimalDigits.significant(value, digits.length, digits);
        return withExponent(digits, digits.length, exponent, keepPoint, out, at);
    }

    /**
     * Formats like {@code %f}.
     *
     * @param keepPoint true for the {@code #} flag, which always writes the decimal point
     */
    public static int fixed(double value, int places, boolean keepPoint, byte[] out, int at) {
        byte[] digits = DecimalDigits.toPlaces(value, places);
        int integerDigits = digits.length - places;
        System.arraycopy(digits, 0, out, at, integerDigits);
        int end = at + integerDigits;
        if (places > 0 || keepPoint) {
            out[end++] = '.';
        }
        System.arraycopy(digits, integerDigits, out, end, places);
        return end + places;
    }

    private static int withExponent(byte[] digits, int count, int exponent, boolean keepPoint, byte[] out, int at) {
        int end = at;
        out[end++] = digits[0];
        if (count > 1 || keepPoint) {
            out[end++] = '.';
        }
        System.arraycopy(digits, 1, out, end, count - 1);
        end += count - 1;
        out[end++] = 'e';
        out[end++] = (byte) (exponent < 0 ? '-' : '+');
        int size = Math.abs(exponent);
        if (size >= 100) {
            out[end++] = (byte) ('0' + size / 100);
        }
        out[end++] = (byte) ('0' + size / 10 % 10);
        out[end++] = (byte) ('0' + size % 10);
        return end;
    }
}

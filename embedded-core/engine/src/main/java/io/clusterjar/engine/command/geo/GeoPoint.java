package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * A position in degrees.
 *
 * @param longitude -180 to 180
 * @param latitude -85.05112878 to 85.05112878; the Mercator projection excludes the poles
 */
record GeoPoint(double longitude, double latitude) {
    static final double MAX_LONGITUDE = 180;
    static final double MAX_LATITUDE = 85.05112878;

    private static final int REPLY_DIGITS = 17;
    private static final long REPLY_SCALE = 100_000_000_000_000_000L;
    private static final int ERROR_DIGITS = 6;
    /** Explicit mantissa bits of a double. */
    private static final int MANTISSA_BITS = 52;
    /** Subtracting a double's biased exponent from this gives its number of fraction bits. */
    private static final int FRACTION_SHIFT = 1075;

    /** Parses a longitude and latitude from two consecutive arguments. */
    static GeoPoint parse(Args args, int argIndex) {
        double longitude = NumericArgs.parseDouble(args, argIndex);
        double latitude = NumericArgs.parseDouble(args, argIndex + 1);
        if (Math.abs(longitude) > MAX_LONGITUDE || Math.abs(latitude) > MAX_LATITUDE) {
            throw new CommandError("ERR invalid longitude,latitude pair " + formatForError(longitude) + ","
                    + formatForError(latitude));
        }
        return new GeoPoint(longitude, latitude);
    }

    /** Formats like C's {@code %f}. */
    private static String formatForError(double value) {
        String sign = value < 0 || (value == 0 && 1 / value < 0) ? "-" : "";
        if (Double.isInfinite(value)) {
            return sign + "inf";
        }
        return sign
                + new BigDecimal(Math.abs(value))
                        .setScale(ERROR_DIGITS, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }

    /** Writes the coordinates at full precision. */
    void reply(Call call) {
        reply(call, longitude, latitude);
    }

    static void reply(Call call, double longitude, double latitude) {
        Reply reply = call.reply();
        reply.array(2);
        if (call.has(KeyFeature.SHORTEST_COORDINATES)) {
            reply.dbl(longitude);
            reply.dbl(latitude);
            return;
        }
        reply.out().dbl(formatForReply(longitude));
        reply.out().dbl(formatForReply(latitude));
    }

    /** Formats like {@code %.17Lf}, without trailing zeros. */
    private static String formatForReply(double value) {
        long bits = Double.doubleToRawLongBits(Math.abs(value));
        int fractionBits = FRACTION_SHIFT - (int) (bits >>> MANTISSA_BITS);
        if (value == Math.rint(value)) {
            return Long.toString((long) value);
        }
        if (fractionBits >= Long.SIZE) { // Close to 0.
            return new BigDecimal(value)
                    .setScale(REPLY_DIGITS, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros()
                    .toPlainString();
        }
        long mantissa = bits & (1L << MANTISSA_BITS) - 1 | 1L << MANTISSA_BITS;
        long integerPart = mantissa >>> fractionBits;
        long digits = scaled(mantissa & (1L << fractionBits) - 1, fractionBits);
        if (digits == REPLY_SCALE) {
            return (value < 0 ? "-" : "") + (integerPart + 1);
        }
        int count = REPLY_DIGITS;
        while (digits % 10 == 0) {
            digits /= 10;
            count--;
        }
        String text = Long.toString(digits);
        return (value < 0 ? "-" : "") + integerPart + "." + "0".repeat(count - text.length()) + text;
    }

    /** Returns {@code fraction / 2^bits * 10^17}, rounded half to even. */
    private static long scaled(long fraction, int bits) {
        long high = Math.multiplyHigh(fraction, REPLY_SCALE);
        long low = fraction * REPLY_SCALE;
        long quotient = bits == 0 ? low : high << Long.SIZE - bits | low >>> bits;
        long remainder = low & (1L << bits) - 1;
        long half = 1L << bits - 1;
        return remainder > half || (remainder == half && (quotient & 1) != 0) ? quotient + 1 : quotient;
    }
}

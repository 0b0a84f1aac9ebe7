package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;

/** A distance unit. */
public enum GeoUnit {
    M("m", 1),
    KM("km", 1000),
    FT("ft", 0.3048),
    MI("mi", 1609.34);

    private static final GeoUnit[] ALL = values();
    private static final int DECIMALS = 4;

    private static final double SCALE = 10_000;
    private static final int MAX_TEXT_BYTES = 20;
    private static final String NOT_A_NUMBER = "-922337203685477.5808";

    private final String symbol;
    private final double meters;

    GeoUnit(String symbol, double meters) {
        this.symbol = symbol;
        this.meters = meters;
    }

    static GeoUnit parse(Args args, int argIndex) {
        for (GeoUnit unit : ALL) {
            if (args.is(argIndex, unit.symbol)) {
                return unit;
            }
        }
        throw new CommandError("ERR unsupported unit provided. please use M, KM, FT, MI");
    }

    public double meters() {
        return meters;
    }

    /** Writes a distance with four decimals. Like Redis 7.2, scales first and then rounds half to even. */
    static void reply(Reply reply, double distance) {
        if (Double.isNaN(distance)) {
            reply.bulk(NOT_A_NUMBER); // Redis' output for NaN.
            return;
        }
        long scaled = (long) Math.rint(distance * SCALE);
        byte[] text = new byte[MAX_TEXT_BYTES];
        int at = text.length;
        int digits = 0;
        for (long rest = scaled; rest > 0 || digits <= DECIMALS; rest /= 10) {
            if (digits++ == DECIMALS) {
                text[--at] = '.';
            }
            text[--at] = (byte) ('0' + rest % 10);
        }
        reply.bulk(text, at, text.length - at);
    }
}

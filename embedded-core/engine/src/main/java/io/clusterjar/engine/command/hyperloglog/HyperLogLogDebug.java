package io.clusterjar.engine.command.hyperloglog;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;

/**
 * {@code PFDEBUG} and {@code PFSELFTEST}.
 *
 * <p>{@code PFDEBUG SIMD} has no effect, and sends one reply to an invalid argument instead of two.
 */
final class HyperLogLogDebug {
    /** Elements that the self-test adds. It checks the estimate at each power of ten. */
    private static final int TEST_ELEMENTS = 1_000_000;
    /** Standard error for 16,384 registers. */
    private static final double STANDARD_ERROR = 1.04 / 128;
    /** Tolerance of the self-test, in standard errors. */
    private static final int TOLERATED_ERRORS = 6;

    private HyperLogLogDebug() {}

    // ---- PFDEBUG GETREG | DECODE | ENCODING | TODENSE key

    static CallOutcome debug(Call call) {
        Args args = call.args();
        if (args.is(1, "simd") && call.has(KeyFeature.PFDEBUG_SIMD)) {
            return simd(call);
        }
        HyperLogLog hll = HyperLogLog.of(call, call.writeEntry(2));
        if (hll == null) {
            throw new CommandError("ERR The specified key does not exist");
        }
        hll.makeRaw();
        if (args.is(1, "getreg")) {
            return registers(call, hll);
        } else if (args.is(1, "decode")) {
            return decode(call, hll);
        } else if (args.is(1, "encoding")) {
            return call.reply().status(hll.isSparse() ? "sparse" : "dense");
        } else if (args.is(1, "todense")) {
            return call.reply().integer(toDense(call, hll));
        }
        throw new CommandError("ERR Unknown PFDEBUG subcommand '" + args.text(1) + "'");
    }

    /** Replies like a server that has vector instructions. There is only one implementation here. */
    private static CallOutcome simd(Call call) {
        boolean on = call.args().is(2, "on");
        if (!on && !call.args().is(2, "off")) {
            throw new CommandError("ERR Argument must be ON or OFF");
        }
        return call.reply().status(on ? "enabled" : "disabled");
    }

    private static boolean toDense(Call call, HyperLogLog hll) {
        boolean converted = hll.toDense();
        call.dirty(converted ? 1 : 0);
        return converted;
    }

    private static CallOutcome registers(Call call, HyperLogLog hll) {
        toDense(call, hll);
        call.reply().array(HyperLogLog.REGISTERS);
        for (byte register : hll.registers()) {
            call.reply().integer(register);
        }
        return call.reply().done();
    }

    private static CallOutcome decode(Call call, HyperLogLog hll) {
        if (!hll.isSparse()) {
            throw new CommandError("ERR HLL encoding is not sparse");
        }
        StringBuilder text = new StringBuilder();
        SparseRegisters.forEach(hll.string(), (_, span, value, wide) -> {
            text.append(text.isEmpty() ? "" : " ");
            if (value > 0) {
                text.append("v:").append(value).append(',').append(span);
            } else {
                text.append(wide ? "Z:" : "z:").append(span);
            }
        });
        return call.reply().bulk(text.toString());
    }

    static CallOutcome selfTest(Call call) {
        HyperLogLog sparse = HyperLogLog.create();
        HyperLogLog dense = HyperLogLog.create();
        dense.toDense();
        long seed = call.random().nextLong();
        byte[] element = new byte[Long.BYTES];
        int checkpoint = 1;
        for (int count = 1; count <= TEST_ELEMENTS; count++) {
            Bytes.putLongLe(element, 0, count ^ seed);
            sparse.add(call, element, 0, element.length);
            dense.add(call, element, 0, element.length);
            if (count == checkpoint) {
                check(sparse.estimate(), dense.estimate(), count);
                checkpoint *= 10;
            }
        }
        return call.reply().ok();
    }

    private static void check(long sparse, long dense, int count) {
        if (sparse != dense) {
            throw new CommandError("ERR TESTFAILED dense/sparse disagree");
        }
        long error = Math.abs(count - dense);
        if (error > Math.ceil(STANDARD_ERROR * TOLERATED_ERRORS * count)) {
            throw new CommandError("ERR TESTFAILED Too big error. card:" + count + " abserr:" + error);
        }
    }
}

package io.clusterjar.bloom.sketch;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.List;

/** The {@code TDIGEST.*} commands that modify a digest. */
final class TDigestWrites {
    /** The most nodes that one merge may visit. Each source costs its own nodes and those merged before it. */
    static final long MAX_MERGED_NODES = 1L << 25;

    static final String MISSING = "ERR T-Digest: key does not exist";

    private static final String WRONG_KEYWORD = "ERR T-Digest: wrong keyword";
    private static final int DEFAULT_COMPRESSION = 100;
    private static final int FIRST_SOURCE = 3;

    /** The options of a merge. The compression is 0 if none was given. */
    private record MergeOptions(int compression, boolean override) {}

    private TDigestWrites() {}

    static CallOutcome create(Call call) {
        Args args = call.args();
        if (args.count() != 2 && args.count() != 4) {
            throw CommandError.wrongArity(args);
        }
        if (call.write(1, TDigest.class) != null) {
            throw new CommandError("ERR T-Digest: key already exists");
        }
        if (args.count() == 4 && !args.is(2, "compression")) {
            throw new CommandError(WRONG_KEYWORD);
        }
        int compression = args.count() == 4 ? parseCompression(args, 3) : DEFAULT_COMPRESSION;
        call.reserveMemory(TDigest.sizeBytes(compression));
        return Requests.store(call, new TDigest(compression));
    }

    private static int parseCompression(Args args, int index) {
        long compression = NumericArgs.parseLong(args, index, "ERR T-Digest: error parsing compression parameter");
        if (compression <= 0) {
            throw new CommandError("ERR T-Digest: compression parameter needs to be a positive integer");
        }
        if (compression > Integer.MAX_VALUE) {
            throw new CommandError("ERR T-Digest: allocation failed"); // Redis refuses these too
        }
        if (compression > TDigest.MAX_COMPRESSION) {
            throw new CommandError("ERR T-Digest: compression exceeds the limit of " + TDigest.MAX_COMPRESSION);
        }
        return (int) compression;
    }

    static CallOutcome reset(Call call) {
        Requests.existing(call.write(1, TDigest.class), MISSING).reset();
        Requests.written(call);
        return call.reply().ok();
    }

    static CallOutcome add(Call call) {
        Args args = call.args();
        TDigest digest = Requests.existing(call.write(1, TDigest.class), MISSING);
        double[] values = new double[args.count() - 2];
        for (int i = 0; i < values.length; i++) {
            values[i] = NumericArgs.parseDouble(args, 2 + i, "ERR T-Digest: error parsing val parameter");
            if (Double.isInfinite(values[i])) {
                throw new CommandError("ERR T-Digest: val parameter needs to be a finite number");
            }
        }
        checkObservations(digest.observations() + values.length);
        if (digest.nodeCount() + values.length >= TDigest.capacity(digest.compression())) {
            // A compression must not fail after some of the values have been added.
            call.reserveMemory(TDigest.scratchBytes(digest.compression()));
        }
        for (double value : values) {
            digest.add(value);
        }
        Requests.written(call);
        return call.reply().ok();
    }

    static CallOutcome merge(Call call) {
        Args args = call.args();
        TDigest target = call.write(1, TDigest.class);
        long count = NumericArgs.parseLong(args, 2, "ERR T-Digest: error parsing numkeys");
        if (count <= 0) {
            throw new CommandError("ERR T-Digest: numkeys needs to be a positive integer");
        }
        if (count > args.count() - FIRST_SOURCE) {
            throw CommandError.wrongArity(args);
        }
        int end = FIRST_SOURCE + (int) count;
        MergeOptions options = parseOptions(args, end);
        List<TDigest> sources = new ArrayList<>();
        int compression = 0;
        for (int i = FIRST_SOURCE; i < end; i++) {
            TDigest source = Requests.existing(call.read(i, TDigest.class), MISSING);
            sources.add(source);
            compression = Math.max(compression, source.compression());
        }
        if (target != null && !options.override()) {
            sources.addFirst(target);
            compression = target.compression();
        }
        if (options.compression() != 0) {
            compression = options.compression();
        }
        checkMerge(sources, compression);
        call.reserveMemory(TDigest.sizeBytes(compression) + TDigest.scratchBytes(compression));
        TDigest merged = new TDigest(compression);
        for (TDigest source : sources) {
            merged.addAll(source);
        }
        return Requests.store(call, merged);
    }

    private static MergeOptions parseOptions(Args args, int from) {
        int compression = 0;
        boolean override = false;
        for (int i = from; i < args.count(); i++) {
            if (args.is(i, "override")) {
                override = true;
            } else if (!args.is(i, "compression")) {
                throw new CommandError(WRONG_KEYWORD);
            } else if (++i == args.count()) {
                throw CommandError.wrongArity(args);
            } else {
                compression = parseCompression(args, i);
            }
        }
        return new MergeOptions(compression, override);
    }

    private static void checkMerge(List<TDigest> sources, int compression) {
        long observations = 0;
        long nodes = 0;
        long visited = 0;
        for (TDigest source : sources) {
            observations += source.observations();
            checkObservations(observations);
            visited += source.nodeCount() + Math.min(nodes, compression);
            nodes += source.nodeCount();
        }
        if (visited > MAX_MERGED_NODES) {
            throw new CommandError("ERR T-Digest: the merge visits more than " + MAX_MERGED_NODES
                    + " nodes; merge fewer sources at a time");
        }
    }

    private static void checkObservations(long observations) {
        if (observations > TDigest.MAX_OBSERVATIONS) {
            throw new CommandError("ERR T-Digest: overflow detected");
        }
    }
}

package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.profile.StreamFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamReferences;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/** The options of {@code XADD} and {@code XTRIM}: the trimming strategy and, for {@code XADD}, the entry ID. */
final class StreamTrimOptions {
    private static final byte[] EXACTLY = {'='};
    /** Default limit on the nodes that approximate trimming removes, which bounds a command's latency. */
    private static final long MAX_NODES = 100;

    private static final long LIMIT_WITHOUT_NODE_SIZE = 10_000;
    private static final long MAX_LIMIT = 1_000_000;

    /** Argument index of the ID ({@code XADD} only). */
    int idArg;

    boolean noMakeStream;
    /** Null for {@code *}. */
    @Nullable
    StreamId id;

    /** True for {@code ms-*}. */
    boolean autoSeq;

    /** Null without {@code IDMP} or {@code IDMPAUTO}. */
    @Nullable
    StreamIdempotency idempotency;

    private @Nullable StreamReferences references;
    private long maxLength = -1;
    private @Nullable StreamId minId;
    private boolean approximate;
    private long limit;
    private boolean limitGiven;
    private int thresholdArg;

    static StreamTrimOptions parse(Call call, boolean adding) {
        StreamTrimOptions trim = new StreamTrimOptions();
        trim.parseOptions(call, adding);
        if (trim.limit != 0 && !trim.hasStrategy()) {
            throw new CommandError("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        }
        if (!adding && !trim.hasStrategy()) {
            throw new CommandError("ERR syntax error, XTRIM must be called with a trimming strategy");
        }
        trim.resolveLimit(call);
        return trim;
    }

    private void parseOptions(Call call, boolean adding) {
        Args args = call.args();
        int argIndex = 2;
        for (; argIndex < args.count(); argIndex++) {
            boolean more = argIndex + 1 < args.count();
            if (adding && args.is(argIndex, "*")) {
                break;
            } else if (more && (args.is(argIndex, "maxlen") || args.is(argIndex, "minid"))) {
                argIndex = parseStrategy(args, argIndex);
            } else if (more && args.is(argIndex, "limit")) {
                limit = NumericArgs.parseLong(args, ++argIndex);
                if (limit < 0) {
                    throw new CommandError("ERR The LIMIT argument must be >= 0.");
                }
                limitGiven = true;
            } else if (adding && args.is(argIndex, "nomkstream")) {
                noMakeStream = true;
            } else if (references == null && isPolicy(call, argIndex)) {
                references = StreamDeletes.policy(args, argIndex);
            } else if (adding && more && isOption(call, argIndex, "idmpauto")) {
                parseIdempotency(args, argIndex++, true);
            } else if (adding && argIndex + 2 < args.count() && isOption(call, argIndex, "idmp")) {
                parseIdempotency(args, argIndex, false);
                argIndex += 2;
            } else if (adding) {
                autoSeq = StreamIds.hasAutoSeq(args, argIndex);
                id = autoSeq ? StreamIds.parseAutoSeq(args, argIndex) : StreamIds.parseStrict(args, argIndex);
                if (idempotency != null && !call.mustObey()) {
                    throw new CommandError("ERR syntax error, IDMP/IDMPAUTO can be used only with auto-generated IDs");
                }
                break;
            } else {
                throw CommandError.syntax();
            }
        }
        idArg = argIndex;
    }

    private static boolean isPolicy(Call call, int argIndex) {
        return call.has(StreamFeature.REFERENCE_POLICIES) && StreamDeletes.policy(call.args(), argIndex) != null;
    }

    private static boolean isOption(Call call, int argIndex, String idempotencyOption) {
        return call.args().is(argIndex, idempotencyOption) && call.has(StreamFeature.IDEMPOTENT_PRODUCERS);
    }

    private void parseIdempotency(Args args, int argIndex, boolean automatic) {
        if (idempotency != null) {
            throw new CommandError("ERR syntax error, IDMP/IDMPAUTO specified multiple times");
        }
        idempotency = new StreamIdempotency(args, argIndex, automatic);
    }

    /** Parses {@code MAXLEN | MINID [= | ~] threshold} and returns the index of the threshold. */
    private int parseStrategy(Args args, int argIndex) {
        if (hasStrategy()) {
            throw new CommandError("ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
        }
        boolean byLength = args.is(argIndex, "maxlen");
        boolean hasModifier = argIndex + 2 < args.count() && (args.is(argIndex + 1, "~") || args.is(argIndex + 1, "="));
        approximate = hasModifier && args.is(argIndex + 1, "~");
        thresholdArg = hasModifier ? argIndex + 2 : argIndex + 1;
        if (byLength) {
            maxLength = NumericArgs.parseLong(args, thresholdArg);
            if (maxLength < 0) {
                throw new CommandError("ERR The MAXLEN argument must be >= 0.");
            }
        } else {
            minId = StreamIds.parseStrict(args, thresholdArg);
        }
        return thresholdArg;
    }

    private void resolveLimit(Call call) {
        if (call.mustObey()) {
            limit = 0; // The master has already resolved the limit.
        } else if (limitGiven && !approximate) {
            throw new CommandError("ERR syntax error, LIMIT cannot be used without the special ~ option");
        } else if (!limitGiven && approximate) {
            long entries = Math.min(call.config().number(ConfigKey.STREAM_NODE_MAX_ENTRIES), MAX_LIMIT);
            limit = entries == 0 ? LIMIT_WITHOUT_NODE_SIZE : Math.min(MAX_NODES * entries, MAX_LIMIT);
        }
    }

    boolean hasStrategy() {
        return maxLength >= 0 || minId != null;
    }

    /** Trims the stream and returns the number of removed entries. */
    long trim(StreamValue stream) {
        StreamId threshold = minId;
        if (references != null && references != StreamReferences.KEEPREF) {
            return references.trim(stream, maxLength, threshold, limit);
        }
        if (threshold != null) {
            return stream.trimToId(threshold, approximate, limit);
        }
        return maxLength < 0 ? 0 : stream.trimToLength(maxLength, approximate, limit);
    }

    boolean isApproximate() {
        return approximate;
    }

    /** Rewrites approximate trimming as exact trimming, so that replicas and the AOF remove the same entries. */
    void rewrite(byte[][] argv, StreamValue stream) {
        argv[thresholdArg - 1] = EXACTLY;
        argv[thresholdArg] = minId != null ? stream.firstStoredId().text() : Bytes.decimal(stream.length());
    }
}

package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.ClientEviction;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.Expiry;
import io.clusterjar.engine.core.LoadDelay;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.DatasetDigest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The handlers of the {@code DEBUG} subcommands that client test suites use.
 *
 * <p>These subcommands differ from Redis:
 *
 * <ul>
 *   <li>{@code OBJECT} reports a fixed memory address.
 *   <li>{@code LEAK}, {@code QUICKLIST-PACKED-THRESHOLD} and {@code REPLYBUFFER} reply {@code OK} without effect.
 *   <li>{@code STRUCTSIZE} and {@code STRINGMATCH-TEST} return the constant reply of a 64-bit Redis.
 *   <li>{@code INTERNAL_SECRET} replies that the secret is missing, also in a cluster, because there are no internal
 *       connections.
 * </ul>
 */
final class DebugCommands {
    private static final String STRUCT_SIZES =
            "bits:64 robj:16 dictentry:24 sdshdr5:1 sdshdr8:3 sdshdr16:5 sdshdr32:9 sdshdr64:17 ";
    /** The maximum {@code QUICKLIST-PACKED-THRESHOLD}, just under 4 GB. */
    private static final long MAX_PACKED_BYTES = (1L << 32) - (1 << 20);

    private static final Pattern LEADING_INTEGER = Pattern.compile("\\s*([+-]?[0-9]{1,18})");

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final AccessControl access;
    private final Expiry expiry;
    private final ClientEviction clientEviction;
    private final NestedCalls nestedCalls;

    DebugCommands(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            AccessControl access,
            Expiry expiry,
            ClientEviction clientEviction,
            NestedCalls nestedCalls) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.access = access;
        this.expiry = expiry;
        this.clientEviction = clientEviction;
        this.nestedCalls = nestedCalls;
    }

    CallOutcome run(EngineCall call, EngineCommands server) {
        ServerHost host = server.host();
        Args args = call.args();
        Reply reply = call.reply();
        int count = args.count();
        switch (args.text(1).toLowerCase(Locale.ROOT)) {
            case "help" -> {
                return Help.reply(call, "DEBUG");
            }
            case "segfault", "panic", "assert", "oom" -> {
                host.crash();
                return call.noReply();
            }
            case "sleep" -> {
                if (count == 3) {
                    host.sleep(sleepMs(args.text(2)));
                    return reply.ok();
                }
            }
            case "set-active-expire" -> {
                if (count == 3) {
                    expiry.setActive(leadingInteger(args.text(2)) != 0);
                    return reply.ok();
                }
            }
            case "set-disable-deny-scripts" -> {
                if (count == 3) {
                    nestedCalls.allowNoScriptCommands(leadingInteger(args.text(2)) != 0);
                    return reply.ok();
                }
            }
            case "aof-flush-sleep" -> {
                if (count == 3) {
                    server.aofFlushSleep().set(leadingInteger(args.text(2)));
                    return reply.ok();
                }
            }
            case "reload" -> {
                reload(args, host);
                sleepForLoadDelay(call, host);
                return reply.ok();
            }
            case "loadaof" -> {
                host.loadAof();
                sleepForLoadDelay(call, host);
                return reply.ok();
            }
            case "change-repl-id" -> {
                host.changeReplicationId();
                return reply.ok();
            }
            case "log" -> {
                if (count == 3) {
                    env.log().fault("DEBUG LOG: " + args.text(2));
                    return reply.ok();
                }
            }
            case "error" -> {
                if (count == 3) {
                    return reply.error(args.text(2));
                }
            }
            case "object" -> {
                if (count >= 3) {
                    return DebugValues.object(call);
                }
            }
            case "digest" -> {
                if (count == 2) {
                    return reply.status(new DatasetDigest(call.profile()).of(dataset.databases()));
                }
            }
            case "digest-value" -> {
                if (count >= 2) {
                    return DebugValues.digests(call);
                }
            }
            case "protocol" -> {
                if (count == 3) {
                    return protocol(call, args.text(2).toLowerCase(Locale.ROOT));
                }
            }
            case "pause-cron" -> {
                if (count == 3) {
                    execution.pauseCron(leadingInteger(args.text(2)) != 0);
                    return reply.ok();
                }
            }
            case "replicate" -> {
                if (count >= 3) {
                    call.propagateToReplicas(Arrays.copyOfRange(args.toArray(), 2, count));
                    return reply.ok();
                }
            }
            case "config-rewrite-force-all" -> {
                if (count == 2) {
                    return ConfigCommands.rewriteAll(access, call, host);
                }
            }
            case "client-eviction" -> {
                if (count == 2) {
                    ClientEviction clients = clientEviction;
                    if (clients.limitBytes() == 0) {
                        throw new CommandError("ERR maxmemory-clients is disabled.");
                    }
                    return reply.verbatim(clients.buckets());
                }
            }
            case "drop-cluster-packet-filter" -> {
                if (count == 3) {
                    host.dropPackets((int) NumericArgs.parseLong(args, 2));
                    return reply.ok();
                }
            }
            case "close-cluster-link-on-packet-drop" -> {
                if (count == 3 && call.profile().has(ClusterFeature.BUS_DEBUGGING)) {
                    host.closeLinkOnDrop(leadingInteger(args.text(2)) != 0);
                    return reply.ok();
                }
            }
            case "disable-cluster-random-ping" -> {
                if (count == 3 && call.profile().has(ClusterFeature.BUS_DEBUGGING)) {
                    host.disableRandomPing(leadingInteger(args.text(2)) != 0);
                    return reply.ok();
                }
            }
            case "disable-cluster-reconnection" -> {
                if (count == 3 && call.profile().has(ClusterFeature.RECONNECTION_DEBUGGING)) {
                    host.disableReconnection(leadingInteger(args.text(2)) != 0);
                    return reply.ok();
                }
            }
            case "clusterlink" -> {
                if (count == 5 && args.is(2, "kill")) {
                    host.killLinks(args.text(4), args.text(3).toLowerCase(Locale.ROOT));
                    return reply.ok();
                }
            }
            case "populate" -> {
                if (count >= 3 && count <= 5) {
                    return DebugValues.populate(call);
                }
            }
            default -> {
                CallOutcome outcome = count >= 3 ? DebugValues.inspect(dataset, call) : null;
                return outcome != null ? outcome : withoutEffect(call);
            }
        }
        throw CommandError.wrongSubcommand(args);
    }

    /** Handles subcommands for Redis internals that do not exist here. Arguments are validated as in Redis. */
    private static CallOutcome withoutEffect(EngineCall call) {
        Args args = call.args();
        int count = args.count();
        switch (args.text(1).toLowerCase(Locale.ROOT)) {
            case "structsize" -> {
                return call.reply().bulk(STRUCT_SIZES);
            }
            case "stringmatch-test" -> {
                return call.reply().status("Apparently Redis did not crash: test passed");
            }
            case "internal_secret" -> {
                if (count == 2 && call.has(AdminFeature.INTERNAL_SECRET)) {
                    throw new CommandError("ERR Internal secret is missing"); // nodes have no internal connections
                }
            }
            case "leak" -> {
                if (count == 3) {
                    return call.reply().ok();
                }
            }
            case "quicklist-packed-threshold" -> {
                if (count == 3) {
                    long bytes = ServerConfig.parseMemory(args.text(2));
                    if (bytes < 0 || bytes > MAX_PACKED_BYTES) {
                        throw new CommandError(
                                "ERR argument must be a memory value bigger than 1 and smaller than 4gb");
                    }
                    return call.reply().ok();
                }
            }
            case "replybuffer" -> {
                if (count == 4 && args.is(2, "resizing")) {
                    return call.reply().ok();
                }
                if (count == 4 && args.is(2, "peak-reset-time")) {
                    if (!args.is(3, "never") && !args.is(3, "reset")) {
                        NumericArgs.parseLong(args, 3);
                    }
                    return call.reply().ok();
                }
            }
            default -> throw CommandError.wrongSubcommand(args);
        }
        throw CommandError.wrongSubcommand(args);
    }

    /** Parses like C's {@code atoi}: the digits at the start count, and a text without any is 0. */
    private static long leadingInteger(String text) {
        Matcher digits = LEADING_INTEGER.matcher(text);
        return digits.lookingAt() ? Long.parseLong(digits.group(1)) : 0;
    }

    private void sleepForLoadDelay(EngineCall call, ServerHost host) {
        long delayMs =
                LoadDelay.totalMs(call.config(), (double) dataset.databases().size());
        if (delayMs > 0) {
            host.sleep(delayMs);
        }
    }

    private static void reload(Args args, ServerHost host) {
        boolean save = true;
        boolean flush = true;
        boolean merge = false;
        for (int i = 2; i < args.count(); i++) {
            switch (args.text(i).toLowerCase(Locale.ROOT)) {
                case "nosave" -> save = false;
                case "noflush" -> flush = false;
                case "merge" -> merge = true;
                default ->
                    throw new CommandError("ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
            }
        }
        host.reload(save, flush, merge);
    }

    /**
     * Truncates to whole microseconds, as Redis does, then rounds up. Returns 0 for an invalid or out-of-range value.
     */
    private static long sleepMs(String seconds) {
        double micros;
        try {
            micros = Double.parseDouble(seconds) * 1_000_000;
        } catch (NumberFormatException _) {
            return 0;
        }
        return micros >= 1 && micros < Long.MAX_VALUE ? Math.ceilDiv((long) micros, 1000) : 0;
    }

    private static CallOutcome protocol(Call call, String type) {
        RespWriter out = call.reply().out();
        switch (type) {
            case "string" -> out.bulk("Hello World");
            case "integer" -> out.integer(12345);
            case "double" -> out.dbl("3.141");
            case "null" -> out.nullBulk();
            case "array", "set" -> {
                if (type.equals("array")) {
                    out.array(3);
                } else {
                    out.set(3);
                }
                for (int i = 0; i < 3; i++) {
                    out.integer(i);
                }
            }
            case "map" -> {
                out.map(3);
                for (int i = 0; i < 3; i++) {
                    out.integer(i);
                    out.bool(i == 1);
                }
            }
            case "attrib" -> {
                if (out.version() == 3) {
                    out.attribute(1);
                    out.bulk("key-popularity");
                    out.array(2);
                    out.bulk("key:123");
                    out.integer(90);
                }
                out.bulk("Some real reply following the attribute");
            }
            case "push" -> {
                if (out.version() < 3) {
                    throw new CommandError("ERR RESP2 is not supported by this command");
                }
                out.push(2);
                out.bulk("server-cpu-usage");
                out.integer(42);
                out.bulk("Some real reply following the push reply");
            }
            case "verbatim" -> out.verbatim("txt", "This is a verbatim\nstring".getBytes(StandardCharsets.US_ASCII));
            case "true" -> out.bool(true);
            case "false" -> out.bool(false);
            case "bignum" -> out.bigNumber("1234567999999999999999999999999999999");
            default ->
                throw new CommandError("ERR Wrong protocol type name. Please use one of the following: "
                        + "string|integer|double|bignum|null|array|set|map|attrib|push|verbatim|true|false");
        }
        return call.reply().done();
    }
}

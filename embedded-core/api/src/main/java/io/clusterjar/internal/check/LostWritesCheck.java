package io.clusterjar.internal.check;

import io.clusterjar.RedisErrorException;
import io.clusterjar.check.History;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Kind;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.LossReport;
import io.clusterjar.check.Operation;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.findings.LossAudit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Reads back the keys of a {@link History}, and has the {@link LossAudit} explain the writes that are missing. */
public final class LostWritesCheck {
    public static final String NAME = "lost-writes-are-excused";

    private static final int CLOCK_READINGS = 3;

    private final Deployment deployment;
    private final History history;
    private final LossAudit audit;

    /** Starts checking the writes of a history whose clock shows 0 at the base time {@code startNs}. */
    public LostWritesCheck(Deployment deployment, History history, long startNs, LossContract contract) {
        this.deployment = deployment;
        this.history = history;
        audit = new LossAudit(deployment, contract, startNs);
    }

    /**
     * Returns the base time at which a clock showed 0. A stall between reading the two clocks makes the result too
     * early, so this takes the latest of several.
     */
    public static long startNsOf(Deployment deployment, LongSupplier clockMs) {
        long startNs = Long.MIN_VALUE;
        for (int i = 0; i < CLOCK_READINGS; i++) {
            long nowNs = deployment.launcher().runtime().time().nowNs();
            startNs = Math.max(startNs, nowNs - TimeUnit.MILLISECONDS.toNanos(clockMs.getAsLong()));
        }
        return startNs;
    }

    /** Reads all keys and reports the lost writes. */
    public LossReport report() {
        readAll();
        MissingWrites missing = MissingWrites.of(history);
        return new LossReport(missing.acknowledged(), audit.explain(missing.writes()));
    }

    /** Reads every written key from its master. */
    private void readAll() {
        Map<String, Kind> reads = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            switch (operation.kind()) {
                case WRITE -> reads.put(operation.key(), Kind.READ);
                case ADD -> reads.put(operation.key(), Kind.MEMBERS);
                case APPEND -> reads.put(operation.key(), Kind.ELEMENTS);
                default -> {}
            }
        }
        reads.forEach(this::read);
    }

    /** Returns the master of a key. Of the masters that sentinels monitor, it prefers one that has the key. */
    private Server masterOf(String key) {
        List<String> names = deployment.topology().masterNames();
        return (names.isEmpty() ? List.of(key) : names)
                .stream()
                        .map(deployment.topology()::masterOrNull)
                        .filter(Objects::nonNull)
                        .max(Comparator.comparing(master -> master.managedNode()
                                .redisNode()
                                .data()
                                .storesKey(key.getBytes(StandardCharsets.UTF_8))))
                        .orElseThrow(() -> new InvariantViolation(NAME, "no running master serves key " + key));
    }

    private void read(String key, Kind kind) {
        History.Pending pending = history.invoke("at the end", kind, key, null);
        Server owner = deployment.query(() -> masterOf(key));
        try {
            Object reply = switch (kind) {
                case MEMBERS -> owner.administer("SMEMBERS", key);
                case ELEMENTS -> owner.administer("LRANGE", key, "0", "-1");
                default -> owner.administer("GET", key);
            };
            if (kind == Kind.READ) {
                pending.ok((String) reply);
            } else {
                List<String> elements = new ArrayList<>();
                if (reply instanceof Iterable<?> found) {
                    found.forEach(element -> elements.add(String.valueOf(element)));
                }
                pending.ok(elements);
            }
        } catch (RedisErrorException e) {
            throw new InvariantViolation(NAME, owner + " rejected the final read of " + key + ": " + e.getMessage(), e);
        }
    }
}

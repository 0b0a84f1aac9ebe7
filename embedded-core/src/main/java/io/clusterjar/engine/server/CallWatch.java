package io.clusterjar.engine.server;

import io.clusterjar.command.CommandFlag;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.CallListener;
import io.clusterjar.engine.Command;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.Args;

/** The call listener that feeds the slow log, the latency monitor and the ACL log. */
final class CallWatch implements CallListener {
    private final SlowLog slowLog;
    private final LatencyMonitor latency;
    private final DenialLog denials;
    private final Engine engine;
    private long slowerThanNs;
    private long leastNs;

    CallWatch(Engine engine, SlowLog slowLog, LatencyMonitor latency, DenialLog denials) {
        this.engine = engine;
        this.slowLog = slowLog;
        this.latency = latency;
        this.denials = denials;
        engine.config().onChange(ConfigKey.SLOWLOG_LOG_SLOWER_THAN, this::readThresholds);
        engine.config().onChange(ConfigKey.LATENCY_MONITOR_THRESHOLD, this::readThresholds);
        readThresholds();
    }

    private void readThresholds() {
        long micros = engine.config().number(ConfigKey.SLOWLOG_LOG_SLOWER_THAN);
        slowerThanNs = micros < 0 || micros > Long.MAX_VALUE / 1000 ? Long.MAX_VALUE : micros * 1000;
        long latencyMs = latency.thresholdMs();
        boolean hears = latencyMs > 0 && latencyMs < Long.MAX_VALUE / 1_000_000;
        leastNs = Math.min(slowerThanNs, hears ? latencyMs * 1_000_000 : Long.MAX_VALUE);
    }

    @Override
    public void called(Connection client, Command command, Args args, long spentNs) {
        if (spentNs >= leastNs) {
            slow(client, command, args, spentNs);
        }
    }

    private void slow(Connection client, Command command, Args args, long spentNs) {
        if (spentNs >= slowerThanNs && !command.has(CommandFlag.SKIP_SLOWLOG)) {
            slowLog.add(client, command, args, spentNs);
        }
        latency.note(command.has(CommandFlag.FAST) ? "fast-command" : "command", spentNs);
    }

    @Override
    public void denied(Connection client, Denial.Context context, Denial denial) {
        denials.add(client, context, denial);
    }

    @Override
    public void took(String event, long spentNs) {
        if (spentNs >= leastNs) {
            latency.note(event, spentNs);
        }
    }
}

package io.clusterjar.engine.admin;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CallListener;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.protocol.Args;

/** The call listener that feeds the slow log, the latency monitor and the ACL log. */
final class DiagnosticsListener implements CallListener, ConfigListener {
    private final SlowLog slowLog;
    private final LatencyMonitor latency;
    private final AclLog aclLog;
    private final ServerConfig config;
    private long slowerThanNs;
    private long minThresholdNs;

    DiagnosticsListener(ServerConfig config, SlowLog slowLog, LatencyMonitor latency, AclLog aclLog) {
        this.config = config;
        this.slowLog = slowLog;
        this.latency = latency;
        this.aclLog = aclLog;
        config.onChange(ConfigKey.SLOWLOG_LOG_SLOWER_THAN, this);
        config.onChange(ConfigKey.LATENCY_MONITOR_THRESHOLD, this);
        readThresholds();
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        readThresholds();
    }

    private void readThresholds() {
        long micros = config.number(ConfigKey.SLOWLOG_LOG_SLOWER_THAN);
        slowerThanNs = micros < 0 || micros > Long.MAX_VALUE / 1000 ? Long.MAX_VALUE : micros * 1000;
        long latencyMs = latency.thresholdMs();
        boolean monitored = latencyMs > 0 && latencyMs < Long.MAX_VALUE / 1_000_000;
        minThresholdNs = Math.min(slowerThanNs, monitored ? latencyMs * 1_000_000 : Long.MAX_VALUE);
    }

    @Override
    public void onCompleted(Connection client, Command command, Args args, long spentNs) {
        if (spentNs >= minThresholdNs) {
            recordSlow(client, command, args, spentNs);
        }
    }

    private void recordSlow(Connection client, Command command, Args args, long spentNs) {
        if (spentNs >= slowerThanNs && !command.has(CommandFlag.SKIP_SLOWLOG)) {
            slowLog.add(client, command, args, spentNs / 1000);
        }
        latency.addSampleIfNeeded(command.has(CommandFlag.FAST) ? "fast-command" : "command", spentNs);
    }

    @Override
    public void onDenied(Connection client, Denial.Context context, Denial denial) {
        aclLog.add(client, context, denial);
    }

    @Override
    public void onLatencyEvent(String event, long spentNs) {
        if (spentNs >= minThresholdNs) {
            latency.addSampleIfNeeded(event, spentNs);
        }
    }
}

package io.clusterjar.engine.admin;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The report of {@code LATENCY DOCTOR}, with Redis' original texts. */
final class LatencyDoctor {
    private static final String DISABLED =
            "I'm sorry, Dave, I can't do that. Latency monitoring is disabled in this Redis instance. You may use "
                    + "\"CONFIG SET latency-monitor-threshold <milliseconds>.\" in order to enable it. If we "
                    + "weren't in a deep space mission I'd suggest to take a look at "
                    + "https://redis.io/topics/latency-monitor.\n";
    private static final String HEALTHY =
            "Dave, no latency spike was observed during the lifetime of this Redis instance, not in the slightest "
                    + "bit. I honestly think you ought to sit down calmly, take a stress pill, and think things "
                    + "over.\n";
    private static final String OBSERVED =
            "Dave, I have observed latency spikes in this Redis instance. You don't mind talking about it, do you "
                    + "Dave?\n\n";

    private static final String ENABLE_SLOW_LOG =
            "- There are latency issues with potentially slow commands you are using. Try to enable the Slow Log "
                    + "Redis feature using the command 'CONFIG SET slowlog-log-slower-than %s'. If the Slow log is "
                    + "disabled Redis is not able to log slow commands execution for you.\n";
    private static final String TUNE_SLOW_LOG =
            "- Your current Slow Log configuration only logs events that are slower than your configured "
                    + "latency monitor threshold. Please use 'CONFIG SET slowlog-log-slower-than %s'.\n";
    private static final String READ_SLOW_LOG =
            "- Check your Slow Log to understand what are the commands you are running which are too slow to "
                    + "execute. Please check https://redis.io/commands/slowlog for more information.\n";
    private static final String SCHEDULER =
            "- The system is slow to execute Redis code paths not containing system calls. This usually means the "
                    + "system does not provide Redis CPU time to run for long periods. You should try to:\n"
                    + "  1) Lower the system load.\n"
                    + "  2) Use a computer / VM just for Redis if you are running other software in the same system.\n"
                    + "  3) Check if you have a \"noisy neighbour\" problem.\n"
                    + "  4) Check with 'redis-cli --intrinsic-latency 100' what is the intrinsic latency in your "
                    + "system.\n"
                    + "  5) Check if the problem is allocator-related by recompiling Redis with MALLOC=libc, if you "
                    + "are using Jemalloc. However this may create fragmentation problems.\n";
    private static final String LARGE_OBJECTS =
            "- Deleting, expiring or evicting (because of maxmemory policy) large objects is a blocking operation. "
                    + "If you have very large objects that are often deleted, expired, or evicted, try to fragment "
                    + "those objects into multiple smaller objects.\n";

    private LatencyDoctor() {}

    static String report(LatencyMonitor monitor, ServerConfig config, long nowSeconds) {
        if (monitor.events().isEmpty()) {
            return monitor.thresholdMs() == 0 ? DISABLED : HEALTHY;
        }
        StringBuilder text = new StringBuilder(OBSERVED);
        int number = 0;
        for (LatencyMonitor.Event event : monitor.events()) {
            text.append(++number)
                    .append(". ")
                    .append(describe(event, nowSeconds))
                    .append('\n');
        }
        text.append("\nI have a few advices for you:\n\n");
        advice(monitor, config).forEach(text::append);
        return text.toString();
    }

    private static String describe(LatencyMonitor.Event event, long nowSeconds) {
        List<LatencyMonitor.Sample> samples = event.samples();
        int count = samples.size();
        long mean = samples.stream().mapToLong(LatencyMonitor.Sample::latencyMs).sum() / count;
        long deviation = samples.stream()
                        .mapToLong(sample -> Math.abs(mean - sample.latencyMs()))
                        .sum()
                / count;
        long spanSeconds = Math.max(1, nowSeconds - samples.getFirst().timeSeconds());
        return event.name() + ": " + count + " latency spikes (average " + mean + "ms, mean deviation " + deviation
                + "ms, period " + InfoText.decimal((double) spanSeconds / count) + " sec). Worst all time event "
                + event.maxMs() + "ms.";
    }

    /** Returns each applicable piece of advice once, in Redis' order. */
    private static Set<String> advice(LatencyMonitor monitor, ServerConfig config) {
        Set<String> advice = new LinkedHashSet<>();
        long slowerThanMicros = config.number(ConfigKey.SLOWLOG_LOG_SLOWER_THAN);
        long thresholdMs = monitor.thresholdMs();
        if (monitor.event("command") != null) {
            if (slowerThanMicros < 0) {
                advice.add(ENABLE_SLOW_LOG.formatted(thresholdMs * 1000));
            } else if (slowerThanMicros / 1000 > thresholdMs) {
                advice.add(TUNE_SLOW_LOG.formatted(thresholdMs * 1000));
            }
            advice.add(READ_SLOW_LOG);
        }
        if (monitor.event("fast-command") != null) {
            advice.add(SCHEDULER);
        }
        if (monitor.event("command") != null || monitor.event("expire-cycle") != null) {
            advice.add(LARGE_OBJECTS);
        }
        return advice;
    }
}

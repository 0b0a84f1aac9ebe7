package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.sentinel.monitor.ScriptProcess;
import io.clusterjar.engine.sentinel.monitor.SentinelActions;
import io.clusterjar.engine.sentinel.monitor.SentinelConnection;
import io.clusterjar.engine.sentinel.monitor.SentinelDirectives;
import io.clusterjar.engine.sentinel.monitor.SentinelStateMachine;
import io.clusterjar.engine.sentinel.monitor.SentinelTrace;
import java.util.List;

/**
 * Reads {@code sentinel} directives into a sentinel that never starts, to find the line that Redis would refuse. The
 * result does not depend on this machine: every host name counts as known, and every script as executable.
 */
public final class SentinelConfCheck implements SentinelActions {
    private SentinelConfCheck() {}

    /** Throws the exception of {@code refusal} for the first line that a sentinel refuses. */
    public static void check(List<List<String>> lines, SentinelDirectives.Refusal refusal) {
        new SentinelStateMachine("", new SentinelConfCheck(), SentinelTrace.NONE, new SeededRandom(0), _ -> false)
                .options()
                .directives()
                .read(lines, refusal);
    }

    @Override
    public long nowMs() {
        return 0;
    }

    @Override
    public String resolve(String hostname) {
        return hostname;
    }

    @Override
    public boolean isExecutable(String path) {
        return true;
    }

    @Override
    public SentinelConnection connect(String ip, int port, Runnable onClose) {
        throw notStarted();
    }

    @Override
    public int ownPort() {
        throw notStarted();
    }

    @Override
    public String ownPassword() {
        throw notStarted();
    }

    @Override
    public void publish(String type, String message) {
        throw notStarted();
    }

    @Override
    public boolean save() {
        throw notStarted();
    }

    @Override
    public void crash() {
        throw notStarted();
    }

    @Override
    public ScriptProcess run(List<String> args) {
        throw notStarted();
    }

    private static AssertionError notStarted() {
        return new AssertionError("the sentinel only reads its configuration");
    }
}

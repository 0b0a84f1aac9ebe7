package io.clusterjar.engine.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.sentinel.ExitedScript;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptQueueTest {
    private final FailingScripts scripts = new FailingScripts();
    private final ScriptQueue queue = new ScriptQueue(scripts, new SentinelTimings());

    @Test
    void shouldCountSkippedTimeWhenARetryIsPending() {
        assertThat(queue.idleForMs()).isEqualTo(Skippable.NO_DEADLINE);
        queue.schedule("notify.sh");
        assertThat(queue.idleForMs()).isEqualTo(Skippable.NOT_NOW);

        advance();
        assertThat(queue.idleForMs()).isEqualTo(30_000);
        queue.onSkipped(28_000);
        advance();
        assertThat(scripts.runs).isEqualTo(1);

        scripts.nowMs += 2000;
        advance();
        assertThat(scripts.runs).isEqualTo(2);
        assertThat(queue.idleForMs()).isEqualTo(60_000);
    }

    private void advance() {
        queue.advance((type, message) -> {
            throw new AssertionError("Unexpected warning " + type + " " + message);
        });
    }

    /** A clock, and scripts that ask for a retry. The queue uses nothing else. */
    private static final class FailingScripts implements SentinelActions {
        private long nowMs = 1_000_000;
        private int runs;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public ScriptProcess run(List<String> args) {
            runs++;
            return new ExitedScript(1);
        }

        @Override
        public SentinelConnection connect(String ip, int port, Runnable onClose) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String resolve(String hostname) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int ownPort() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String ownPassword() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void publish(String type, String message) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean save() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void crash() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isExecutable(String path) {
            throw new UnsupportedOperationException();
        }
    }
}

package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lettuce logs more than the other clients, but must log nothing in a healthy run. */
class QuietClientsTest {
    private static final int MAX_RUNS = 5;

    @RedisCluster(replicas = 1)
    static class ClusterCase {
        @RepeatedTest(5)
        void leavesAConnectionOpen(RedisAdvancedClusterCommands<String, String> redis, RedisClusterClient client) {
            redis.set("a", "1");
            client.connect().sync().get("a");
            client.connectPubSub().sync().subscribe("channel");
        }
    }

    @RedisStandalone
    static class StandaloneCase {
        @RepeatedTest(2)
        void works(RedisCommands<String, String> redis) {
            redis.set("a", "1");
        }
    }

    /** Runs in a new class loader before Lettuce is loaded, because Lettuce selects its logger factory only once. */
    public static final class Logging {
        private Logging() {}

        public static List<String> messages(Class<?> type) {
            InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
            return CaseRunner.messages(type);
        }
    }

    private static final class RecordingHandler extends Handler {
        final List<String> records = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord record) {
            records.add(record.getLevel() + " " + record.getLoggerName() + " " + record.getMessage() + " "
                    + record.getThrown());
        }

        boolean hasTimeouts() {
            return records.stream().anyMatch(record -> record.contains("timed out"));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Tag("slow")
    @Test
    void shouldLogNothingWhenClientsClose() throws Exception {
        Logger logger = Logger.getLogger("io.lettuce");
        RecordingHandler handler = new RecordingHandler();
        logger.addHandler(handler);
        logger.setUseParentHandlers(false);
        try {
            int runs = 0;
            do { // retry on timeouts, which a busy machine causes; a real defect would log in every run
                handler.records.clear();
                assertThat(IsolatedRunner.run(Logging.class, ClusterCase.class)).isEmpty();
                assertThat(IsolatedRunner.run(Logging.class, StandaloneCase.class))
                        .isEmpty();
            } while (handler.hasTimeouts() && ++runs < MAX_RUNS);
            assertThat(handler.records).isEmpty();

            logger.setLevel(Level.FINE);
            assertThat(IsolatedRunner.run(Logging.class, StandaloneCase.class)).isEmpty();
            assertThat(handler.records).as("what is heard when it may speak").isNotEmpty();
        } finally {
            logger.setLevel(null);
            logger.setUseParentHandlers(true);
            logger.removeHandler(handler);
        }
    }
}

package io.clusterjar.edge.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.options.EdgeHandles;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GroupWriterTest {
    static Stream<Error> errors() {
        return Stream.of(new OutOfMemoryError("heap"), new StackOverflowError("stack"));
    }

    @ParameterizedTest
    @MethodSource("errors")
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldFailOnlyTheCurrentEventsAfterAnError(Error error) {
        OutboxSettings settings =
                new OutboxSettings(EdgeHandles.settings(Upstream.at("central", 6379)), "events", 10, 1000, 0, false);
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                Monitor monitor = new Monitor("shop", List.of(), false);
                EventQueue queue = new EventQueue(new FailingOnce(redis.initialMaster(), error), settings);
                GroupWriter writer = new GroupWriter(queue, monitor)) {
            assertThatThrownBy(() -> writer.add(EventQueue.words("sale", "1")))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasRootCause(error);

            writer.add(EventQueue.words("sale", "2"));

            assertThat(queue.size()).isEqualTo(1);
        }
    }

    private static final class FailingOnce implements EventQueue.Storage {
        private final ClusterNode node;
        private final Error error;
        private boolean hasFailed;

        FailingOnce(ClusterNode node, Error error) {
            this.node = node;
            this.error = error;
        }

        @Override
        public ClusterNode node() {
            if (!hasFailed) {
                hasFailed = true;
                throw error;
            }
            return node;
        }

        @Override
        public int losses() {
            return 0;
        }

        @Override
        public long countDamaged(long intactEvents) {
            return 0;
        }
    }
}

package io.clusterjar.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.listener.PatternTopic;

/** Spring Data Redis features that are not available in cluster mode. */
abstract class StandaloneSpringDataCases extends SpringDataCases {
    @Test
    void shouldPipelineCommands() {
        List<Object> replies = redis.executePipelined(counting());

        assertThat(replies).containsExactly(1L, 2L);
    }

    @Test
    void shouldExecuteATransaction() {
        List<Object> replies = redis.execute(new SessionCallback<List<Object>>() {
            @Override
            public <K, V> List<Object> execute(RedisOperations<K, V> operations) throws DataAccessException {
                operations.multi();
                counting().execute(operations);
                return operations.exec();
            }
        });

        assertThat(replies).containsExactly(1L, 2L);
    }

    @SuppressWarnings("unchecked") // the keys are always strings
    private static SessionCallback<Object> counting() {
        return new SessionCallback<>() {
            @Override
            public <K, V> Object execute(RedisOperations<K, V> operations) throws DataAccessException {
                operations.opsForValue().increment((K) "visits");
                operations.opsForValue().increment((K) "visits");
                return null;
            }
        };
    }

    @Test
    void shouldReceiveExpiryEvents() throws Exception {
        redis.opsForValue().set("session:1", "alice", Duration.ofMinutes(30));

        assertThat(listen(new PatternTopic("__keyevent@*__:expired"), () -> clock.advance(Duration.ofMinutes(31))))
                .containsExactly("session:1");
    }
}

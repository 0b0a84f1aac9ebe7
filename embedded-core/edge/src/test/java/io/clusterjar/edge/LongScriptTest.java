package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

@Tag("slow")
class LongScriptTest {
    /** Works for over six seconds between its two writes. */
    private static final String TRANSFER = """
            redis.call('DECRBY', 'from', 100)
            local start = tonumber(redis.call('TIME')[1])
            while tonumber(redis.call('TIME')[1]) < start + 7 do end
            return redis.call('INCRBY', 'to', 100)
            """;

    @Test
    void shouldFinishAScriptThatHasWrittenWhereItCannotPause(@TempDir Path directory) {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            jedis.mset("from", "100", "to", "0");
            try (Transaction transaction = jedis.multi()) {
                transaction.eval(TRANSFER);
                transaction.exec();
            }

            assertThat(jedis.mget("from", "to")).containsExactly("0", "100");
        }
    }
}

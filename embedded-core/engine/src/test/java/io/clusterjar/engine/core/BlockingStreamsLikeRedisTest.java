package io.clusterjar.engine.core;

import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares blocking stream reads with redis-server. */
@BesideRedis
class BlockingStreamsLikeRedisTest {
    private final RealRedis redis;

    BlockingStreamsLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    /** See {@link MultiClientComparison#play} for the script format. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a xread block 0 streams s $; b xread block 0 streams s 0; c xadd s 1-1 x y; c xadd s 2-1 x y",
                "c xadd s 1-1 x y; a xread block 0 streams s $; b xread block 0 streams s 0; c xadd s 1-2 x y",
                "c xadd s 1-1 x y; a xread block 0 streams s 1-1; c xdel s 1-1; c xadd s 1-5 x y",
                "a xread block 0 streams s 5-5; c xadd s 5-4 x y; c xadd s 5-5 x y; c xadd s 5-6 x y",
                "a xread block 0 streams s t $ $; c xadd t 1-1 x y; c xadd s 1-1 x y",
                "a xread block 0 count 1 streams s $; c multi; c xadd s 1-1 x y; c xadd s 2-1 x y; c exec",
                "a xread block 0 streams s $; c set s x; c del s; c xadd s 1-1 x y",
                "a xread block 0 streams s $; c xadd t 1-1 x y; c rename t s; c xadd s 2-1 x y",
                "a multi; a xread block 0 streams s $; a exec",
                "a xread block 0 streams s $; a ping; c xadd s 1-1 x y",
                "c xgroup create s g $ mkstream; c xgroup createconsumer s g p; c xgroup createconsumer s g q; "
                        + "a xreadgroup group g p block 0 streams s >; b xreadgroup group g q block 0 streams s >; "
                        + "c xadd s 1-1 x y; c xadd s 2-1 x y; c xadd s 3-1 x y; c xpending s g; c xinfo groups s",
                "c xgroup create s g $ mkstream; c xgroup create s h $; c xgroup createconsumer s g p; "
                        + "c xgroup createconsumer s h q; a xreadgroup group g p block 0 streams s >; "
                        + "b xreadgroup group h q block 0 streams s >; d xread block 0 streams s $; c xadd s 1-1 x y",
                "c xgroup create s g $ mkstream; c xgroup createconsumer s g p; "
                        + "a xreadgroup group g p block 0 streams s >; b xreadgroup group g p block 0 streams s >; "
                        + "c multi; c xadd s 1-1 x y; c xadd s 2-1 x y; c exec; c xadd s 3-1 x y",
                "c xgroup create s g $ mkstream; a xreadgroup group g p block 0 noack streams s >; c xadd s 1-1 x y; "
                        + "c xpending s g; a xreadgroup group g p block 0 streams s 0",
                "c xgroup create s g $ mkstream; c xgroup create s h $; a xreadgroup group g p block 0 streams s >; "
                        + "c xgroup destroy s h; c xadd s 1-1 x y",
                // A wake-up without entries does not change a client's queue position.
                "c xadd s 1-1 x y; c xadd t 1-1 x y; c xgroup create s g $; c xgroup create t g $; "
                        + "a xreadgroup group g a block 0 streams s t > >; b xreadgroup group g b block 0 streams t >; "
                        + "c expire s 1000; c persist s; c xdel s 1-1; c xadd t 2-2 x y; c xadd t 3-3 x y",
                "c xadd s 1-1 x y; c xadd s 1-2 x y; c xgroup create s g $; "
                        + "a xreadgroup group g a block 0 streams s >; c xgroup setid s g 0; c expire s 1000; "
                        + "c xdel s 1-1; c xtrim s maxlen 5; c xsetid s 5-5; c xgroup create s h 0; c xadd s 6-6 x y",
            })
    void shouldServeTheSameClientsInTheSameOrder(String script) throws IOException {
        try (MultiClientComparison comparison = new MultiClientComparison(redis)) {
            comparison.play(script);
        }
    }
}

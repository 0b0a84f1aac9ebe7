package io.clusterjar.engine.core;

import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@code CLIENT REPLY} inside transactions with a real server. */
@BesideRedis
class ReplyModesLikeRedisTest {
    private final RealRedis redis;

    ReplyModesLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a multi; a set a 1; a set b 2; a client reply off; a exec; a ping; a client reply on",
                "a multi; a set a 1; a client reply off; a incr b; a client reply on; a get b; a exec; a ping",
                "a client reply off; a multi; a set a 1; a client reply on; a get a; a exec; a ping",
                "a client reply off; a multi; a client reply on; a client reply off; a get a; a exec; a ping",
                "a multi; a set a x; a incr a; a client reply off; a incr a; a client reply foo; a exec; a ping",
                "a multi; a set a 1; a client reply skip; a get a; a exec; a echo 1; a echo 2",
                "a multi; a client reply skip; a client reply on; a exec; a echo 1; a echo 2",
                "a multi; a client reply off; a subscribe c; a get a; a exec",
                "a multi; a client reply off; a discard; a multi; a client reply off; a foo; a exec; a ping"
            })
    void shouldSendTheSameBytesWhenTransactionSwitchesReplies(String script) throws IOException {
        try (MultiClientComparison both = new MultiClientComparison(redis)) {
            both.play(script);
        }
    }
}

package io.clusterjar.lua;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Compares the output of random programs inside {@code EVAL} with redis-server. */
@BesideRedis
@Timeout(value = 1, unit = TimeUnit.DAYS)
@Tag("once")
class ProgramsInScriptsLikeRedisTest {
    private final RealRedis redis;
    private final EmbeddedRedis ours;

    ProgramsInScriptsLikeRedisTest(RealRedis redis, EmbeddedRedis ours) {
        this.redis = redis;
        this.ours = ours;
    }

    @Test
    void shouldPrintWhatRedisPrintsWhenProgramsAreRandom() throws IOException {
        try (RespClient real = redis.connect();
                RespClient own = new RespClient(new Socket(InetAddress.getLoopbackAddress(), ours.port()))) {
            ProgramDuel duel = new ProgramDuel(new ScriptRunner(real), new ScriptRunner(own), ScriptRunner::end);
            new ProgramFuzz(duel, true).run(1_000);
        }
    }
}

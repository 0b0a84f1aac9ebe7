package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.CommandInfoComparison;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import org.junit.jupiter.api.Test;

/** Compares the definitions of string, hash and generic commands with redis-server's {@code COMMAND INFO}. */
@BesideRedis
class CommandInfoLikeRedisTest {
    @Test
    void shouldDescribeCommandsAsRedisDoes(RealRedis redis) {
        CommandInfoComparison.check(redis, new StringCommands());
        CommandInfoComparison.check(redis, new HashCommands());
        CommandInfoComparison.check(redis, new GenericCommands());
    }
}

package io.clusterjar.command.generic;

import io.clusterjar.command.RowsLikeRedis;
import io.clusterjar.command.hash.HashCommands;
import io.clusterjar.command.string.StringCommands;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import org.junit.jupiter.api.Test;

/** Compares the definitions of string, hash and generic commands with redis-server's {@code COMMAND INFO}. */
@BesideRedis
class RowsLikeRedisTest {
    @Test
    void shouldDescribeCommandsAsRedisDoes(RealRedis redis) {
        RowsLikeRedis.check(redis, new StringCommands());
        RowsLikeRedis.check(redis, new HashCommands());
        RowsLikeRedis.check(redis, new GenericCommands());
    }
}

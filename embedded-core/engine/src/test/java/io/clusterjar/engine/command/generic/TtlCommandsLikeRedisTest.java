package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.ReplyComparison;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import org.junit.jupiter.api.Test;

/** Compares the expiry commands, including options and errors, with redis-server. */
@BesideRedis
class TtlCommandsLikeRedisTest {
    private final RealRedis redis;

    TtlCommandsLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    private void compare(String table) {
        ReplyComparison.table(redis, table, new GenericCommands(), new StringCommands(), new HashCommands());
    }

    @Test
    void shouldReplyAsRedisWhenTtlsAreSet() {
        compare("""
                EXPIRE k 100
                TTL k
                PTTL k
                EXPIRETIME k
                PEXPIRETIME k
                PERSIST k
                SET k v
                TTL k
                PTTL k
                EXPIRETIME k
                PEXPIRETIME k
                PERSIST k
                EXPIRE k 100
                TTL k
                PERSIST k
                PERSIST k
                TTL k
                PEXPIRE k 100000
                TTL k
                EXPIREAT k ${now+1000}
                EXPIRETIME k
                PEXPIRETIME k
                PEXPIREAT k ${nowMs+2000499}
                PEXPIRETIME k
                EXPIRETIME k
                PEXPIREAT k ${nowMs+2000500}
                EXPIRETIME k
                SET k w KEEPTTL
                PEXPIRETIME k
                APPEND k x
                PEXPIRETIME k
                SETRANGE k 0 y
                PEXPIRETIME k
                SET k 1 XX KEEPTTL
                INCR k
                INCRBYFLOAT k 0.5
                PEXPIRETIME k
                GETSET k 1
                TTL k
                SET k v PXAT ${nowMs+5000000}
                PEXPIRETIME k
                SET k v EXAT ${now+5000}
                PEXPIRETIME k
                GETEX k
                PEXPIRETIME k
                GETEX k EXAT ${now+6000}
                PEXPIRETIME k
                GETEX k PERSIST
                TTL k
                SETEX k 100 v
                TTL k
                PSETEX k 100000 v
                TTL k
                SET k v
                TTL k
                SET k v EX 100
                MSET k v
                TTL k
                HSET h f v
                EXPIRE h 100
                HSET h g w
                HINCRBY h n 1
                HDEL h g
                TTL h
                """);
    }

    @Test
    void shouldReplyAsRedisWhenTtlsHaveConditions() {
        compare("""
                SET k v
                EXPIRE k 100 XX
                EXPIRE k 100 GT
                TTL k
                EXPIRE k 100 LT
                TTL k
                EXPIRE k 200 NX
                TTL k
                EXPIRE k 50 GT
                EXPIRE k 200 LT
                TTL k
                EXPIRE k 200 GT
                TTL k
                EXPIRE k 50 LT
                TTL k
                EXPIRE k 300 XX
                TTL k
                EXPIRE k 200 XX GT
                EXPIRE k 400 XX GT
                EXPIRE k 40 XX LT
                EXPIRE k 40 xx lt
                PEXPIREAT k ${nowMs+700000}
                PEXPIREAT k ${nowMs+700000} GT
                PEXPIREAT k ${nowMs+700000} LT
                PEXPIREAT k ${nowMs+700001} GT
                PERSIST k
                EXPIRE k 100 NX NX
                EXPIRE k 100 NX XX
                EXPIRE k 100 NX GT
                EXPIRE k 100 LT NX
                EXPIRE k 100 GT LT
                EXPIRE k 100 XX GT LT
                EXPIRE k 100 NX GT LT
                EXPIRE k 100 FOO
                EXPIRE k 100 NX FOO
                EXPIRE k abc FOO
                EXPIRE none abc
                EXPIRE k abc
                EXPIRE k 1.5
                EXPIRE k ""
                EXPIRE k
                EXPIRE k 9223372036854775807
                EXPIRE k -9223372036854775808
                EXPIRE k 9223372036854775
                EXPIRE none 9223372036854775
                EXPIRE k 9223370000000000
                PEXPIRE k 9223372036854775807
                PEXPIRE k 9223370000000000000
                EXPIREAT k 9223372036854775807
                EXPIREAT k 9223372036854776
                EXPIREAT k 9223372036854775
                PEXPIREAT k 9223372036854775807
                PEXPIRETIME k
                EXPIRETIME k
                PEXPIRE none 9223372036854775807
                PEXPIRE k -9223372036854775808
                EXISTS k
                SET k v
                EXPIRE k 0
                EXISTS k
                EXPIRE k -1
                SET k v
                EXPIRE k -1
                EXISTS k
                SET k v
                EXPIREAT k 1
                EXISTS k
                SET k v
                PEXPIREAT k ${nowMs-1000}
                EXISTS k
                SET k v EX 100
                EXPIRE k -1 GT
                EXPIRE k -1 NX
                EXPIRE k -1 LT
                EXISTS k
                SET k v
                PEXPIREAT k -5
                EXISTS k
                TTL
                TTL a b
                PERSIST
                """);
    }
}

package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.CallFixture;
import io.clusterjar.engine.command.CommandInfoComparison;
import io.clusterjar.engine.command.EffectComparison;
import io.clusterjar.engine.command.ReplyComparison;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import org.junit.jupiter.api.Test;

/** Compares the bitmap commands, including options, errors and effects, with redis-server. */
@BesideRedis(EffectComparison.OPTIONS)
class BitmapCommandsLikeRedisTest {
    private final RealRedis redis;

    BitmapCommandsLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    private static CallFixture newFixture() {
        return new CallFixture(new BitmapCommands(), new StringCommands(), new GenericCommands(), new ListCommands());
    }

    private void compare(String table) {
        ReplyComparison.table(redis, table, BitmapCommandsLikeRedisTest::newFixture);
    }

    private void compareEffects(String table) {
        EffectComparison.table(
                redis, table, new BitmapCommands(), new StringCommands(), new GenericCommands(), new ListCommands());
    }

    @Test
    void shouldDescribeCommandsAsRedisDoes() {
        CommandInfoComparison.check(redis, new BitmapCommands());
    }

    @Test
    void shouldReplyAsRedisWhenSingleBitsAreReadAndSet() {
        compare("""
                SETBIT k 7 1
                SETBIT k 7 1
                SETBIT k 7 0
                GET k
                SETBIT k 100 1
                GET k
                GETBIT k 100
                GETBIT k 99
                GETBIT k 101
                GETBIT k 104
                GETBIT k 4294967295
                GETBIT none 5
                SETBIT zero 20 0
                GET zero
                STRLEN zero
                OBJECT ENCODING zero
                SET short a
                OBJECT ENCODING short
                SETBIT short 1 1
                GET short
                OBJECT ENCODING short
                SET number 123
                GETBIT number 2
                GETBIT number 3
                GETBIT number 23
                GETBIT number 24
                OBJECT ENCODING number
                SETBIT number 7 1
                GET number
                OBJECT ENCODING number
                SET negative -9223372036854775808
                SETBIT negative 170 1
                GET negative
                SETBIT k -1 1
                SETBIT k x 1
                SETBIT k 4294967296 1
                SETBIT k 9223372036854775807 1
                SETBIT k 99999999999999999999 1
                SETBIT k #5 1
                SETBIT k 1 2
                SETBIT k 1 -1
                SETBIT k 1 x
                SETBIT k x x
                SETBIT k 1 99999999999999999999
                SETBIT new 1 2
                EXISTS new
                GETBIT k -1
                GETBIT k x
                GETBIT k 4294967296
                GETBIT k #1
                RPUSH list a
                SETBIT list 1 1
                SETBIT list x 1
                SETBIT list 1 x
                GETBIT list 1
                GETBIT list x
                SETBIT k 1
                GETBIT k
                SETBIT k 1 1 1
                SET "" x
                SETBIT "" 0 1
                SET timed a EX 1000
                SETBIT timed 0 1
                TTL timed
                """);
    }

    @Test
    void shouldReplyAsRedisWhenBitsAreCounted() {
        compare("""
                SET k foobar
                BITCOUNT k
                BITCOUNT k 0 0
                BITCOUNT k 1 1
                BITCOUNT k 0 -1
                BITCOUNT k -2 -1
                BITCOUNT k -1 -2
                BITCOUNT k -100 -1
                BITCOUNT k -100 -99
                BITCOUNT k -99 -100
                BITCOUNT k 2 1
                BITCOUNT k 0 100
                BITCOUNT k 100 200
                BITCOUNT k 9223372036854775807 9223372036854775807
                BITCOUNT k -9223372036854775808 9223372036854775807
                BITCOUNT k 1 1 BYTE
                BITCOUNT k 5 30 BIT
                BITCOUNT k 5 30 bit
                BITCOUNT k 0 0 BIT
                BITCOUNT k 1 1 BIT
                BITCOUNT k -8 -1 BIT
                BITCOUNT k -1000 -1 BIT
                BITCOUNT k 47 48 BIT
                BITCOUNT k 48 49 BIT
                BITCOUNT k 8 15 BIT
                BITCOUNT k 7 16 BIT
                BITCOUNT k -1 -2 BIT
                BITCOUNT k -1 -2 what
                BITCOUNT k 1 2 what
                BITCOUNT k 0
                BITCOUNT k 0 0 BIT BIT
                BITCOUNT k x 0
                BITCOUNT k 0 x
                BITCOUNT k x y what
                BITCOUNT k 0 x what
                BITCOUNT none
                BITCOUNT none 0
                BITCOUNT none 0 0
                BITCOUNT none x y
                BITCOUNT none 0 0 what
                SET n 12345
                BITCOUNT n
                BITCOUNT n 1 2
                SETBIT zeros 1000 0
                BITCOUNT zeros
                BITCOUNT zeros 3 900 BIT
                SET empty ""
                BITCOUNT empty
                BITCOUNT empty 0 -1
                BITCOUNT empty 0 -1 BIT
                RPUSH list a
                BITCOUNT list
                BITCOUNT list x y
                BITCOUNT
                """);
    }

    @Test
    void shouldReplyAsRedisWhenBitsAreSought() {
        compare("""
                SET k "\\xff\\xf0\\x00"
                BITPOS k 0
                BITPOS k 1
                BITPOS k 1 1
                BITPOS k 1 2
                BITPOS k 0 1
                BITPOS k 0 2
                BITPOS k 0 0 0
                BITPOS k 0 0 1
                BITPOS k 1 2 2
                BITPOS k 1 -3 -1
                BITPOS k 1 -1 -3
                BITPOS k 1 -100 -50
                BITPOS k 1 100
                BITPOS k 0 100
                BITPOS k 0 100 200
                BITPOS k 1 5 11 BIT
                BITPOS k 0 5 11 BIT
                BITPOS k 0 5 12 BIT
                BITPOS k 0 12 12 BIT
                BITPOS k 1 12 23 BIT
                BITPOS k 1 11 23 bit
                BITPOS k 1 0 -1 BYTE
                BITPOS k 1 -5 -1 BIT
                BITPOS k 0 -5 -1 BIT
                BITPOS k 0 -24 -17 BIT
                BITPOS k 0 3 3 BIT
                BITPOS k 1 3 3 BIT
                BITPOS k 1 3 2 BIT
                BITPOS k 1 24 25 BIT
                BITPOS k 2
                BITPOS k -1
                BITPOS k x
                BITPOS k 1 x
                BITPOS k 1 0 x
                BITPOS k 1 x y
                BITPOS k 1 0 0 what
                BITPOS k 1 x 0 what
                BITPOS k 1 0 x what
                BITPOS k 1 0 0 BIT BIT
                BITPOS none 1 0 0 BIT BIT
                BITPOS none 0
                BITPOS none 1
                BITPOS none 0 5
                BITPOS none 1 5 10
                BITPOS none 1 x y what
                BITPOS none 2
                SET ones "\\xff\\xff\\xff\\xff\\xff\\xff\\xff\\xff\\xff\\xff"
                BITPOS ones 0
                BITPOS ones 0 0
                BITPOS ones 0 9
                BITPOS ones 0 10
                BITPOS ones 0 0 -1
                BITPOS ones 0 0 79 BIT
                BITPOS ones 0 3 77 BIT
                BITPOS ones 1
                BITPOS ones 1 9
                SETBIT zeros 200 0
                BITPOS zeros 1
                BITPOS zeros 1 3
                BITPOS zeros 1 3 190 BIT
                BITPOS zeros 0 3
                SETBIT zeros 190 1
                BITPOS zeros 1
                BITPOS zeros 1 3 189 BIT
                BITPOS zeros 1 3 190 BIT
                SET empty ""
                BITPOS empty 0
                BITPOS empty 1
                BITPOS empty 0 0
                BITPOS empty 0 0 -1
                BITPOS empty 0 0 -1 BIT
                SET n 777
                BITPOS n 1 1
                BITPOS n 0 1
                RPUSH list a
                BITPOS list 1
                BITPOS list 2
                BITPOS list 1 x
                BITPOS list
                """);
    }

    @Test
    void shouldReplyAsRedisWhenBitmapsAreCombined() {
        compare("""
                SET a "\\x01\\x02\\xff"
                SET b "\\xff\\xff"
                SET n 12345678901234567
                SET long "abcdefghijklmnopqrstuvwxyz"
                BITOP AND d a
                GET d
                BITOP and d a b
                GET d
                OBJECT ENCODING d
                BITOP OR d a b n
                GET d
                BITOP XOR d a b long
                GET d
                BITOP XOR d long long
                GET d
                BITOP NOT d long
                GET d
                BITOP NOT a a
                GET a
                BITOP AND d a none
                GET d
                BITOP AND d none a
                GET d
                BITOP OR d none a long
                GET d
                BITOP AND d long n long a
                GET d
                BITOP XOR a a
                GET a
                BITOP NOT d none
                EXISTS d
                BITOP AND d none none2
                SET empty ""
                SET d x
                BITOP OR d empty
                EXISTS d
                SET timed x EX 100
                BITOP OR timed a
                TTL timed
                RPUSH list x
                BITOP OR d a list
                BITOP NOT d list
                BITOP OR list a
                TYPE list
                RPUSH list2 x
                BITOP OR list2 none
                EXISTS list2
                BITOP NOT d a b
                BITOP NOT d a list2
                BITOP what d a
                BITOP ANDX d a
                BITOP DIFF d a
                BITOP NOT d
                BITOP AND d
                """);
    }

    @Test
    void shouldReplyAsRedisWhenBulkLengthIsLimited() {
        try (RealRedis strict = RealRedis.start("--proto-max-bulk-len", "1048576")) {
            ReplyComparison.table(strict, """
                    SETBIT k 8388607 1
                    SETBIT k 8388608 1
                    GETBIT k 8388607
                    GETBIT k 8388608
                    BITFIELD k SET u8 8388600 1
                    BITFIELD k SET u8 8388608 1
                    BITFIELD k GET u8 #1048575
                    BITFIELD k GET u8 #1048576
                    BITFIELD k GET u8 8388607
                    BITFIELD k SET u8 8388607 255
                    STRLEN k
                    """, () -> {
                CallFixture fixture = newFixture();
                fixture.config().set("proto-max-bulk-len", "1048576");
                return fixture;
            });
        }
    }

    @Test
    void shouldHaveTheEffectsOfRedisWhenBitmapChanges() {
        compareEffects("""
                SETBIT k 7 1
                SETBIT k 7 1
                SETBIT k 7 0
                SETBIT k 9 0
                SETBIT k 10 0
                SETBIT fresh 0 0
                GETBIT k 1
                BITCOUNT k
                BITPOS k 1
                BITFIELD k SET u8 0 0
                BITFIELD k SET u8 0 1
                BITFIELD k SET u8 0 1 GET u8 0
                BITFIELD k SET u8 0 2 SET u8 0 3 GET u8 0
                BITFIELD k SET u8 100 0
                BITFIELD k INCRBY u8 0 0
                BITFIELD k INCRBY u8 0 1
                BITFIELD k GET u8 0
                BITFIELD k
                BITFIELD_RO k GET u8 0
                BITFIELD k OVERFLOW FAIL SET u8 0 256
                BITFIELD fresh2 OVERFLOW FAIL SET u8 0 256
                BITFIELD fresh3 SET u8 0 0
                BITFIELD none GET u8 0
                SET n 5
                SETBIT n 5 1
                BITOP AND d k fresh
                BITOP NOT d k
                BITOP NOT d none
                BITOP NOT d none
                BITOP NOT none2 none
                BITOP OR k k
                RPUSH list a
                BITOP OR list k
                SETBIT k x 1
                """);
    }
}

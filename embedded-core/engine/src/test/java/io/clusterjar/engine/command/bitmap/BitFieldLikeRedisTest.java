package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.ReplyComparison;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import org.junit.jupiter.api.Test;

/** Compares {@code BITFIELD}, including options and errors, with redis-server. */
@BesideRedis
class BitFieldLikeRedisTest {
    private final RealRedis redis;

    BitFieldLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    private void compare(String table) {
        ReplyComparison.table(
                redis, table, new BitmapCommands(), new StringCommands(), new GenericCommands(), new ListCommands());
    }

    @Test
    void shouldReplyAsRedisWhenFieldsAreReadAndWritten() {
        compare("""
                BITFIELD k SET u8 0 255 GET u8 0 GET i8 0 GET u4 4 GET i5 6
                BITFIELD k SET i5 7 -3 GET i5 7
                GET k
                BITFIELD k INCRBY u2 100 1 OVERFLOW SAT INCRBY u2 102 1
                BITFIELD k INCRBY u2 100 1 OVERFLOW SAT INCRBY u2 102 1
                BITFIELD k INCRBY u2 100 1 OVERFLOW SAT INCRBY u2 102 1
                BITFIELD k INCRBY u2 100 1 OVERFLOW SAT INCRBY u2 102 1
                BITFIELD k OVERFLOW FAIL INCRBY u2 102 1 GET u2 102
                BITFIELD k SET u8 #0 65 SET u8 #1 66 GET u8 #1 GET u8 #100
                GET k
                BITFIELD k SET u63 3 9223372036854775807 GET u63 3
                BITFIELD k SET i64 #1 -9223372036854775808 GET i64 #1
                BITFIELD k INCRBY i64 #1 -1 GET i64 #1
                BITFIELD k OVERFLOW SAT INCRBY i64 #1 1 INCRBY i64 #1 9223372036854775807 GET i64 #1
                BITFIELD k OVERFLOW FAIL INCRBY i64 #1 9223372036854775807 INCRBY i64 #1 9223372036854775807 GET i64 #1
                BITFIELD k OVERFLOW SAT SET u8 0 -1 GET u8 0
                BITFIELD k OVERFLOW SAT SET u8 0 256 GET u8 0
                BITFIELD k OVERFLOW WRAP SET u8 0 257 GET u8 0
                BITFIELD k OVERFLOW FAIL SET u8 0 258 GET u8 0
                BITFIELD k OVERFLOW SAT SET i8 0 -129 GET i8 0
                BITFIELD k OVERFLOW SAT SET i8 0 -9223372036854775808 GET i8 0
                BITFIELD k OVERFLOW SAT SET i8 0 -9223372036854775680 GET i8 0
                BITFIELD k OVERFLOW SAT SET i8 0 -9223372036854775681 GET i8 0
                BITFIELD k OVERFLOW SAT SET i8 0 9223372036854775807 GET i8 0
                BITFIELD k OVERFLOW SAT INCRBY i8 0 -9223372036854775808 GET i8 0
                BITFIELD k OVERFLOW SAT INCRBY u8 0 -9223372036854775808 GET u8 0
                BITFIELD k OVERFLOW SAT INCRBY u63 0 -9223372036854775808 GET u63 0
                BITFIELD k OVERFLOW WRAP INCRBY i8 0 -9223372036854775808 INCRBY i8 0 9223372036854775807
                BITFIELD k OVERFLOW FAIL INCRBY i8 0 -9223372036854775808 INCRBY i8 0 9223372036854775807
                BITFIELD k overflow fail incrby i1 0 1 overflow wrap incrby i1 0 1 get i1 0
                BITFIELD k
                BITFIELD none
                BITFIELD none GET u8 0 GET i64 1000
                EXISTS none
                BITFIELD fresh OVERFLOW FAIL SET u2 100 5
                STRLEN fresh
                BITFIELD fresh SET u2 0 0
                GET fresh
                OBJECT ENCODING fresh
                SET n 12345
                BITFIELD n GET u8 0 GET u8 #4 GET u16 #2
                OBJECT ENCODING n
                BITFIELD n SET u8 0 65
                GET n
                OBJECT ENCODING n
                BITFIELD_RO n GET u8 0 GET u64 0
                BITFIELD_RO n GET u8 0 GET i64 #3
                BITFIELD_RO none GET u8 0
                BITFIELD_RO n
                """);
    }

    @Test
    void shouldReplyAsRedisWhenArgumentsAreInvalid() {
        compare("""
                SET n 12345
                BITFIELD_RO n SET u8 0 1
                BITFIELD_RO n GET u8 0 INCRBY u8 0 1
                BITFIELD_RO n OVERFLOW SAT GET u8 0
                BITFIELD_RO n SET u8 0 x
                BITFIELD_RO list SET u8 0 1
                BITFIELD k SET u8 0
                BITFIELD k SET u8
                BITFIELD k GET u8
                BITFIELD k GET
                BITFIELD k what u8 0
                BITFIELD k OVERFLOW
                BITFIELD k OVERFLOW what
                BITFIELD k OVERFLOW what GET x y
                BITFIELD k SET u64 0 1
                BITFIELD k SET u0 0 1
                BITFIELD k SET i0 0 1
                BITFIELD k SET i65 0 1
                BITFIELD k SET i-1 0 1
                BITFIELD k SET i 0 1
                BITFIELD k SET "" 0 1
                BITFIELD k SET x8 0 1
                BITFIELD k SET U8 0 1
                BITFIELD k SET u08 0 1
                BITFIELD k SET u8 x 1
                BITFIELD k SET u8 -1 1
                BITFIELD k SET u8 # 1
                BITFIELD k SET u8 #x 1
                BITFIELD k SET u8 #-1 1
                BITFIELD k SET u8 ##1 1
                BITFIELD k SET u8 4294967296 1
                BITFIELD k SET u8 #536870912 1
                BITFIELD k SET u8 #9223372036854775807 1
                BITFIELD k SET u8 9223372036854775807 1
                BITFIELD k GET u8 4294967295
                BITFIELD k GET u8 4294967296
                BITFIELD k SET u8 0 x
                BITFIELD k SET u8 0 99999999999999999999
                BITFIELD k SET u8 0 1 SET u8 0
                BITFIELD k SET u8 0 1 GET u64 0
                BITFIELD k INCRBY u8 0 1.5
                EXISTS k
                RPUSH list a
                BITFIELD list
                BITFIELD list GET u8 0
                BITFIELD list SET u8 0 1
                BITFIELD list SET u8 x 1
                BITFIELD
                BITFIELD_RO
                """);
    }
}

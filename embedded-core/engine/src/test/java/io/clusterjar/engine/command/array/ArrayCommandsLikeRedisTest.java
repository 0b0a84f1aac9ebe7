package io.clusterjar.engine.command.array;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CallFixture;
import io.clusterjar.engine.command.ReplyComparison;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares what the array fuzzer does not reach: extreme indexes, limits, {@code ARINFO} and regular expressions. */
@BesideRedis(servers = RealServer.REDIS_8_8)
class ArrayCommandsLikeRedisTest {
    private final RealRedis redis;

    ArrayCommandsLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    @Test
    void shouldReplyAsRedisWhenIndexesAreExtreme() {
        ReplyComparison.table(redis, """
                ARSET a 0 0 1 2 3 4 5 6 7 8 9 10 11
                ARSET a 100000 y
                ARINFO a FULL
                ARSET a 18446744073709551615 x
                ARSET a 18446744073709551614 x y
                ARSET a 18446744073709551614 x
                ARLEN a
                ARINFO a FULL
                ARSCAN a 18446744073709551614 5 LIMIT 3
                AROP a 0 18446744073709551614 SUM
                ARGREP a + - MATCH x WITHVALUES
                ARGETRANGE a 0 1000000
                ARGETRANGE a 18446744073709551614 18446744073709551612
                ARSEEK a 18446744073709551614
                ARINSERT a p q
                ARINSERT a p
                ARNEXT a
                ARLASTITEMS a 9223372036854775807
                ARRING a 3 z
                ARSCAN a 0 18446744073709551614
                ARDELRANGE a 18446744073709551614 0
                ARINFO a
                """, new ArrayCommands());
    }

    @Test
    void shouldReplyAsRedisWhenPatternsAreUnusual() {
        StringBuilder table = new StringBuilder("ARSET a 0 foo Bar foobar 12 \"\" a.b \"a b\" a) a-] aaa\n");
        String patterns = """
                ( (o)\\1 o{2000} o{2,1} o{ o{x} o{,1} a{2,} [a [z-a] [[:x:]] [[.a.]] *a a** a+? a\\ a) a| (?i)bar
                (?:o) (?x \\bb \\<b o\\> \\Bo \\x66 \\x{100} [\\d] []] [a-] [^[:alpha:]] \\Q.\\Eb \\w\\s\\S \\W \\D\\D
                ^(a|b)*$ (a*)*b ()+ (^f|r$) (?i:b)a
                """;
        for (String pattern : patterns.split("\\s+", -1)) {
            table.append("ARGREP a - + RE \"")
                    .append(pattern.replace("\\", "\\\\"))
                    .append("\"\n");
        }
        table.append("ARGREP a - + RE ").append("a".repeat(2049)).append('\n');
        table.append("ARGREP a - +").append(" MATCH a".repeat(251)).append('\n');
        ReplyComparison.table(redis, table.toString(), new ArrayCommands());
    }

    @Tag("slow")
    @Test
    void shouldBoundTheWorkWhenPatternsAreHostile() {
        CallFixture embedded = new CallFixture(ServerProfile.REDIS_8_8, new ArrayCommands());
        embedded.run("ARSET a 0 b " + "a".repeat(20_000));
        assertThat(embedded.run("ARGREP a 1 1 RE (a*)*(a|aa)+b")).startsWith("*0");
        assertThat(embedded.run("ARGREP a - + RE ((a{255}){255}){255}")).contains("Out of memory");
        assertThat(embedded.run("ARGREP a - + RE " + "(".repeat(2048))).contains("Out of memory");
        assertThat(embedded.run("ARGREP a - + RE a" + "{1}".repeat(680) + "c")).startsWith("*0");
        assertThat(embedded.run("ARGREP a - + RE ((a?){255}){100}b"))
                .startsWith("-ERR regular expression is too complex");
    }
}

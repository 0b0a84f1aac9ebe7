package io.clusterjar.engine.command.generic;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CallFixture;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.EffectComparison;
import io.clusterjar.engine.command.ReplyComparison;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.set.SetCommands;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.engine.command.zset.SortedSetCommands;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares {@code SORT}, including options and errors, with redis-server. */
@BesideRedis(EffectComparison.OPTIONS)
class SortLikeRedisTest {
    private static final String KEYS = """
            RPUSH numbers 3 -1 10 2 2.5 inf -inf 1e2
            RPUSH texts b a C 10 9 "" "a b"
            RPUSH wild 1 x 2
            RPUSH ids 3 1 2 4
            MSET w1 30 w2 20 w3 10 n1 one n2 two
            HSET h1 weight 5 name first
            HSET h2 weight 7 name second
            HSET h3 name third
            SADD integers 5 1 4 3 2
            SADD strings e a c b d
            ZADD scored 3 a 2 b 1 c 1 d
            SET string x
            """;

    private final RealRedis redis;

    SortLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    private static CommandGroup[] groups() {
        return new CommandGroup[] {
            new GenericCommands(),
            new StringCommands(),
            new HashCommands(),
            new ListCommands(),
            new SetCommands(),
            new SortedSetCommands()
        };
    }

    private void compare(String table) {
        ReplyComparison.table(redis, KEYS + table, groups());
    }

    /** The order of ties depends on Redis' sorting algorithm. */
    @Test
    void shouldChooseAsRedisAmongEqualTextWeights() {
        StringBuilder table = new StringBuilder();
        for (int size : new int[] {5, 7, 16, 41, 300}) {
            table.append("DEL l\nRPUSH l");
            for (int i = 0; i < size; i++) {
                table.append(' ').append(i * 7919 % 1000);
            }
            table.append('\n');
            for (String limit : List.of("0 5", "1 1", "3 3", "2 1000", "-1 3", "4 0", "20 15", "150 20", "290 -1")) {
                for (String by : List.of("none_*", "w*", "nosort", "*")) {
                    table.append("SORT l BY " + by + " ALPHA LIMIT " + limit + "\n");
                    table.append("SORT l BY " + by + " ALPHA DESC LIMIT " + limit + " STORE m\nLRANGE m 0 -1\n");
                }
                table.append("SORT l BY w* LIMIT " + limit + "\n");
            }
        }
        compare("MSET w1 a w2 b w3 a w919 a w838 c w757 b w676 a w595 c\n" + table);
    }

    @Test
    void shouldSortAsRedisWhenElementsAreTheirOwnWeight() {
        compare("""
                SORT none
                SORT numbers
                SORT numbers DESC
                SORT numbers ASC DESC ASC
                SORT numbers ALPHA
                SORT texts ALPHA
                SORT texts ALPHA DESC
                SORT texts
                SORT wild
                SORT_RO wild
                SORT wild ALPHA LIMIT 1 1
                SORT integers
                SORT integers DESC
                SORT_RO strings ALPHA
                SORT strings ALPHA DESC
                SORT scored ALPHA
                SORT scored ALPHA DESC
                SORT scored
                RPUSH blanks " 1" "" "\\x00" "1\\x00x" "0x10" "+2" "-0"
                SORT blanks
                SORT blanks ALPHA
                DEL blanks
                RPUSH blanks "1 " 1
                SORT blanks
                DEL blanks
                RPUSH blanks " " 1
                SORT blanks
                DEL blanks
                RPUSH blanks nan 1
                SORT blanks
                DEL blanks
                RPUSH blanks 1e400
                SORT blanks
                """);
    }

    @Test
    void shouldApplyLimitAsRedisDoes() {
        compare("""
                SORT ids LIMIT 0 2
                SORT ids LIMIT 1 2
                SORT ids LIMIT 3 2
                SORT ids LIMIT 4 2
                SORT ids LIMIT 9 2
                SORT ids LIMIT -3 2
                SORT ids LIMIT 1 -1
                SORT ids LIMIT 1 -5
                SORT ids LIMIT 1 0
                SORT ids LIMIT 0 9223372036854775807
                SORT ids LIMIT 9223372036854775807 9223372036854775807
                SORT ids LIMIT -9223372036854775808 -9223372036854775808
                SORT ids DESC LIMIT 1 2
                SORT ids LIMIT 0 1 LIMIT 1 2
                SORT none LIMIT 1 2
                SORT ids BY nosort LIMIT 1 2
                SORT ids BY nosort DESC LIMIT 1 2
                SORT scored BY nosort LIMIT 1 2
                SORT scored BY nosort DESC LIMIT 1 2
                SORT scored BY nosort DESC LIMIT 9 2
                SORT scored BY nosort DESC LIMIT 0 1
                SORT scored BY nosort DESC LIMIT 3 5
                SORT scored BY nosort LIMIT 3 5
                SORT scored BY nosort LIMIT 1 0
                SORT scored BY nosort LIMIT -5 2
                SORT scored BY nosort DESC LIMIT 1 2 STORE result
                LRANGE result 0 -1
                SORT ids BY nosort DESC LIMIT 0 9
                SORT ids BY nosort DESC LIMIT 3 1
                SORT strings BY nosort DESC LIMIT 1 2 STORE result
                LRANGE result 0 -1
                SORT integers BY nosort LIMIT 4 9
                SORT integers BY nosort LIMIT 5 1
                SORT integers BY nosort LIMIT 1 2
                SORT ids LIMIT 1
                SORT ids LIMIT 1 x
                SORT ids LIMIT x 1
                SORT ids LIMIT 1 9223372036854775808
                SORT ids LIMIT
                """);
    }

    @Test
    void shouldFollowPatternsAsRedisWhenGivenByOrGet() {
        compare("""
                SORT ids BY w*
                SORT ids BY w* DESC
                SORT ids BY w* GET #
                SORT ids BY w* GET # GET n* GET w* GET none
                SORT ids BY h*->weight GET h*->name GET #
                SORT ids BY h*->none
                SORT ids BY h*-> GET h*->
                SORT ids GET h*-> GET h*->weight->x GET *->* GET **
                SORT ids BY n*
                SORT ids BY n* ALPHA
                SORT ids BY n* ALPHA DESC
                SORT ids BY string->*
                SORT ids BY h*
                SORT ids BY nosort
                SORT ids BY nosort DESC
                SORT ids BY nosort BY w*
                SORT ids BY w* BY nosort
                SORT ids BY ""
                SORT ids BY #
                SORT ids GET #* GET ##
                SORT scored BY nosort
                SORT scored BY nosort DESC
                OBJECT ENCODING scored
                ~ SORT strings BY nosort
                SORT integers BY nosort
                SORT ids BY w* LIMIT 1 2 GET #
                SORT_RO ids BY w* GET #
                SORT_RO ids GET
                SORT ids BY
                """);
    }

    @Test
    void shouldStoreAsRedisWhenAskedTo() {
        compare("""
                SORT ids STORE result
                LRANGE result 0 -1
                TYPE result
                SORT ids BY w* GET # GET n* STORE result
                LRANGE result 0 -1
                SORT strings BY nosort STORE result
                LRANGE result 0 -1
                SORT strings BY nosort DESC STORE result
                LRANGE result 0 -1
                SORT strings BY nosort STORE result LIMIT 1 3 STORE other
                LRANGE other 0 -1
                SORT texts STORE result
                LRANGE result 0 -1
                SORT none STORE result
                EXISTS result
                SORT none STORE result
                SORT ids STORE string
                TYPE string
                EXPIRE string 100
                SORT ids STORE string
                TTL string
                SORT ids STORE ids
                LRANGE ids 0 -1
                SORT ids LIMIT 1 0 STORE ids
                EXISTS ids
                SORT_RO numbers STORE result
                SORT numbers STORE
                """);
    }

    /** The encoding depends on the stored size of the elements, not on their text length. */
    @Test
    void shouldStoreInTheEncodingOfRedis() {
        StringBuilder integers = new StringBuilder();
        for (int i = 0; i < 1000; i++) {
            integers.append(" 1000000").append(100 + i % 900);
        }
        StringBuilder table = new StringBuilder();
        for (String elements : new String[] {integers.toString(), " a".repeat(2726), " a".repeat(2727)}) {
            table.append("DEL l\nRPUSH l" + elements + "\nSORT l ALPHA STORE result\nOBJECT ENCODING result\n");
        }
        compare(table.toString());
    }

    @Test
    void shouldReplyAsRedisWhenArgumentsAreInvalid() {
        compare("""
                SORT
                SORT_RO
                SORT string
                SORT h1
                SORT string foo
                SORT numbers foo
                SORT numbers ALPHA foo
                SORT_RO numbers ASC DESC
                """);
    }

    @Test
    void shouldPropagateAndNotifyAsRedisWhenStoring() {
        EffectComparison.table(redis, KEYS.replaceAll("(?m)^", "? ") + """
                SORT ids
                SORT ids STORE result
                SORT ids LIMIT 0 1 STORE result
                SORT none STORE result
                SORT none STORE result
                SORT strings BY nosort STORE result
                """, groups());
    }

    @Test
    void shouldRefuseToStoreMoreThanAListHolds() {
        CallFixture fixture = new CallFixture(groups());
        fixture.run("RPUSH l" + " x".repeat(65_536));
        assertThat(fixture.run("SORT l BY nosort" + " GET #".repeat(32_768) + " STORE d"))
                .isEqualTo("-OOM command not allowed when used memory > 'maxmemory'.\\r\\n");
    }

    @Test
    void shouldDenyPatternsOfKeysWhenInClusterMode() {
        CallFixture fixture = new CallFixture(groups());
        fixture.clusterEnabled(true);
        fixture.run("RPUSH ids 2 1");
        assertThat(fixture.run("SORT ids BY w*")).isEqualTo("-ERR BY option of SORT denied in Cluster mode.\\r\\n");
        assertThat(fixture.run("SORT ids GET w*")).isEqualTo("-ERR GET option of SORT denied in Cluster mode.\\r\\n");
        assertThat(fixture.run("SORT ids GET #")).isEqualTo("-ERR GET option of SORT denied in Cluster mode.\\r\\n");
        assertThat(fixture.run("SORT ids BY nosort")).isEqualTo("*2\\r\\n$1\\r\\n2\\r\\n$1\\r\\n1\\r\\n");
    }
}

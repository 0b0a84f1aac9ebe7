package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.DENY;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.DISCONNECTED;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.PONG;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** predixy's logins, modes and key prefixes. */
class PredixyAuthorityTest extends ProxyScenario {
    private static final String INVALID = "-ERR invalid password";

    private static final String[] READS = {
        "PING", "ECHO a", "GET k", "MGET k", "EXISTS k", "INFO", "SELECT 0", "COMMAND", "SCAN 0", "PUBSUB CHANNELS"
    };
    private static final String[] WRITES = {
        "SET k v",
        "MSET k v",
        "EVAL return 1 k",
        "SCRIPT LOAD return",
        "PUBLISH c m",
        "TOUCH k",
        "SORT l",
        "MULTI",
        "DISCARD",
        "SUBSCRIBE c"
    };
    private static final String[] ADMINISTRATION = {"CONFIG GET Name", "CONFIG SET ClientTimeout 0"};

    @ParameterizedTest
    @EnumSource
    void shouldRefuseALoginWhenThereIsNoAuthority(Pool pool) {
        start(pool);

        assertThat(client.calls("AUTH x", "AUTH user password"))
                .containsExactly(
                        "-ERR Client sent AUTH, but no password is set",
                        "-ERR wrong number of arguments for 'auth' command");
    }

    @ParameterizedTest
    @EnumSource
    void shouldDenyKnownCommandsBeforeALogin(Pool pool) {
        startWith(pool, "Auth p {;Mode admin;}");

        assertThat(client.calls(
                        "QUIT", "PING", "ECHO a", "INFO", "SELECT 0", "COMMAND", "MULTI", "SUBSCRIBE c", "GET k"))
                .containsOnly(DENY);
        assertThat(client.calls("MGET a b", "DEL a b", "EXISTS a b"))
                .isEqualTo(pool == Pool.CLUSTER ? List.of("[nil, nil]", ":0", ":0") : nCopies(3, DENY));
        assertThat(client.calls("HELLO 3", "GET"))
                .containsExactly("-ERR unknown command 'hello'", "-ERR wrong number of arguments for 'get' command");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wrong", "''", "P"})
    void shouldEndALoginWhenThePasswordIsWrong(String password) {
        startWith(Pool.SENTINEL, "Auth p {;Mode write;}");

        assertThat(client.calls("AUTH p", "SET k v", "AUTH " + password, "GET k"))
                .containsExactly(OK, OK, INVALID, DENY);
    }

    @Test
    void shouldFallBackToTheEntryWithoutAPassword() {
        startWith(Pool.CLUSTER, "Auth {;Mode read;};Auth p {;Mode write;}");

        assertThat(client.calls("AUTH p", "SET k v", "AUTH wrong", "GET k", "SET k v", "AUTH ''"))
                .containsExactly(OK, OK, INVALID, "v", DENY, OK);
    }

    @ParameterizedTest
    @EnumSource
    void shouldPermitTheCommandsOfEachMode(Pool pool) {
        startWith(pool, "Auth r {;Mode read;};Auth w {;Mode write;};Auth a {;Mode admin;};Auth none {;KeyPrefix k;}");

        assertThat(loggedIn("r").calls(READS)).doesNotContain(DENY);
        assertThat(loggedIn("r").calls(WRITES)).containsOnly(DENY);
        assertThat(loggedIn("r").calls(ADMINISTRATION)).containsOnly(DENY);
        assertThat(loggedIn("r").call("DEL a b")).isEqualTo(pool == Pool.CLUSTER ? ":0" : DENY);
        assertThat(loggedIn("w").calls(READS)).doesNotContain(DENY);
        assertThat(loggedIn("w").calls(WRITES)).doesNotContain(DENY);
        assertThat(loggedIn("w").calls(ADMINISTRATION)).containsOnly(DENY);
        assertThat(loggedIn("a").calls(ADMINISTRATION)).doesNotContain(DENY);
        assertThat(loggedIn("none").calls("GET k", "SET k v", "PING")).containsOnly(DENY);
    }

    @ParameterizedTest
    @EnumSource
    void shouldCheckThePrefixOfEachRoutingKey(Pool pool) {
        startWith(pool, "Auth {;Mode write;KeyPrefix app: job:;};Auth a {;Mode admin;KeyPrefix \"app:\";}");

        assertThat(client.calls("SET app:1 v", "SET job:1 v", "PUBLISH job:c m"))
                .containsExactly(OK, OK, ":0");
        assertThat(client.calls(
                        "GET x",
                        "PUBLISH x m",
                        "PING",
                        "INFO",
                        "SELECT 0",
                        "SCAN 0",
                        "SCRIPT LOAD return",
                        "EVAL return 0",
                        "MULTI",
                        "QUIT"))
                .containsOnly(DENY);
        assertThat(loggedIn("a").calls("CONFIG GET Name", "GET app:1")).doesNotContain(DENY);
        assertThat(client.calls(
                        "MGET app:1 x",
                        "MGET x app:1",
                        "MSET app:2 v x2 v",
                        "GET app:2",
                        "MSET x3 v app:3 v",
                        "GET app:3",
                        "EXISTS x app:1"))
                .isEqualTo(
                        pool == Pool.CLUSTER
                                ? List.of("[v, nil]", "[nil, v]", DENY, "v", DENY, "v", ":1")
                                : List.of("[v, nil]", DENY, OK, "v", DENY, "nil", DENY));
    }

    @ParameterizedTest
    @CsvSource({
        "KeyPrefix a;KeyPrefix b, ab, ab",
        "ReadKeyPrefix a;ReadKeyPrefix b, ab, abc",
        "WriteKeyPrefix a;WriteKeyPrefix b, abc, ab",
        "KeyPrefix a;ReadKeyPrefix b;WriteKeyPrefix c, b, c"
    })
    void shouldAddUpThePrefixesOfOneKind(String lines, String readable, String writable) {
        startWith(Pool.SENTINEL, "Auth {;Mode write;" + lines + ";}");

        for (String key : List.of("a", "b", "c")) {
            assertThat(client.call("EXISTS " + key))
                    .as("read of %s", key)
                    .isEqualTo(readable.contains(key) ? ":0" : DENY);
            assertThat(client.call("DEL " + key))
                    .as("write of %s", key)
                    .isEqualTo(writable.contains(key) ? ":0" : DENY);
        }
    }

    @Test
    void shouldPermitKeylessReadsWhenOnlyWritesHaveAPrefix() {
        startWith(Pool.SENTINEL, "Auth {;Mode write;WriteKeyPrefix a;}");

        assertThat(client.calls("PING", "MULTI")).containsExactly(PONG, DENY);
    }

    @Test
    void shouldDisconnectAClientThatMayNoLongerEndItsTransaction() {
        startWith(Pool.SENTINEL, "Auth r {;Mode read;};Auth w {;Mode write;}");

        assertThat(client.calls("AUTH w", "MULTI", "SET k v", "AUTH r", "EXEC", "PING"))
                .containsExactly(OK, OK, "+QUEUED", OK, DENY, DISCONNECTED);
        assertThat(master.keyCount()).isZero();
    }

    /** Semicolons separate the lines of the entries. */
    private void startWith(Pool pool, String entries) {
        start(deploy(pool, 1), predixy().and("Authority {\n" + entries.replace(';', '\n') + "\n}"));
    }

    private ProxyClient loggedIn(String password) {
        ProxyClient user = connect();
        assertThat(user.call("AUTH " + password)).isEqualTo(OK);
        return user;
    }
}

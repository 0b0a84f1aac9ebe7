package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.CLOSE;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.CLUSTER_DOWN;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_CONNECTION;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_SERVER;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.PONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.Predixy;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** predixy in front of servers that refuse commands, and its split requests when a part fails. */
class PredixyServerErrorTest extends ProxyScenario {
    private static final String NO_AUTH = "-NOAUTH Authentication required.";
    private static final String LOADING = "-LOADING Redis is loading the dataset in memory";

    /** Ten failed requests mark the server as failed, so that only a probe can find it again. */
    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void shouldPassOnLoading(int failedRequests) {
        start(sentinel().downAfter(Duration.ofSeconds(60)).startStepped(1), predixy());
        Fault loading = restartWhileLoading(failedRequests);

        assertThat(client.repeat(20, "GET {b}1")).containsOnly(LOADING);
        loading.close();
        advanceMs(100);
        assertThat(client.call("GET {b}1")).isEqualTo("v");
    }

    @Test
    void shouldPassOnTheReplyOfALoadingClusterNode() {
        start(cluster().replicas(0).nodeTimeout(Duration.ofSeconds(60)).startStepped(1), predixy());
        Fault loading = restartWhileLoading(0);

        assertThat(client.repeat(20, "GET {b}1")).containsOnly(CLUSTER_DOWN);
        loading.close();
        advanceMs(2_500);
        assertThat(client.call("GET {b}1")).isEqualTo("v");
    }

    private Fault restartWhileLoading(int failedRequests) {
        assertThat(client.call("SET {b}1 v")).isEqualTo(OK);
        master.execute("SAVE");
        master.crash();
        client.repeat(failedRequests, "GET {b}1");
        Fault loading = master.holdLoading(LoadCause.RESTART);
        master.restart();
        advanceMs(1_100);
        return loading;
    }

    @Test
    void shouldPassOnMasterDown() {
        start(
                sentinel().config("replica-serve-stale-data", "no").startStepped(1),
                predixy("DynamicSlaveReadPriority 60"));
        master.crash();
        advanceMs(100);

        assertThat(client.call("GET k"))
                .isEqualTo("-MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, wrong", "CLUSTER, ''", "SENTINEL, wrong", "SENTINEL, ''"})
    void shouldPassOnNoAuthWhenThePasswordIsWrongOrMissing(Pool pool, String password) {
        start(withPassword(pool), Predixy.defaults().with("Password", password));

        assertThat(client.repeat(40, "GET {b}1")).containsOnly(NO_AUTH);
        assertThat(client.calls("SET {b}1 v", "BLPOP {b}list 1", "PING")).containsExactly(NO_AUTH, NO_AUTH, PONG);
        assertThat(connect().call("SUBSCRIBE news")).isEqualTo(NO_AUTH);
        if (pool == Pool.CLUSTER) {
            assertThat(client.call("MGET a b")).isEqualTo("[nil, nil]");
        } else {
            assertThat(client.calls("MULTI", "PING", "SELECT 1", "GET k")).containsExactly(NO_AUTH, PONG, OK, NO_AUTH);
        }
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, true", "CLUSTER, false", "SENTINEL, true", "SENTINEL, false"})
    void shouldWorkWhenThePasswordIsRightOrNotNeeded(Pool pool, boolean isNeeded) {
        start(isNeeded ? withPassword(pool) : deploy(pool, 1), predixy("Password secret"));

        assertThat(client.calls("SET {b}1 v", "MGET {a}1 {b}1", "BLPOP {b}list 1"))
                .containsExactly(OK, "[nil, v]", "nil");
    }

    private static RedisDeployment withPassword(Pool pool) {
        return pool == Pool.CLUSTER
                ? cluster().password("secret").startStepped(1)
                : sentinel().password("secret").startStepped(1);
    }

    @ParameterizedTest
    @CsvSource({"secret, secret, +OK", "secret, wrong, " + NO_SERVER, "secret, '', " + NO_SERVER, "'', extra, +OK"})
    void shouldFindTheMasterUnlessTheSentinelsRefuseThePassword(String required, String configured, String reply) {
        var sentinels = required.isEmpty() ? sentinel() : sentinel().sentinelConfig("requirepass", required);
        String file = "SentinelServerPool {\nSentinels %s {\n+ sentinel:26379\n}\nGroup mymaster {\n}\n}";
        start(
                sentinels.startStepped(1),
                Predixy.config(file.formatted(configured)).port(0));

        assertThat(client.call("SET k v")).isEqualTo(reply);
    }

    /** The request must not run in database 0. */
    @Test
    void shouldCloseTheServerConnectionWhenTheDatabaseDoesNotExist() {
        start(sentinel().config("databases", "2").startStepped(1), predixy());

        assertThat(client.calls("SELECT 5", "GET k")).containsExactly(OK, CLOSE);
    }

    /** The second round starts after the server counts as failed. */
    @ParameterizedTest
    @CsvSource({"0, " + CLOSE, "10, " + NO_CONNECTION})
    void shouldMergeTheRepliesOfTheShardsThatAreUp(int failedRequests, String error) {
        start(
                cluster()
                        .replicas(0)
                        .config("cluster-require-full-coverage", "no")
                        .startStepped(1),
                predixy("ServerFailureLimit " + (failedRequests == 0 ? 100 : 10)));
        assertThat(client.call("MSET {a}1 A {b}1 B {c}1 C")).isEqualTo(OK);
        master.crash();
        client.repeat(failedRequests, "GET {b}1");

        assertThat(client.calls("MGET {b}1 {c}1 {a}1", "MGET {c}1 {b}1")).containsExactly("[nil, C, A]", "[C, nil]");
        assertThat(client.calls("MSET {c}2 x {b}2 y", "GET {c}2", "MSET {b}2 y {c}2 z", "GET {c}2"))
                .containsExactly(error, "x", error, "z");
        assertThat(client.calls("EXISTS {b}1 {c}1 {a}1", "EXISTS {a}1 {c}1 {b}1"))
                .containsOnly(":2");
        assertThat(client.calls("DEL {c}2 {b}2", "DEL {b}1 {b}2", "TOUCH {c}1 {b}1"))
                .containsExactly(":1", ":0", ":1");
        assertThat(client.repeat(2, "MSETNX {c}n 1 {b}n 1")).containsOnly(error);
        assertThat(client.calls("SCRIPT LOAD return", "PUBLISH {b}ch x")).containsOnly(error);
    }

    @Test
    void shouldReturnNilForAKeyThatTimesOut() {
        start(Pool.CLUSTER, "ServerTimeout 1");
        assertThat(client.call("MSET {b}1 B {c}1 C")).isEqualTo(OK);
        master.pause();

        assertThat(client.call("MGET {b}1 {c}1")).isEqualTo("[nil, C]");
    }

    @Test
    void shouldHideThatTheClusterIsDownFromSplitReads() {
        start(cluster().replicas(0).startStepped(1), predixy());
        assertThat(client.call("MSET {a}1 A {c}1 C")).isEqualTo(OK);
        master.crash();
        advanceMs(10_000);

        assertThat(client.calls(
                        "GET {a}1", "MGET {a}1 {c}1", "DEL {a}1 {c}1", "EXISTS {a}1 {c}1", "MSET {a}1 x {c}1 y"))
                .containsExactly(CLUSTER_DOWN, "[nil, nil]", ":0", ":0", CLUSTER_DOWN);
    }
}

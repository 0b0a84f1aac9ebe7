package io.clusterjar.search.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.search.index.Timeouts;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replies of FT.SEARCH, FT.HYBRID and FT.PROFILE when the steps of a timeout run out. */
class TimeoutTest {
    /** A query that exceeds one millisecond after about 100 documents. */
    private static final String COSTLY = "(fox)|".repeat(100) + "(fox)";

    private static final String SEARCH = "FT.SEARCH i " + COSTLY + " NOCONTENT LIMIT 0 1 TIMEOUT 1";
    private static final String HYBRID = "FT.HYBRID i SEARCH " + COSTLY + " VSIM @v $q PARAMS 2 q 0 TIMEOUT 1";
    private static final String PROFILE = "FT.PROFILE i SEARCH QUERY " + COSTLY + " NOCONTENT TIMEOUT 1";
    private static final String WARNING = "+warning *1 +" + Timeouts.ERROR;
    private static final String NO_WARNING = "+warning *0";
    private static final int DOCUMENTS = 1500;

    private static void fill(LocalClient client) {
        client.execute("FT.CREATE i SCHEMA t TEXT v VECTOR FLAT 6 TYPE UINT8 DIM 1 DISTANCE_METRIC L2".split(" ", 0));
        for (int i = 0; i < DOCUMENTS; i++) {
            client.execute("HSET", "k" + i, "t", "fox", "v", "1");
        }
    }

    @Test
    void shouldReturnAPartialResultOnlyWhenTheReplyCanCarryTheWarning() throws IOException {
        try (EmbeddedRedis redis = start(ServerVersion.REDIS_8_8);
                LocalClient local = redis.client();
                RespClient client = connect(redis.port())) {
            fill(local);

            assertPartialResults(client);
            send(client, "CONFIG SET search-on-timeout fail");
            assertErrors(client);
        }
    }

    @Tag("slow")
    @Test
    void shouldReturnAPartialResultWhenShardsTimeOut() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .version(ServerVersion.REDIS_8_8)
                        .modules(RedisModule.SEARCH)
                        .start();
                LocalClient local = cluster.client();
                RespClient client = connect(cluster.masters().get(0).port())) {
            fill(local);

            assertPartialResults(client);
        }
    }

    @Test
    void shouldFailWhenTheVersionIsEarlier() throws IOException {
        try (EmbeddedRedis redis = start(ServerVersion.REDIS_7_4);
                LocalClient local = redis.client();
                RespClient client = connect(redis.port())) {
            fill(local);
            send(client, "HELLO 3");

            assertErrors(client);
        }
    }

    @Test
    void shouldEndThePageWhenLoadingItTimesOut() throws IOException {
        try (EmbeddedRedis redis = start(ServerVersion.REDIS_8_8);
                RespClient client = connect(redis.port())) {
            send(client, "FT.CREATE i SCHEMA t TEXT v VECTOR FLAT 6 TYPE UINT8 DIM 1 DISTANCE_METRIC L2");
            send(client, "HSET a t fox v 0 x small");
            send(client, "HSET b t fox v 1 x " + "x".repeat(4_000_000));
            String search = "FT.SEARCH i fox RETURN 1 x TIMEOUT 1";

            assertTimeoutError(send(client, search));
            assertThat(send(client, "FT.HYBRID i SEARCH fox VSIM @v $q LOAD 1 @x PARAMS 2 q 0 TIMEOUT 1"))
                    .contains("+results *1 *2 $1 x $5 small +warnings *1 +" + Timeouts.ERROR);
            send(client, "HELLO 3");
            assertThat(send(client, search)).contains("+results *1", "small", WARNING);
        }
    }

    @Tag("slow")
    @Test
    void shouldCountDistancesOnlyWhenTheTimeoutIsBelowTheDefault() throws IOException {
        String vector = "v".repeat(8192);
        try (EmbeddedRedis redis = start(ServerVersion.REDIS_8_8);
                RespClient client = connect(redis.port())) {
            send(client, "FT.CREATE i SCHEMA t TEXT v VECTOR FLAT 6 TYPE FLOAT32 DIM 2048 DISTANCE_METRIC L2");
            for (int i = 0; i < DOCUMENTS; i++) {
                send(client, "HSET k" + i + " v " + vector);
            }
            String params = " PARAMS 2 q " + vector;
            String knn = "FT.SEARCH i *=>[KNN~1~@v~$q] NOCONTENT DIALECT 2" + params;

            assertThat(send(client, knn + " TIMEOUT 1")).isEqualTo("*2 :1 $2 k0");
            assertThat(send(client, "FT.HYBRID i SEARCH fox VSIM @v $q TIMEOUT 1" + params))
                    .contains("+warnings *1 +" + Timeouts.ERROR + " (VSIM)");
            send(client, "HELLO 3");
            assertThat(send(client, knn + " TIMEOUT 1")).contains("k0", WARNING);
            assertThat(send(client, knn + " TIMEOUT 10")).contains(NO_WARNING);
            assertThat(send(client, knn + " TIMEOUT 0")).contains(NO_WARNING);
            send(client, "CONFIG SET search-on-timeout fail");
            assertTimeoutError(send(client, knn + " TIMEOUT 1"));
            assertThat(send(client, knn)).contains(NO_WARNING);
        }
    }

    private static void assertPartialResults(RespClient client) {
        assertTimeoutError(send(client, SEARCH));
        assertThat(send(client, HYBRID)).contains("+results *10", "+warnings *1 +" + Timeouts.ERROR + " (SEARCH)");
        assertThat(send(client, PROFILE)).contains("+Warning +" + Timeouts.ERROR);
        assertThat(send(client, PROFILE.replace("SEARCH", "AGGREGATE").replace(" NOCONTENT", "")))
                .contains("+Warning +" + Timeouts.ERROR);
        assertTimeoutError(send(
                client,
                "FT.CURSOR READ i "
                        + send(client, HYBRID + " WITHCURSOR").split(" ", 0)[2].substring(1)));

        send(client, "HELLO 3");
        String partial = send(client, SEARCH);
        assertThat(partial).contains("+results *1", WARNING).doesNotContain(":" + DOCUMENTS);
        assertThat(send(client, SEARCH)).isEqualTo(partial);
        assertThat(send(client, SEARCH + "00")).contains(":" + DOCUMENTS, NO_WARNING);
        assertThat(send(client, PROFILE)).contains(WARNING);
    }

    private static void assertErrors(RespClient client) {
        Stream.of(SEARCH, HYBRID, PROFILE).forEach(request -> assertTimeoutError(send(client, request)));
    }

    private static void assertTimeoutError(String reply) {
        assertThat(reply).startsWith("-").endsWith(Timeouts.ERROR);
    }

    private static EmbeddedRedis start(ServerVersion version) {
        return EmbeddedRedis.builder()
                .version(version)
                .modules(RedisModule.SEARCH)
                .start();
    }

    private static RespClient connect(int port) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Returns the raw reply on one line. A tilde in the command stands for a space within an argument. */
    private static String send(RespClient client, String command) {
        return client.call(Stream.of(command.split(" ", 0))
                        .map(word -> word.replace('~', ' '))
                        .toArray(String[]::new))
                .replace("\r\n", " ")
                .strip();
    }
}

package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.RealRedis;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaOfRedisTest {
    private static final String[] OPTIONS = {
        "--enable-debug-command", "yes", "--repl-diskless-sync-delay", "0", "--repl-ping-replica-period", "3600"
    };

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldHoldTheSameDataWhenRedisIsTheMaster(String diskless) {
        try (RealRedis redis = RealRedis.start(with("--repl-diskless-sync", diskless));
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                ServerProbe master = new ServerProbe(redis.port());
                ServerProbe replica = new ServerProbe(embedded.port())) {
            RandomWrites writes = new RandomWrites(1);
            writes.send(master.client(), 300);
            RandomWrites.writeIncompressibleData(master.client());
            replica.call("SET stays no");

            assertThat(replica.call("REPLICAOF 127.0.0.1 " + redis.port())).isEqualTo("+OK\r\n");
            replica.awaitInSyncWith(master);
            assertThat(replica.data()).isEqualTo(master.data());

            writes.send(master.client(), 1500);
            replica.awaitInSyncWith(master);
            assertThat(replica.data()).isEqualTo(master.data());
            assertThat(replica.call("SET a b")).startsWith("-READONLY");
        }
    }

    @Test
    void shouldRunTheFunctionsOfItsMaster() {
        try (RealRedis redis = RealRedis.start(OPTIONS);
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                ServerProbe master = new ServerProbe(redis.port());
                ServerProbe replica = new ServerProbe(embedded.port())) {
            String reader = "#!lua name=reader\nredis.register_function{function_name='read', callback=function(keys) "
                    + "return redis.call('get', keys[1]) end, flags={'no-writes'}}";
            String writer = "#!lua name=writer\nredis.register_function('write', function(keys, args) "
                    + "return redis.call('set', keys[1], args[1]) end)";
            master.client().call("FUNCTION", "LOAD", reader);
            replica.client().call("FUNCTION", "LOAD", "#!lua name=mine\nredis.register_function('mine', redis.log)");

            replica.call("REPLICAOF 127.0.0.1 " + redis.port());
            replica.awaitInSyncWith(master);
            master.client().call("FUNCTION", "LOAD", writer);
            master.call("FCALL write 1 a 5");
            replica.awaitInSyncWith(master);

            assertThat(replica.call("FCALL read 1 a")).isEqualTo("$1\r\n5\r\n");
            assertThat(replica.call("FCALL_RO read 1 a")).isEqualTo("$1\r\n5\r\n");
            assertThat(replica.call("FCALL write 1 a 6")).startsWith("-READONLY");
            assertThat(replica.client().call("FUNCTION", "LOAD", "REPLACE", reader))
                    .startsWith("-READONLY");
            assertThat(replica.call("FCALL mine 0")).isEqualTo("-ERR Function not found\r\n");
            master.call("FUNCTION FLUSH");
            replica.awaitInSyncWith(master);
            assertThat(replica.call("FUNCTION LIST")).isEqualTo("*0\r\n");
        }
    }

    @Test
    void shouldResyncPartiallyWhenTheLinkIsLost() {
        try (RealRedis redis = RealRedis.start(OPTIONS);
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                ServerProbe master = new ServerProbe(redis.port());
                ServerProbe replica = new ServerProbe(embedded.port())) {
            replica.call("REPLICAOF 127.0.0.1 " + redis.port());
            replica.awaitInSyncWith(master);
            RandomWrites writes = new RandomWrites(2);
            for (int i = 1; i <= 5; i++) {
                master.call("CLIENT KILL TYPE replica");
                writes.send(master.client(), 50);
                replica.awaitInSyncWith(master);
                assertThat(replica.data()).isEqualTo(master.data());
            }
            replica.call("CLIENT KILL TYPE master");
            writes.send(master.client(), 50);
            replica.awaitInSyncWith(master);
            assertThat(replica.data()).isEqualTo(master.data());

            assertThat(master.number("sync_full")).isEqualTo(1);
            assertThat(master.number("sync_partial_ok")).isEqualTo(6);
        }
    }

    @Test
    void shouldAcknowledgeWritesAndAnnounceItsAddress() {
        try (RealRedis redis = RealRedis.start(OPTIONS);
                EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .config("replica-announce-ip", "10.1.2.3")
                        .config("replica-announce-port", "4321")
                        .start();
                ServerProbe master = new ServerProbe(redis.port());
                ServerProbe replica = new ServerProbe(embedded.port())) {
            replica.call("REPLICAOF 127.0.0.1 " + redis.port());
            replica.awaitInSyncWith(master);

            master.call("SET a 1");
            assertThat(master.call("WAIT 1 50000")).isEqualTo(":1\r\n");

            String offset = master.info("master_repl_offset");
            // Redis caches its clock, so the lag can be off by one second.
            String line = "ip=10\\.1\\.2\\.3,port=4321,state=online,offset=" + offset + ",lag=(-1|0|1)";
            master.await(
                    "the request to acknowledge is acknowledged",
                    () -> master.info("slave0").matches(line));
            assertThat(master.call("ROLE")).contains("10.1.2.3", "4321", offset);
            assertThat(replica.call("ROLE"))
                    .isEqualTo("*5\r\n$5\r\nslave\r\n$9\r\n127.0.0.1\r\n:" + redis.port() + "\r\n$9\r\nconnected\r\n:"
                            + master.info("master_repl_offset") + "\r\n");
        }
    }

    @Test
    void shouldAuthenticateWhenRedisRequiresAPassword() {
        try (RealRedis redis = RealRedis.start(with("--requirepass", "secret"));
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                ServerProbe master = new ServerProbe(redis.port());
                ServerProbe replica = new ServerProbe(embedded.port())) {
            master.call("AUTH secret");
            replica.call("REPLICAOF 127.0.0.1 " + redis.port());
            replica.await("refusal", () -> master.call("INFO errorstats").contains("errorstat_NOAUTH:"));
            assertThat(replica.info("master_link_status")).isEqualTo("down");

            replica.call("CONFIG SET masterauth secret");

            replica.awaitInSyncWith(master);
        }
    }

    @Test
    void shouldAcceptAPartialResyncFromRedisAfterPromotion() {
        try (RealRedis redis = RealRedis.start(OPTIONS);
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                ServerProbe first = new ServerProbe(redis.port());
                ServerProbe second = new ServerProbe(embedded.port())) {
            second.call("REPLICAOF 127.0.0.1 " + redis.port());
            second.awaitInSyncWith(first);
            new RandomWrites(3).send(first.client(), 100);
            second.awaitInSyncWith(first);
            String id = first.info("master_replid");

            second.call("REPLICAOF NO ONE");
            long offset = second.number("master_repl_offset");
            assertThat(second.info("master_replid2")).isEqualTo(id);
            assertThat(second.number("second_repl_offset")).isEqualTo(offset + 1);
            first.call("REPLICAOF 127.0.0.1 " + embedded.port());
            new RandomWrites(4).send(second.client(), 300);

            first.awaitInSyncWith(second);
            assertThat(first.data()).isEqualTo(second.data());
            assertThat(second.number("sync_partial_ok")).isEqualTo(1);
            assertThat(second.number("sync_full")).isZero();
        }
    }

    private static String[] with(String... more) {
        List<String> all = new java.util.ArrayList<>(List.of(OPTIONS));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }
}

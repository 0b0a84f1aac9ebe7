package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.RedisModule;
import io.clusterjar.edge.internal.cluster.ChainedWrites;
import io.clusterjar.edge.internal.transfer.LiveRestore;
import io.clusterjar.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restores of sites in real time. The simulation tests have the faults. */
@Tag("slow")
class SiteBackupTest {
    private static final int ITEMS = 300;
    private static final int BACKUPS = Tier.select(2, 2, 5);
    private static final String LIBRARY = "#!lua name=shop\nredis.register_function('tax', function() return 19 end)";

    @TempDir
    Path directory;

    private EdgeRedisBuilder options(String name) {
        return EdgeRedis.builder(directory.resolve(name)).modules(RedisModule.SEARCH);
    }

    private EdgeSite site(int machines) {
        return EdgeSite.start(options("site-" + machines)
                .bind("10.0.0.1")
                .port(6379)
                .password("secret")
                .peers(IntStream.rangeClosed(1, machines)
                        .mapToObj(host -> "10.0.0." + host + ":6379")
                        .toArray(String[]::new)));
    }

    private Path file(int number) {
        return directory.resolve("site-" + number + ".rdb");
    }

    private static LiveRestore.Result restore(EdgeSite site, Path file, Path oldData) {
        return site.machine(1).member("restore").transfer(calls -> LiveRestore.run(calls, file, oldData));
    }

    /** Returns the number of chained writes that were acknowledged before each backup began. */
    private List<Long> backUpThreeMachinesUnderLoad() throws Exception {
        try (EdgeSite site = site(3)) {
            EdgeClient client = site.machine(0).client();
            site.deployment().masters().forEach(master -> master.execute("FUNCTION", "LOAD", LIBRARY));
            client.execute("FT.CREATE", "items", "PREFIX", "1", "item:", "SCHEMA", "price", "NUMERIC");
            IntStream.range(0, ITEMS).forEach(item -> client.execute("HSET", "item:" + item, "price", "" + item));
            client.execute("SET", "session", "open", "EXAT", "4102444800");
            client.set("large", incompressible());

            ChainedWrites chain = new ChainedWrites(client::set);
            AtomicBoolean stop = new AtomicBoolean();
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                while (!stop.get()) {
                    chain.write();
                }
            });
            List<Long> acknowledged = new ArrayList<>();
            try {
                for (int number = 0; number < BACKUPS; number++) {
                    long next = chain.writes() + ChainedWrites.KEYS;
                    site.deployment().await().until("another round", () -> chain.writes() >= next || writer.isDone());
                    acknowledged.add(chain.writes());
                    site.machine(number % 3).backup(file(number));
                }
            } finally {
                stop.set(true);
                writer.get(60, TimeUnit.SECONDS);
            }
            return acknowledged;
        }
    }

    /** Returns a value of several chunks, which also makes a node spool its snapshot to its disk. */
    private static String incompressible() {
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static void assertHasTheOtherData(EdgeClient client) {
        assertThat(client.execute("EXPIRETIME", "session")).isEqualTo(4102444800L);
        assertThat(incompressible().equals(client.get("large"))).isTrue();
        assertThat(client.execute("FT.SEARCH", "items", "*", "LIMIT", "0", "0")).isEqualTo(List.of((long) ITEMS));
        for (int position = 0; position < ChainedWrites.KEYS; position++) {
            assertThat(client.execute("FCALL", "tax", "1", ChainedWrites.key(position)))
                    .isEqualTo(19L);
        }
    }

    @Test
    void shouldRestoreAStateThatExistedIntoFiveMachinesAndIntoOneWhenThreeWereUnderLoad() throws Exception {
        List<Long> acknowledged = backUpThreeMachinesUnderLoad();

        try (EdgeSite five = site(5)) {
            for (int number = 0; number < BACKUPS; number++) {
                Path oldData = number == 0 ? null : directory.resolve("old-" + number + ".rdb");
                assertThat(restore(five, file(number), oldData))
                        .isEqualTo(new LiveRestore.Result(ITEMS + ChainedWrites.KEYS + 2, oldData, List.of()));
                long writes = ChainedWrites.assertExisted(five.machine(4).client()::get);
                assertThat(writes).isGreaterThanOrEqualTo(acknowledged.get(number));
                assertHasTheOtherData(five.machine(4).client());

                try (EdgeRedis one =
                        options("one-" + number).restoreFrom(file(number)).start()) {
                    assertThat(ChainedWrites.assertExisted(one.client()::get)).isEqualTo(writes);
                    assertHasTheOtherData(one.client());
                }
            }
            assertThatThrownBy(() -> restore(five, file(0), null))
                    .hasMessageContainingAll("Use --replace", "The data is unchanged");
        }
    }
}

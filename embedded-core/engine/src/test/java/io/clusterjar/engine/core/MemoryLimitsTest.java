package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.command.bitmap.BitmapCommands;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.set.SetCommands;
import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.engine.command.zset.SortedSetCommands;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.DatabaseFootprint;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.testing.Tier;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The running estimate of {@code used_memory}, and how it drives {@code maxmemory} and {@code maxmemory-clients}. */
class MemoryLimitsTest {
    /** K is a key, N a number and T a text, all random. */
    private static final List<String> WRITES = List.of(("SET sK T;SET sK N EX 100;INCR sK;APPEND sK T;SETRANGE sK N T;"
                    + "SETBIT sK N000 1;GETDEL sK;PERSIST sK;RENAME sK sK;COPY hK hK REPLACE;RENAME hK sK;"
                    + "HSET hK N T;HINCRBY hK N N;HDEL hK N;SADD eK N T;SADD eK N;SPOP eK 2;SMOVE eK eK N;"
                    + "SUNIONSTORE eK eK eK;ZADD zK N T;ZPOPMIN zK;ZREMRANGEBYSCORE zK 0 1;ZRANGESTORE zK zK 0 N;"
                    + "RPUSH lK T N T;LPUSH lK N T;LPOP lK 2;LSET lK N T;LINSERT lK AFTER N T;LINSERT lK BEFORE N T;"
                    + "LREM lK 0 N;LTRIM lK 1 -2;LMOVE lK lK LEFT RIGHT;SORT lK ALPHA STORE lK;XADD xK * f T;"
                    + "XTRIM xK MAXLEN N;XGROUP CREATE xK gK 0;XREADGROUP GROUP gK cK STREAMS xK >;"
                    + "XAUTOCLAIM xK gK cK 0 0;XGROUP DELCONSUMER xK gK cK;XGROUP DESTROY xK gK")
            .split(";"));

    private final EngineFixture fixture = new EngineFixture(
            List.of(),
            new GenericCommands(),
            new BitmapCommands(),
            new HashCommands(),
            new ListCommands(),
            new SetCommands(),
            new SortedSetCommands(),
            new StreamCommands());
    private final EngineFixture.Client client = fixture.client();

    @BeforeEach
    void addServerCommands() {
        new EngineCommands(fixture.engine());
    }

    private long used() {
        fixture.engine().usedMemory().measureClients();
        return fixture.engine().usedMemory().countedBytes();
    }

    @Test
    void shouldGrowByTheSameAmountWhenEqualKeysAreAdded() {
        for (int i = 1000; i < 4000; i++) {
            long before = used();
            client.call("SET key:" + i + " " + "x".repeat(20));
            assertThat(used() - before).isEqualTo(91);
        }
    }

    @Test
    void shouldAcceptWritesUntilTheLimitIsReached() {
        long limit = used() + 100 * 1024;
        client.call("CONFIG SET maxmemory " + limit);
        for (int i = 0; used() <= limit; i++) {
            assertThat(client.call("SET key:" + i + " value")).startsWith("+OK");
        }
        assertThat(used()).isLessThan(limit + 100);
        assertThat(client.call("SET another value")).startsWith("-OOM");
    }

    @Test
    void shouldEvictBeforeAPipelinedReadWhenASparseBitmapExceedsTheLimit() {
        client.call("SET volatile v EX 100");
        client.call("CONFIG SET maxmemory-policy volatile-random maxmemory " + (used() + 100 * 1024));
        client.raw(EngineFixture.request("SETBIT big 1600000 0") + EngineFixture.request("EXISTS volatile"));
        assertThat(client.replies()).isEqualTo(":0\\r\\n:0\\r\\n");
    }

    @Test
    void shouldCountSmallIntegersOnlyWhenTheyAreWrittenUnderAnLruLimit() {
        long empty = used();
        client.call("SET a 1");
        long shared = used() - empty;
        client.call("SET b 1");
        client.call("CONFIG SET maxmemory-policy allkeys-lru maxmemory 100mb");
        assertThat(used() - empty).isEqualTo(2 * shared);
        client.call("SET c 1");
        assertThat(used() - empty).isEqualTo(3 * shared + 16);
    }

    @Test
    void shouldNotDriftWhenValuesAreChangedInEveryWay() {
        client.call("CONFIG SET list-max-listpack-size 4 set-max-listpack-entries 8 stream-node-max-entries 3");
        long empty = used();
        Database db = fixture.engine().dataset().database(0);
        SplittableRandom random = new SplittableRandom(1);
        int rounds = Tier.select(1000, 4000);
        for (int i = 0; i < rounds; i++) {
            String request = fill(WRITES.get(random.nextInt(WRITES.size())), random);
            client.call(request);
            long running = db.redisDataBytes();
            weighAll(db);
            assertThat(db.redisDataBytes()).as(request).isEqualTo(running);
        }
        db.forEachWhile(entry -> db.remove(entry.key()));
        assertThat(db.redisDataBytes()).isZero();
        assertThat(DatabaseFootprint.smallIntegers(db)).isZero();
        assertThat(used()).isEqualTo(empty);
    }

    @Test
    void shouldCountAListLikeItsCopyWhenItWasChangedInEveryWay() {
        client.call("CONFIG SET list-max-listpack-size 4");
        List<String> writes =
                WRITES.stream().filter(write -> write.contains(" lK")).toList();
        Database db = fixture.engine().dataset().database(0);
        SplittableRandom random = new SplittableRandom(2);
        for (int i = 0; i < 1000; i++) {
            String request = fill(writes.get(random.nextInt(writes.size())), random);
            client.call(request);
            weighAll(db); // a failed LSET may change the encoding
            Database copy = new Database(0, 1, false);
            db.forEachWhile(entry -> copy.put(entry.key(), ((ListValue) entry.value()).copy(), false) != null);
            assertThat(db.redisDataBytes()).as(request).isEqualTo(copy.redisDataBytes());
        }
    }

    private static void weighAll(Database db) {
        db.forEachWhile(entry -> {
            db.updateSize(entry);
            return true;
        });
    }

    private static String fill(String template, SplittableRandom random) {
        StringBuilder request = new StringBuilder();
        for (String word : template.split(" ")) {
            if (word.equals("T")) {
                request.append("t".repeat(1 + random.nextInt(random.nextInt(10) == 0 ? 6000 : 60)));
            } else if (word.matches("N0*")) {
                request.append(random.nextInt(20)).append(word.substring(1));
            } else {
                request.append(word.matches("[a-z]K") ? word.substring(0, 1) + random.nextInt(3) : word);
            }
            request.append(' ');
        }
        return request.toString().strip();
    }

    /** Redis evicts these clients after about 1,400 to 2,500 items. */
    @ParameterizedTest
    @ValueSource(strings = {"WATCH", "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "CLIENT TRACKING ON BCAST PREFIX"})
    void shouldEvictAClientWhenItsRegistrationsExceedTheClientLimit(String command) {
        client.call("CONFIG SET maxmemory-clients 150kb");
        EngineFixture.Client greedy = fixture.client();
        int items = 0;
        while (!greedy.connection().closed && items < 5000) {
            greedy.call(command + " item:" + items++ + ":");
        }
        assertThat(items).isBetween(1300, 3300);
        assertThat(fixture.engine().env().stats().evictedClients).isOne();
        assertThat(client.call("PING")).startsWith("+PONG");
    }
}

package io.clusterjar.engine.command.hash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares replies, keyspace events, the replication stream and payloads of hashes with field TTLs. */
@BesideRedis(
        value = "--repl-diskless-sync no --enable-debug-command yes",
        servers = {RealServer.REDIS_7_4, RealServer.REDIS_8_8, RealServer.VALKEY_9_1})
class FieldExpiryLikeRedisTest {
    private final RealRedis redis;
    private EmbeddedRedis embedded;
    private Observer real;
    private Observer ours;

    FieldExpiryLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    @BeforeEach
    void start() throws IOException {
        embedded = EmbeddedRedis.builder()
                .version(ServerVersion.valueOf(redis.server().profileName()))
                .config("enable-debug-command", "yes")
                .config("repl-diskless-sync", "no")
                .start();
        real = new Observer(redis.port());
        ours = new Observer(embedded.initialMaster().port());
    }

    @AfterEach
    void stop() {
        real.close();
        ours.close();
        embedded.close();
    }

    @Test
    void shouldHaveSameEffectsWhenTtlsAreChanged() {
        compare("""
                @; hpexpireat h 4000000000000 fields 3 b z b; hexpireat h 3000000000 NX fields 2 b c
                hexpireat h 3000000001 gt fields 3 a b c; hexpireat h 3000000001 lt fields 3 a b c
                hpersist h fields 3 a z a; object encoding h; debug digest-value h; hset h b 9; debug digest-value h
                hpexpireat h 3000000000001 fields 1 c; hexpiretime h fields 3 c b z; hincrby h c 1; hincrby h a 1
                hincrbyfloat h c 1.5; hincrbyfloat h a 1.5; hsetnx h n 1; hpexpiretime h fields 1 c
                copy h g; move g 1; rename h g; hpexpiretime g fields 1 c
                #subexpiry|keys_with_volatile_items; set g 1; #subexpiry|keys_with_volatile_items
                @; hexpire h 0 fields 2 a z; object encoding h; hexpireat h 1 fields 3 b c b; #expired_(subkeys|fields)
                """);
    }

    @Test
    void shouldHaveSameEffectsWhenOldCommandsFindExpiredFields() {
        compare("""
                @a; hlen h; hscan h 0 match a; httl h fields 1 a; hpersist h fields 1 a; hget h a; hlen h
                @a; hmget h a b a; @a; hexists h a; @a; hstrlen h a; @ab; hgetall h; hkeys h; hvals h
                @ab; hrandfield h 5; @a; hdel h a; @a; hset h a 5; httl h fields 1 a; @a; hsetnx h a 5
                @a; hincrby h a 5; @a; hincrbyfloat h a 5; @a; hexpireat h 4000000000 fields 1 a; hget h a
                @abc; exists h; hgetall h; hrandfield h; @abc; hmget h a b c a
                @a; hdel h b c; hincrby h a 1; @a; hdel h b c; hget h a; exists h
                @a; sadd s h; sort s by nosort get *->a; #expired_(subkeys|fields)
                @a; watch h; hget h a; multi; exec
                """);
    }

    @Test
    void shouldHaveSameEffectsWhenFieldsAreReadOrSetWithTtl() {
        assumeTrue(redis.server() != RealServer.REDIS_7_4, "Redis 7.4 lacks these commands");
        compare("""
                @; hgetex h exat 4000000000 fields 3 a z b; hgetex h persist fields 3 a z c
                hgetex h pxat 1 fields 2 a z; hgetex h ex 0 fields 2 b c; @; hgetdel h fields 3 a z a
                hgetdel h fields 2 b c; hsetex h fxx fields 1 a 1; hsetex h pxat 1 fields 1 a 1
                hsetex h fnx exat 4000000000 fields 2 a 1 b 2; hsetex h keepttl fxx fields 1 a 2
                hsetex h fields 1 a 3; hsetex h ex 0 fields 2 a 3 z 1; hsetex h pxat 1 fields 2 a 1 b 1
                @a; hgetdel h fields 2 a b; @a; hgetex h pxat 4000000000000 fields 2 a b
                @a; hsetex h keepttl fields 1 a 5; httl h fields 1 a; @a; hsetex h fnx fields 1 a 5
                @ab; hsetex h fxx fields 2 a 5 b 5; @a; hsetex h pxat 1 fields 1 a 5; @a; hgetex h pxat 1 fields 3 a b c
                @abc; hgetex h fields 3 a b c; @abc; hsetex h fnx fields 3 a 1 b 1 c 1
                """);
    }

    @Test
    void shouldNameFieldsWhenSubkeyEventsAreEnabled() {
        assumeTrue(redis.server() == RealServer.REDIS_8_8, "applies only to Redis 8.8");
        compare("""
                config set notify-keyspace-events KEhgSTIV; hset h a 1 bb 2 a 3; hsetnx h d 1; hincrby h d 1
                hdel h d z; hexpireat h 4000000000 fields 2 a z; hpersist h fields 2 a bb; hset "x\\ny" f 1
                hsetex h exat 4000000000 fields 2 x 1 y 2; hgetdel h fields 2 x z; hexpire h 0 fields 1 y
                @a; hget h a; hdel h b c; config set notify-keyspace-events gS; hset h a 1
                """);
    }

    @Test
    void shouldExchangePayloadsWhenFieldsHaveTtls() {
        for (String value : List.of("small", "large".repeat(20))) {
            compare("@; hset h d " + value + "; hpexpireat h 4000000000007 fields 2 a d");
            compare("hpexpireat h 4000000000000 fields 1 c");
            restore(real, ours);
            restore(ours, real);
            compare("hpexpiretime g fields 4 a b c d; hmget g a b c d; object encoding g; debug digest-value g");
            compare("debug reload; hpexpiretime g fields 4 a b c d; object encoding g");
        }
    }

    private static void restore(Observer from, Observer to) {
        String dump = from.client.call("DUMP", "h");
        String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
        assertThat(to.client.call("RESTORE", "g", "0", payload, "REPLACE")).isEqualTo("+OK\r\n");
        to.effects();
    }

    /**
     * Compares requests that are separated by semicolons or lines. {@code @ab} resets the hash {@code h} to three
     * fields, of which {@code a} and {@code b} have expired. {@code #name} reads the {@code INFO} values of that name.
     */
    private void compare(String script) {
        List<String> differences = new ArrayList<>();
        for (String request : script.strip().split("\\s*[;\\n]\\s*", -1)) {
            String expected = real.run(request);
            String actual = ours.run(request);
            if (!actual.equals(expected)) {
                differences.add(request + "\n  real: " + expected + "\n  ours: " + actual + "\n");
            }
        }
        assertThat(differences).isEmpty();
    }

    /** A client, a subscriber and a replica of one server. */
    private static final class Observer implements AutoCloseable {
        private static final String MARK = "__mark";
        private static final int MAX_POLLS = 10_000;

        private final RespClient client;
        private final RespClient events;
        private final RespClient replica;

        Observer(int port) throws IOException {
            client = new RespClient(new Socket("127.0.0.1", port));
            events = new RespClient(new Socket("127.0.0.1", port));
            replica = new RespClient(new Socket("127.0.0.1", port));
            client.call("FLUSHALL");
            client.call("CONFIG", "RESETSTAT");
            client.call("CONFIG", "SET", "notify-keyspace-events", "EAn");
            assertThat(client.call("DEBUG", "SET-ACTIVE-EXPIRE", "0")).startsWith("+OK");
            events.call("PSUBSCRIBE", "__*");
            replica.becomeReplica();
        }

        String run(String request) {
            if (request.startsWith("@")) {
                reset(request.substring(1));
                return "";
            }
            if (request.startsWith("#")) {
                return Pattern.compile("(" + request.substring(1) + ")[:=]\\d+")
                        .matcher(client.call("INFO"))
                        .results()
                        .map(MatchResult::group)
                        .toList()
                        .toString();
            }
            String reply = RespText.show(client.call(RespText.splitArgs(request)));
            return request.equals("multi") ? reply : reply + effects();
        }

        private void reset(String expired) {
            client.call("DEL", "h");
            client.call("HSET", "h", "a", "1", "b", "2", "c", "3");
            for (int i = 0; i < expired.length(); i++) {
                char field = expired.charAt(i);
                client.call("HPEXPIRE", "h", "2", "FIELDS", "1", "" + field);
                int polls = 0;
                while (client.call("HSCAN", "h", "0", "MATCH", "" + field).contains("\n" + field)) {
                    assertThat(++polls).isLessThan(MAX_POLLS); // HSCAN hides the field without deleting it
                }
            }
            effects();
        }

        /** Returns the events and the propagated commands since the last call. */
        String effects() {
            client.call("PUBLISH", MARK, "");
            List<String> found = new ArrayList<>();
            for (byte[][] message = RespText.bulkStrings(events.read());
                    !Bytes.text(message[2]).equals(MARK);
                    message = RespText.bulkStrings(events.read())) {
                found.add(RespText.line(message[2], message[3]));
            }
            for (String line = RespText.line(RespText.bulkStrings(replica.read()));
                    !line.contains(MARK);
                    line = RespText.line(RespText.bulkStrings(replica.read()))) {
                if (!line.matches("(?i)ping|select.*")) {
                    found.add(line);
                }
            }
            return found.toString();
        }

        @Override
        public void close() {
            client.close();
            events.close();
            replica.close();
        }
    }
}

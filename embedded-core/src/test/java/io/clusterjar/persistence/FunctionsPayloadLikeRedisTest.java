package io.clusterjar.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.base.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Exchanges {@code FUNCTION DUMP} payloads between redis-server and an embedded node. */
@BesideRedis(servers = {RealServer.REDIS_7_2, RealServer.REDIS_7_0, RealServer.REDIS_8_0, RealServer.VALKEY_8_1})
class FunctionsPayloadLikeRedisTest {
    private static final String ONE = "#!lua name=one\nredis.register_function('f', function() return 1 end)";
    private static final String LONG = "#!lua name=long\nredis.register_function('g', function() return 2 end)\n-- "
            + "long enough to be compressed ".repeat(20);
    private static final String OTHER_F = "#!lua name=other\nredis.register_function('f', function() return 3 end)";
    private static final String NEW_ONE = "#!lua name=one\nredis.register_function('h', function() return 4 end)";
    private static final String BROKEN = "#!lua name=broken\nx y";

    private final boolean isOlder;
    private final RespClient real;
    private final RespClient own;

    FunctionsPayloadLikeRedisTest(RealRedis redis, EmbeddedRedis ours) throws IOException {
        isOlder = redis.server() == RealServer.REDIS_7_0;
        real = redis.connect();
        own = new RespClient(new Socket(InetAddress.getLoopbackAddress(), ours.port()));
    }

    @BeforeEach
    void forgetFunctions() {
        real.call("FUNCTION", "FLUSH");
        own.call("FUNCTION", "FLUSH");
    }

    @AfterEach
    void disconnect() {
        real.close();
        own.close();
    }

    private void same(String... words) {
        same(Arrays.stream(words).map(Bytes::latin1).toArray(byte[][]::new));
    }

    private void same(byte[]... words) {
        assertThat(RespText.show(own.call(words))).as(RespText.line(words)).isEqualTo(RespText.show(real.call(words)));
    }

    private static byte[] dump(RespClient client) {
        byte[] reply = client.call(Bytes.latin1("FUNCTION"), Bytes.latin1("DUMP"));
        int start = 0;
        while (reply[start] != '\n') {
            start++;
        }
        return RealDump.withVersion(Arrays.copyOfRange(reply, start + 1, reply.length - 2), RealDump.OLDER_VERSION);
    }

    private static byte[] payload(String... sources) {
        return FunctionsPayload.encode(Arrays.stream(sources).map(Bytes::latin1).toList(), true, bytes -> true);
    }

    /** Restores the payload on both servers and compares the resulting libraries. */
    private void restore(byte[] payload, String... policy) {
        byte[][] words = new byte[3 + policy.length][];
        words[0] = Bytes.latin1("FUNCTION");
        words[1] = Bytes.latin1("RESTORE");
        words[2] = RealDump.withVersion(payload, RealDump.OLDER_VERSION);
        for (int i = 0; i < policy.length; i++) {
            words[3 + i] = Bytes.latin1(policy[i]);
        }
        same(words);
        for (String name : List.of("one", "long", "other", "broken")) {
            same("FUNCTION", "LIST", "LIBRARYNAME", name, "WITHCODE");
        }
        for (String name : List.of("f", "g", "h")) {
            same("FCALL", name, "0");
        }
    }

    @Test
    void shouldDumpTheBytesOfRedisAndTakeThemBack() {
        assertThat(dump(own)).isEqualTo(dump(real));
        for (String source : List.of(ONE, LONG)) {
            same("FUNCTION", "LOAD", source);
            byte[] theirs = dump(real);
            assertThat(dump(own)).isEqualTo(theirs);
            same("FUNCTION", "FLUSH");
            restore(theirs);
            same("FUNCTION", "FLUSH");
        }
    }

    @Test
    void shouldDoWithWhatIsThereAsThePolicySays() {
        restore(payload(ONE, LONG));
        restore(payload(ONE));
        restore(payload(NEW_ONE), "APPEND");
        restore(payload(OTHER_F), "append");
        restore(payload(OTHER_F), "REPLACE");
        restore(payload(NEW_ONE), "REPLACE");
        restore(payload(OTHER_F), "REPLACE");
        restore(payload(ONE), "REPLACE");
        restore(payload(LONG, BROKEN), "FLUSH");
        restore(payload(LONG), "FLUSH");
        restore(payload(), "APPEND");
        restore(payload(), "FLUSH");
    }

    @Test
    void shouldTakeNothingOfAPayloadThatIsWrong() {
        same("FUNCTION", "LOAD", ONE);
        restore(payload(LONG, LONG));
        restore(payload(LONG, OTHER_F, ONE.replace("one", "other")), "REPLACE");
        restore(payload(LONG, BROKEN));
        restore(payload(LONG, "#!lua name=broken\nreturn 1"));
        restore(payload(LONG, "return 1"));
        restore(payload(LONG, "#!other name=broken\nreturn 1"));
        restore(DumpPayload.encode(io.clusterjar.store.StringValue.of(5)));
        for (int type : new int[] {0, 246, 250, 255}) {
            if (type == 246 && isOlder) {
                continue; // 7.0 still reads the format of its release candidates
            }
            byte[] changed = payload(LONG);
            changed[0] = (byte) type;
            restore(changed);
        }
        byte[] whole = payload(LONG, OTHER_F);
        for (int length : new int[] {1, 2, 5, whole.length / 2, whole.length - 11}) {
            restore(Arrays.copyOf(Arrays.copyOf(whole, length), length + DumpPayload.FOOTER_BYTES));
        }
        byte[] damaged = payload(LONG);
        damaged[20] ^= 0x55;
        same(Bytes.latin1("FUNCTION"), Bytes.latin1("RESTORE"), damaged);
    }
}

package io.clusterjar.engine.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.ClientScript;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares logs, counters, protocol errors and other details that differ between versions with each real server. */
@BesideRedis(
        servers = {
            RealServer.REDIS_7_2,
            RealServer.REDIS_7_4,
            RealServer.REDIS_8_8,
            RealServer.VALKEY_8_1,
            RealServer.VALKEY_9_1
        })
class EdgeCasesLikeRedisTest {
    /** The value {@code a} in RDB version 11, with a checksum of zero. */
    private static final String UNCHECKED_PAYLOAD = "\"\\x00\\x01a\\x0b" + "\\x00".repeat(9) + "\"";

    private RealRedis redis;
    private EmbeddedRedis embedded;
    private RespClient real;
    private RespClient ours;

    /** Starts a server for each test, because most change its parameters. */
    @BeforeEach
    void start(RealRedis shared) throws IOException {
        redis = RealRedis.start(shared.server(), "--enable-debug-command", "yes", "--repl-diskless-sync", "no");
        embedded = EmbeddedRedis.builder()
                .version(ServerVersion.valueOf(shared.server().profileName()))
                .start();
        real = redis.connect();
        ours = new RespClient(new Socket(InetAddress.getLoopbackAddress(), embedded.port()));
    }

    @AfterEach
    void stop() {
        ours.close();
        real.close();
        embedded.close();
        redis.close();
    }

    @Test
    void shouldLogAlike() {
        compare("CONFIG SET slowlog-log-slower-than 0");
        for (String request : """
                ACL GETUSER nobody
                ACL DELUSER a b
                ACL DELUSER default
                ACL DRYRUN default GET k
                ACL SETUSER u on >p
                AUTH a b
                HELLO 2 AUTH a b SETNAME x
                MIGRATE 127.0.0.1 1 missing 0 1 AUTH2 u p
                CONFIG SET masterauth a masteruser b maxmemory 0""".lines().toList()) {
            compare(request);
            compare("SLOWLOG GET 1", reply -> reply.replaceAll(":\\d+ |\\$\\d+ 127\\S+", ""));
        }
        compare("CONFIG SET latency-monitor-threshold 1\nDEBUG SLEEP 0.005");
        compare("LATENCY LATEST", reply -> matches(reply, "\\*\\d \\$7 command"));
    }

    @Test
    void shouldCountExpiredDataAlike() {
        compare("DEBUG SET-ACTIVE-EXPIRE 0");
        String payload = real.call("SET", "k", "1") + real.call("DUMP", "k");
        String dump = RespText.line(Bytes.latin1(payload.substring(payload.indexOf('\0'), payload.length() - 2)));
        for (String request : List.of(
                "SET k v PXAT 1",
                "SET missing v PXAT 1",
                "PEXPIREAT k 1",
                "GETEX k PXAT 1",
                "INCREX k PXAT 1",
                "INCREX missing PXAT 1",
                "RESTORE k 1 " + dump + " REPLACE ABSTTL",
                "RESTORE missing 1 " + dump + " ABSTTL",
                "HSETEX h PXAT 1 FIELDS 2 a 1 b 2",
                "HSETEX missing PXAT 1 FIELDS 2 a 1 a 2",
                "HPEXPIREAT h 1 FIELDS 2 a b",
                "HGETEX h PXAT 1 FIELDS 2 a b",
                "MSETEX 1 k v PXAT 1\nSCAN 0 TYPE list\nDBSIZE")) {
            compare("FLUSHALL\nCONFIG RESETSTAT\nSET k 1\nHSET h a 1\n" + request);
            compare("INFO stats", reply -> matches(reply, "expired_(keys|subkeys|fields)(_active)?:\\d+"));
        }
        compare("FLUSHALL\nCONFIG RESETSTAT\nSET k v PX 1\nDEBUG SLEEP 0.005\nSCAN 0 TYPE list\nDBSIZE");
        compare("SET k v PX 1\nDEBUG SET-ACTIVE-EXPIRE 1");
        for (RespClient client : List.of(real, ours)) {
            while (!client.call("DBSIZE").startsWith(":0")) {
                Thread.onSpinWait();
            }
        }
        compare("INFO stats", reply -> matches(reply, "expired_keys_active:\\d+"));
        compare("INFO cpu", reply -> matches(reply, "used_\\w+"));
    }

    @Test
    void shouldPropagateThePastExpiryOfSetAlike() throws IOException {
        String script = """
                r !replica; a DEBUG SET-ACTIVE-EXPIRE 0; a SET k v; \
                a CONFIG SET lazyfree-lazy-server-del yes lazyfree-lazy-expire no; a SET k v PXAT 1; a SET j v; \
                a CONFIG SET lazyfree-lazy-server-del no lazyfree-lazy-expire yes; a SET j v PXAT 1""";
        assertThat(deletions(embedded.port(), script)).isEqualTo(deletions(redis.port(), script));
    }

    private static String deletions(int port, String script) throws IOException {
        return matches(ClientScript.of(port, script).toString(), "DEL|UNLINK");
    }

    @Test
    void shouldCountPendingEntryReadsAlike() {
        compare("XADD s 1-0 f v\nXGROUP CREATE s g 0");
        for (String read : List.of("c STREAMS s >", "c STREAMS s 0", "d STREAMS s 0")) {
            compare("SAVE\nXREADGROUP GROUP g " + read);
            compare("INFO persistence", reply -> matches(reply, "rdb_changes_since_last_save:\\d+"));
        }
    }

    @Test
    void shouldKeepExpiredFieldsInImportMode() {
        compare("""
                CONFIG SET import-mode yes
                HSETEX h EXAT 1 FIELDS 1 a 1
                HLEN h
                HSET g a 1 b 2 c 3
                HEXPIREAT g 1 FIELDS 1 a
                HGETEX g PXAT 1 FIELDS 1 b
                HLEN g
                HGETALL g
                HTTL g FIELDS 1 a
                CLIENT IMPORT-SOURCE on
                HMGET g a b c
                HEXISTS h a
                HPEXPIRETIME g FIELDS 1 a
                HPTTL g FIELDS 1 a
                HDEL g a""");
    }

    @Test
    void shouldReplyAlike() throws IOException {
        compare("RESTORE k 0 " + UNCHECKED_PAYLOAD + "\nGET k\nFUNCTION RESTORE \"\\x0b" + "\\x00".repeat(9) + "\"");
        compare("""
                COMMAND GETKEYS PFMERGE dest
                COMMAND GETKEYSANDFLAGS PFMERGE dest source
                ACL SETUSER u on +@all ~a
                ACL DRYRUN u PFMERGE dest
                HSET h a 1
                HEXPIRE h 100 FIELDS 1 a
                DEBUG LISTPACK h
                DEBUG INTERNAL_SECRET
                DEBUG INTERNAL_SECRET x
                PFDEBUG SIMD off
                EVAL "#!js\\nreturn 1" 0
                EVAL "#!LUA\\nreturn 1" 0
                EVAL "#! lua\\nreturn 1" 0
                SCRIPT LOAD "#!js flags=x\\nreturn 1"
                FUNCTION LOAD "#!lua name=l\\nredis.register_function('a-b', function() end)"
                FUNCTION LOAD "#!lua name=l\\nredis.register_function('a-b', function() end) missing()"
                FUNCTION LOAD "#!lua name=l\\nfor i = 1, 2 do redis.register_function('a', function() end) end"
                EVAL "return string.dump(function() end)" 0
                EVAL "return string.dump(function(a, ...) return a + 1.5, 's', arg, a == nil, a == true end)" 0
                EVAL "local u return string.dump(function(...) return function() return u end, ... end)" 0
                EVAL "return string.dump(loadstring('for i = 1, 2 do local t = {i} end'))" 0
                EVAL "return string.dump(type)" 0
                EVAL "return {pcall(loadstring, string.dump(function() end))}" 0""");
        for (String request : List.of(
                "ECHO \"a\"'b'c\r\n",
                "ECHO a\"b c\"d\r\n",
                "ECHO \"a\"\"b\r\n",
                "*2\r\n$4\r\nECHO\r\n$1\r\nazz",
                "*2\r\n$4\r\nECHO\r\n$1\r\na\rz",
                "*2\rx$4\r\nECHO\r\n$1\r\na\r\n",
                "*2\r\n$4\rxECHO\r\n$1\r\na\r\n",
                "*2\r\n$4\r\nECHO\r\n$10\rx0123456789\r\n",
                "*z\rx",
                "*1\r\nx4\rx")) {
            assertThat(sendRaw(embedded.port(), request)).as(request).isEqualTo(sendRaw(redis.port(), request));
        }
    }

    @Test
    void shouldKillAFunctionAlike() throws IOException {
        compare("""
                CONFIG SET busy-reply-threshold 1
                FUNCTION LOAD "#!lua name=l\\nredis.register_function('f', function() while true do end end)"
                """);
        assertThat(killFunction(embedded.port(), ours)).isEqualTo(killFunction(redis.port(), real));
    }

    private static String killFunction(int port, RespClient killer) throws IOException {
        try (RespClient caller = new RespClient(new Socket(InetAddress.getLoopbackAddress(), port))) {
            caller.send(RespText.splitArgs("FCALL f 0"));
            while (!killer.call("FUNCTION", "KILL").startsWith("+OK")) {
                Thread.onSpinWait();
            }
            return Bytes.text(caller.read());
        }
    }

    private static String sendRaw(int port, String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        try (RespClient client = new RespClient(socket)) {
            socket.getOutputStream().write(Bytes.latin1(request));
            return Bytes.text(client.read());
        }
    }

    private void compare(String requests) {
        compare(requests, UnaryOperator.identity());
    }

    /** Sends one request per line to both servers. Line breaks in the replies become spaces. */
    private void compare(String requests, UnaryOperator<String> normalise) {
        SoftAssertions.assertSoftly(softly -> requests.lines()
                .forEach(request -> softly.assertThat(normalise.apply(call(ours, request)))
                        .as(request)
                        .isEqualTo(normalise.apply(call(real, request)))));
    }

    private static String call(RespClient client, String request) {
        return Bytes.text(client.call(RespText.splitArgs(request))).replace("\r\n", " ");
    }

    private static String matches(String reply, String regex) {
        return Pattern.compile(regex)
                .matcher(reply)
                .results()
                .map(MatchResult::group)
                .toList()
                .toString();
    }
}

package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares Lua debugger sessions with redis-server, byte for byte. */
class DebuggerLikeRedisTest {
    /** A script and the debugger commands to send. Arguments are separated by spaces. */
    record Session(String mode, String script, String... commands) {
        @Override
        public String toString() {
            return mode + ": " + script.replace("\n", " | ") + " " + List.of(commands);
        }
    }

    private static final String COUNTING = """
            local sum = 0
            local function add(n)
              local twice = n * 2
              sum = sum + twice
              return sum
            end
            for i = 1, 3 do
              add(i)
            end
            redis.call('set', KEYS[1], sum)
            return {sum, ARGV[1], redis.call('get', KEYS[1])}
            """;

    private static final String VALUES = """
            local none, yes, text = nil, true, 'a\\n\\0"b'
            local numbers = {1, 2.5, 1e100, -0.001, 1/0, 123456789}
            local mixed = {1, nil, 3, x = {y = {}}}
            local deep = {}
            deep.deep = deep
            local long = string.rep('x', 300)
            redis.debug(none, yes, text, numbers)
            redis.debug()
            return 1
            """;

    private static final String CALLS = """
            redis.call('rpush', KEYS[1], 'a', 'b')
            local l = redis.call('lrange', KEYS[1], 0, -1)
            redis.call('set', 'x', 1, 'px', '100000', 'nx', 'get')
            redis.pcall('incr', KEYS[1])
            redis.pcall('none')
            redis.pcall('get')
            redis.pcall('get', {})
            redis.call('del', 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12)
            redis.setresp(3)
            redis.call('hgetall', 'nothing')
            redis.call('zscore', 'nothing', 'a')
            return redis.call('get', 'nothing')
            """;

    static List<Session> sessions() {
        return List.of(
                new Session(
                        "yes", COUNTING, "s", "s", "n", "step", "next", "print", "p n", "p sum", "p none", "t", "c"),
                new Session(
                        "yes", COUNTING, "b 4", "c", "trace", "p", "b", "c", "b -4", "b -4", "l", "l 2", "l 2 1", "c"),
                new Session("yes", COUNTING, "w", "b 0", "b 99", "b x", "b 1 3 5", "b", "b 0", "b", "list 0 1", "c"),
                new Session("yes", COUNTING, "h", "foo", "r", "m", "m 10", "m 100", "m 0", "m", "a"),
                new Session("sync", COUNTING, "b 10", "c", "s", "a"),
                new Session("sync", COUNTING, "p KEYS", "p ARGV", "c"),
                new Session(
                        "yes", COUNTING, "e 1+1", "e local x=1", "e return x", "e (", "e KEYS[1]", "e error('x')", "c"),
                new Session(
                        "yes",
                        COUNTING,
                        "r set x 5",
                        "r get x",
                        "r incr x",
                        "r foo",
                        "r get",
                        "e redis.call('get','x')",
                        "c"),
                new Session("yes", VALUES, "b 7", "c", "p", "p long", "m 0", "p long", "s", "s", "s"),
                new Session("yes", CALLS, "s", "s", "s", "s", "s", "s", "s", "s", "s", "s", "s", "s"),
                new Session("yes", "local x = 1\nredis.breakpoint()\nx = 2\nreturn x", "c", "p", "c"),
                new Session("yes", "local ok, e = pcall(function()\n local x = 1\n end)\nreturn tostring(e)", "s", "a"),
                new Session("yes", "error('x')", "s"),
                new Session("yes", "return redis.call('incr', 'text')", "r set text a", "s"),
                new Session("yes", "return ("),
                new Session("yes", "\n\nreturn 1\n\n", "l", "c"),
                new Session("yes", "#!lua\nreturn 1", "w", "c"),
                new Session("yes", "for i = 1, 2 do local x = i end return 1", "s", "s", "p", "s", "s", "s"),
                new Session(
                        "yes",
                        "local function f(n) if n == 0 then return 0 end\nreturn f(n - 1) end\nreturn f(2)",
                        "s",
                        "s",
                        "s",
                        "t",
                        "s",
                        "t",
                        "s",
                        "s",
                        "s",
                        "s"),
                new Session(
                        "yes",
                        "local i = 0\nrepeat\n i = i + 1\nuntil i == 2\nwhile i < 4 do\n i = i + 1\nend\nreturn i",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s",
                        "s"),
                new Session(
                        "yes",
                        "local t = {}\nfor k, v in pairs({a = 1}) do\n t[k] = v\nend\nreturn t.a",
                        "s",
                        "s",
                        "s",
                        "p",
                        "s",
                        "s",
                        "s"));
    }

    private static EmbeddedRedis embedded;
    private static @Nullable RealRedis redis;

    @BeforeAll
    static void start() {
        embedded = EmbeddedRedis.builder().start();
    }

    @AfterAll
    static void stop() {
        embedded.close();
        if (redis != null) {
            redis.close();
            redis = null;
        }
    }

    private static RespClient connectEmbedded() throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), embedded.port()));
    }

    @ParameterizedTest
    @MethodSource("sessions")
    void shouldReplyAsRedisDoes(Session session) throws IOException {
        if (redis == null) {
            redis = RealRedis.start();
        }
        String expected = runSession(session, redis.connect(), redis.connect());

        assertThat(runSession(session, connectEmbedded(), connectEmbedded())).isEqualTo(expected);
    }

    /** Returns all replies until the connection closes, followed by the resulting key values. */
    private static String runSession(Session session, RespClient client, RespClient other) {
        StringBuilder transcript = new StringBuilder();
        try (client;
                other) {
            other.call("FLUSHALL");
            appendReply(transcript, client.call(split("SCRIPT DEBUG " + session.mode(), " ")));
            client.send(split("EVAL\0" + session.script() + "\0" + "1\0k\0arg\0last", "\0"));
            String last = appendReply(transcript, client.read());
            for (String command : session.commands()) {
                if (last.endsWith("+<endsession>\r\n")) {
                    break;
                }
                transcript.append("> ").append(command).append('\n');
                client.send(split(command, " "));
                last = appendReply(transcript, client.read());
            }
            assertThat(last).as(transcript.toString()).endsWith("+<endsession>\r\n");
            appendReply(transcript, client.read());
            try {
                appendReply(transcript, client.read());
            } catch (UncheckedIOException closed) {
                transcript.append("closed\n");
            }
            for (String key : List.of("k", "x", "text")) {
                appendReply(transcript, other.call(split("GETRANGE " + key + " 0 -1", " ")));
            }
        }
        return transcript.toString().replaceAll("@0x[0-9a-f]+", "@0x");
    }

    private static byte[][] split(String text, String separator) {
        String[] args = text.split(separator);
        byte[][] bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++) {
            bytes[i] = args[i].getBytes(StandardCharsets.ISO_8859_1);
        }
        return bytes;
    }

    private static String appendReply(StringBuilder transcript, byte[] reply) {
        String text = new String(reply, StandardCharsets.ISO_8859_1);
        transcript.append(RespText.show(reply).replace("\\r\\n", "\n"));
        return text;
    }
}

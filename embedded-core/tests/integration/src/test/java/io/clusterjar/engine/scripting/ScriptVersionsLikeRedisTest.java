package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.EmbeddedRedisParameter;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compares the globals, errors and script cache of each later profile with those of its server. */
@BesideRedis(servers = {RealServer.REDIS_7_4, RealServer.REDIS_8_8, RealServer.VALKEY_8_1, RealServer.VALKEY_9_1})
@ExtendWith(EmbeddedRedisParameter.class)
class ScriptVersionsLikeRedisTest {
    private static final String SCRIPTS = """
            local t = {} for k in pairs(_G) do t[#t + 1] = k end table.sort(t) return t
            local t = {} for k in pairs(cjson) do t[#t + 1] = k end table.sort(t) return t
            local t = {} for k in pairs(redis) do t[#t + 1] = k end table.sort(t) return t
            return {redis.REDIS_VERSION, redis.REDIS_VERSION_NUM, redis.SERVER_NAME, redis.VALKEY_VERSION_NUM}
            return {server == redis, server.VALKEY_VERSION}
            return type(os.clock())
            os.x = 1
            error('x')
            return redis.call('foo')
            return redis.pcall('get')
            return redis.pcall('multi')
            return redis.pcall('xread', 'block', 0, 'streams', 's', '$')
            return redis.pcall('waitaof', 0, 1, 0)
            redis.log(9, 'a')
            redis.log(1)
            redis.call()
            redis.call('get', {})
            redis.setresp()
            redis.set_repl()
            redis.acl_check_cmd('foo')
            return redis.acl_check_cmd('get')
            return cjson.encode(setmetatable({}, {__is_cjson_array = true}))
            local j = cjson.new() j.decode_array_with_array_mt(true) return j.encode(j.decode('[[],{},[1]]'))
            """;

    private final RespClient real;
    private final RespClient embedded;

    ScriptVersionsLikeRedisTest(RealRedis redis, EmbeddedRedis node) throws IOException {
        real = redis.connect();
        embedded = new RespClient(
                new Socket(InetAddress.getLoopbackAddress(), node.node(0).port()));
    }

    @AfterEach
    void disconnect() {
        real.close();
        embedded.close();
    }

    private void compare(String... request) {
        String expected = real.call(request);
        assertThat(embedded.call(request)).as(String.join(" ", request)).isEqualTo(expected);
    }

    @Test
    void shouldReplyAsTheServerWhenAScriptUsesVersionedFeatures() {
        SCRIPTS.lines().forEach(script -> compare("EVAL", script, "0"));
        compare("EVALSHA", "f".repeat(40), "0");
    }

    @Test
    void shouldReplyAsTheServerWhenALibraryUsesVersionedFeatures() {
        compare("FUNCTION", "LOAD", "#!lua name=a\nredis.register_function()");
        compare(
                "FUNCTION",
                "LOAD",
                "#!lua name=b\nserver.register_function('f', function() error(server.SERVER_NAME) end)");
        compare("FCALL", "f", "0");
    }

    @Test
    void shouldEvictTheSameScriptsWhenEvalExceedsTheCacheLimit() {
        compare("SCRIPT", "FLUSH");
        compare("SCRIPT", "LOAD", "return -1");
        List<String> exists = new ArrayList<>(List.of("SCRIPT", "EXISTS", sha("return -1")));
        for (int i = 0; i < 504; i++) {
            compare("EVAL", "return " + i, "0");
            exists.add(sha("return " + i));
            if (i == 499) {
                compare("EVALSHA", sha("return 0"), "0");
                compare("SCRIPT", "LOAD", "return 1");
                compare("EVAL", "return 3", "0");
            }
        }
        compare(exists.toArray(String[]::new));
        compare("SCRIPT", "SHOW", sha("return 0"));
        compare("SCRIPT", "SHOW", sha("return 2"));
    }

    private static String sha(String script) {
        byte[] source = Bytes.latin1(script);
        return Digests.sha1Hex(source);
    }
}

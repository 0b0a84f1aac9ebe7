package io.clusterjar.lua.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.lua.LuaVm;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares library error positions and C stack limits in complete scripts with redis-server. */
@BesideRedis
class LibrariesInScriptsLikeRedisTest {
    /** {@code try} returns the number of a function's results, or its error. */
    private static final String PRELUDE = """
            local function after(ok, first, ...)
                if ok then return (select('#', ...) + 1) .. ' values' end
                return tostring(first)
            end
            local function try(f, ...) return after(pcall(f, ...)) end
            local seen = ''
            local function see(n, what) seen = seen .. n .. ': ' .. what .. '\\n' end
            """;

    private final RespClient client;

    LibrariesInScriptsLikeRedisTest(RealRedis redis) {
        client = redis.connect();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    private static String runEmbedded(String script) {
        LuaVm lua = new LuaVm();
        LuaTable globals = lua.globals();
        LuaTable base = lua.baseFunctions();
        for (Object name = base.next(null); name != null; name = base.next(name)) {
            globals.set(name, base.get(name));
        }
        globals.set("string", StringLibrary.open());
        for (String library : new String[] {"bit", "cjson", "cmsgpack", "struct"}) {
            globals.set(library, LibraryCallSequence.open(library));
        }
        Object[] results = lua.call(lua.load(LuaString.of("@user_script"), LuaString.of(script)));
        return String.valueOf(results[0]);
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                for n = 7996, 8001 do
                    local data = string.rep('\\1', n)
                    see(n, try(cmsgpack.unpack, data))
                    see(n, try(cmsgpack.unpack, data, 1, 2))
                    see(n, try(cmsgpack.unpack_limit, data, n, 0))
                    see(n, try(cmsgpack.unpack_limit, data, n - 1, 0))
                end
                """, """
                for n = 3998, 4001 do
                    see(n, try(cmsgpack.unpack, string.rep('\\145', n) .. '\\1'))
                    see(n, try(cmsgpack.unpack_one, '\\1' .. string.rep('\\145', n) .. '\\1', 1))
                end
                """, """
                for n = 7996, 8001 do
                    see(n, try(cmsgpack.unpack, string.rep('\\129', n) .. '\\1'))
                    see(n, try(cmsgpack.unpack, string.rep('\\129\\1', n) .. '\\1'))
                    see(n, try(struct.unpack, string.rep('b', n), string.rep('\\1', n)))
                    see(n, try(struct.unpack, string.rep(' ', n) .. 'b', '\\1'))
                end
                """, """
                for n = 3994, 4002 do
                    local t = {}
                    for i = 1, n do t[i] = i end
                    see(n, try(function() return #cmsgpack.pack(unpack(t)) end))
                    t[n] = {{{{1}}}}
                    see(n, try(function() return #cmsgpack.pack(unpack(t)) end))
                    t[n] = {a = {a = {a = {a = 1}}}}
                    see(n, try(function() return #cmsgpack.pack(unpack(t)) end))
                end
                """, """
                local json = cjson.new()
                json.encode_max_depth(100000)
                json.decode_max_depth(100000)
                for n = 7994, 8001 do
                    local t = {}
                    for i = 2, n do t = {t} end
                    see(n, try(json.encode, t))
                    see(n, try(json.decode, string.rep('[', n) .. string.rep(']', n)))
                end
                for n = 3994, 4002 do
                    local t = {}
                    for i = 2, n do t = {a = t} end
                    see(n, try(json.encode, t))
                    see(n, try(json.decode, string.rep('{"a":', n) .. '1' .. string.rep('}', n)))
                end
                """, """
                see(1, try(function() return cjson.decode('[') end))
                see(2, try(function() local x = cjson.decode('[') end))
                see(3, try(function() local x = cjson.encode() end))
                see(4, try(function() local x = cjson.encode_max_depth('x') end))
                see(5, try(function() local x = struct.pack('i') end))
                see(6, try(function() local x = cmsgpack.unpack('\\193') end))
                see(7, try(function() local x = cmsgpack.unpack('\\129\\192\\1') end))
                see(8, try(function() local x = bit.tobit({}) end))
                see(9, try(function() local x = bit:tobit() end))
                see(10, try(function() local t = {} t[1] = t local x = cjson.encode(t) end))
                local t = {} t.t = t
                see(11, #cmsgpack.pack(t))
                """, """
                local deep = {1, {2, {x = 'y'}}, "z"}
                for i = 1, 14 do deep = {deep} end
                see(1, cjson.encode(cmsgpack.unpack(cmsgpack.pack(deep))))
                see(2, cjson.encode({1, nil, 3}))
                see(3, cjson.encode({[1] = 1, [5] = 5, [10] = 10}))
                see(4, cjson.encode({[2 ^ 40] = 1, [1] = 1}))
                see(5, cjson.encode({[2 ^ 31] = 1}))
                see(6, tostring(cjson.decode('[null]')[1] == cjson.null))
                """})
    void shouldReturnSameResultsAsRedis(String script) {
        String source = PRELUDE + script + "return seen";
        String reply = client.call("EVAL", source, "0");
        assertThat(reply).startsWith("$");
        String expected = reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
        assertThat(runEmbedded(source)).isEqualTo(expected);
    }
}

package io.clusterjar.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.lua.library.RealLua;
import io.clusterjar.lua.value.Latin1;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Compares library calls in complete programs with the reference Lua, including names and positions in errors. */
class LibrariesInScriptsLikeLuaTest {
    private static void assertSameOutput(String program) {
        byte[] source = program.getBytes(StandardCharsets.UTF_8);
        String real = Latin1.text(RealLua.run(source, Latin1.EMPTY));
        assertEquals(real, Latin1.text(LuaProgram.run("program.lua", source)));
    }

    @Test
    void shouldReportPositionOfInvalidCalls() {
        assertSameOutput("""
                print(pcall(string.rep))
                print(pcall(function() return ('x'):rep({}) end))
                print(pcall(function() return string.rep('x') end))
                print(pcall(function() string.rep(nil, 1) end))
                print(pcall(function() local s = 'a' return s:find('%') end))
                print(pcall(function() return ('%d'):format('a') end))
                print(pcall(function() return string.format('%d %y', 1, 2) end))
                print(pcall(function() return ('x'):gsub('x', print, {}) end))
                print(pcall(function() return ('x'):gsub('x', function() return {} end) end))
                print(pcall(function() return ('abc'):gsub('%w', function(x) error('in ' .. x) end) end))
                print(pcall(function() return table.concat({1, {}, 3}) end))
                print(pcall(function() table.insert({}, 1, 2, 3) end))
                print(pcall(function() table.sort({1, 2, 'a'}) end))
                print(pcall(function() table.sort({3, 2, 5, 1, 4, 9}, function() return true end) end))
                print(pcall(function() table.sort({{}, {}}) end))
                print(pcall(function() return math.floor('a') end))
                print(pcall(function() for a in ('abc'):gmatch('%1') do end end))
                """);
    }

    @Test
    void shouldUseMetamethods() {
        assertSameOutput("""
                local names = setmetatable({}, {__index = function(t, k) return '<' .. k .. '>' end})
                print(('a b'):gsub('%w', names))
                print(('a b'):gsub('%w', setmetatable({}, {__index = setmetatable({a = 1}, {__index = names})})))
                local sized = {__lt = function(a, b) return a.size < b.size end}
                local t = {}
                for i = 1, 9 do t[i] = setmetatable({size = i * 7 % 10}, sized) end
                table.sort(t)
                for i = 1, 9 do io = i print(t[i].size) end
                t[3] = setmetatable({}, {__lt = function() return true end})
                print(pcall(table.sort, t))
                print(pcall(string.gsub, 'a', 'a', setmetatable({}, {__index = 5})))
                """);
    }

    @Test
    void shouldPreserveNonAsciiBytesInMessages() {
        assertSameOutput("""
                print(loadstring("return 1 'é'"))
                print(loadstring("x = é"))
                print(pcall(loadstring("error('ö')", "=é")))
                print(pcall(string.format, '%\\233', 1))
                print(('é'):byte(1, -1), ('é'):upper(), #'é')
                """);
    }

    /** The iteration index is cached in a register, which may still hold the value of an earlier variable. */
    @Test
    void shouldLookUpInitialKeyOfGenericFor() {
        assertSameOutput("""
                print(pcall(function() do local x = -5 end local t = {} for k, v in next, t, -4 do return v end end))
                print(pcall(function() do local x = -1 end local t = {7} for k, v in next, t, 0 do return v end end))
                print(pcall(function() do local x = 1e300 end local t = {7, 8} for k, v in next, t, 1 do return v end end))
                print(pcall(function() do local x = 0/0 end local t = {7, 8} for k, v in next, t, 1 do return v end end))
                print(pcall(function() do local x = 2 end local t = {7, a = 8} for k, v in next, t, 'a' do return v end end))
                """);
    }

    @Test
    void shouldConvertBetweenStringsAndNumbers() {
        assertSameOutput("""
                print('10' + 5, '0x10' * 2, ' 3 ' ^ 2, 10 .. '', -0.0, 2 ^ 53, 1e15, 123456789012345, 0.1 + 0.2)
                print(math.max(1, '3'), 7 % -3, -7 % 3, 5.5 % 2, 0/0, -(0/0), 1/0)
                for i = -20, 20 do print(10 ^ i, 3 * 10 ^ i, 10 ^ i / 3, 2 ^ (i * 9)) end
                for k, v in ('a=1, b=2'):gmatch('(%w+)=(%w+)') do print(k, v) end
                """);
    }
}

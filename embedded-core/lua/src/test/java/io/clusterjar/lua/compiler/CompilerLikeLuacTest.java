package io.clusterjar.lua.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.testing.OptionalProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares instructions, constants, line numbers, names and errors with those of {@code luac}. */
class CompilerLikeLuacTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "return",
                "return 1, 'two', nil, true, ...",
                "local a, b, c = 1 local d, e = f() local g, h, i = 1, f()",
                "local a <const> = 1",
                "x = 1 + 2 * 3 ^ 2 ^ 2 - -4 / 2 % 3 y = 1 / 0 z = 0 / 0 w = -x u = not nil v = - -1",
                "x = 0 y = -0 z = {-0, 0}",
                "x = a and b or c y = a or b and c z = not (a and b) w = a == 1 and b < 2 or c >= 3",
                "local a, b = x, y return a and b, a or b, not a, a < b, a ~= b, a > b and 1 or 2, (a or b) .. 'x'",
                "if a then b() elseif c < d then e() else f() end if not a then return end if a == b then end",
                "while a < 10 do a = a + 1 if b then break end end while true do end while false do end",
                "repeat local x = f() local function g() return x end until x and g() > 1",
                "repeat local x = f() until x",
                "for i = 1, 10 do print(i) end for i = a, b, -1 do local function f() return i end end",
                "for k in next, t do t[k] = nil end for k, v, w in pairs(t) do if v then break end end",
                "for i = 1, 2 do local x = 1 do local y = function() return x end break end end",
                "t = {} t.x = 1 t['y'] = 2 t[1] = 3 t[a] = t.b.c[d] t.a.b.c = t.x",
                "t = {1, 2, 3, x = 1, [2] = 3, ['y'] = a, f(), ...; g(),}",
                "t = {f()} t = {...} t = {f(), nil} t = {(f())} t = {(...)}",
                "local t = {} t.a, t.b, t[1] = 1, 2 t, t.a = t.a, t local i = 1 i, t[i] = i + 1, 20 a, b = b, a",
                "local a local b, c local d = nil local e = nil, nil do local f end",
                "f() f(1) f(1, 2, g()) f(...) f'x' f{1} f[[x]] a.b:c(1) a:b'x' (f or g)(1) f(g(h()))",
                "return f() ",
                "return (f())",
                "return f(), g()",
                "return a:b(...)",
                "local function f(a, b, ...) local c = arg return f(b, a, ...) end function g(...) return #arg end",
                "function a.b.c(x) return x end function a.b:c(x) return self, x end local f = function(...) end",
                "local a, b, c function f() a = b return function() c = a b = 1 end end",
                "local a = 1 local a = a + 1 do local a = a end local function a() return a end",
                "x = 'a' .. 'b' .. 1 .. c .. (d .. e) return a .. b .. c == d",
                "x = #t + #'abc' - #{1, 2}",
                "x = \"a\\n\\t\\\\\\065\\0b\\x\\\ny\" y = 'it\\'s' z = [==[\nlong ]] ]=] ]==] -- [[ comment\nw = 0x1F + 1e3 + .5"
                        + " + 3. --[==[ long\n\n ]] ]==] v = 1",
                "a.b = \n c \n ( d ) \n x = \n 1 + \n nil",
                "x = a.b.c < d.e and f(1)[2].g or {} ; ; ",
                "x = a.b.c < d.e and f(1)[2].g or {} ;",
                "return 1 < 2, 1 == 1, 'a' < 'b', nil == false, 2 > 1, 2 >= x, x <= 1",
                "if nil then a() end if false then b() end if 1 then c() end while 1 do d() end",
                "local x = a == b local y = not (a ~= b) local z = (a == b) == (c == d)",
                "x = (a and b) and (c or d) x = (a or b) and not c x = not not a",
                "local a = {f = function(x) return x end, [1] = {2, {3}}}",
                // syntax errors
                "x =",
                "x = = 1",
                "if a then",
                "for",
                "for i = 1 do end",
                "for 1 = 2",
                "f(",
                "f(1 2)",
                "(a)\n(b)",
                "a\n(b)",
                "x = 'abc",
                "x = 'abc\n'",
                "x = '\\300'",
                "x = [==[ abc",
                "--[[ abc",
                "x = [=x",
                "x = [[ a [[ b ]] ]]",
                "x = 1x",
                "x = 1..2",
                "x = 3e",
                "x = }",
                "x = @",
                "x = \u0001",
                "x.1 = 2",
                "a, b",
                "a, f() = 1",
                "f() = 1",
                "a.b:c = 1",
                "goto x",
                "break",
                "return 1 x = 2",
                "function f() return ... end",
                "function f(a, ..., b) end",
                "function f(1) end",
                "while a do\n\n x = 1",
                "repeat x = 1 end",
                "local function 1() end",
                "local x, = 1",
                "a = {1, 2",
                "a = {\n1, 2\n",
                "a = {[1] 2}",
                "and = 1",
                "x = function end",
                "local t = {} t:x",
            })
    void shouldCompileAsTheReferenceDoes(String source) throws IOException, InterruptedException {
        compare(source);
    }

    @ParameterizedTest
    @ValueSource(ints = {49, 50, 51, 199, 200, 201, 255, 256, 257, 300, 600, 26000})
    void shouldKeepToTheLimitsOfTheReference(int count) throws IOException, InterruptedException {
        compare("t = {" + "x, ".repeat(count) + "}");
        compare("t = {" + "x, ".repeat(count) + "f()}");
        StringBuilder constants = new StringBuilder();
        StringBuilder locals = new StringBuilder();
        StringBuilder upvalues = new StringBuilder("local a0");
        StringBuilder uses = new StringBuilder(" function f() x = a0");
        for (int i = 0; i < Math.min(count, 1000); i++) {
            constants.append("x = y + ").append(i).append(".5 t.k").append(i).append(" = nil ");
            locals.append("local a").append(i).append(" = ").append(i).append(' ');
            if (i > 0 && i < 150) {
                upvalues.append(", a").append(i);
                uses.append(" + a").append(i);
            }
        }
        compare(constants.toString());
        compare(locals.toString());
        compare(upvalues + uses.toString() + " end");
        if (count < 1000) {
            compare("return " + "(".repeat(count) + "x" + ")".repeat(count));
            compare("return " + "{".repeat(count) + "}".repeat(count));
            compare("return " + "not ".repeat(count) + "x");
            compare("x = " + "a .. ".repeat(count) + "b");
            compare("x = " + "a ^ ".repeat(count) + "b");
            compare("x = " + "a + ".repeat(count) + "b");
            compare("do ".repeat(count) + "end ".repeat(count));
            compare("a, ".repeat(count) + "b = c");
            compare("f(" + "x, ".repeat(count) + "y)");
            compare("local t = " + "function() return ".repeat(count) + "1" + " end".repeat(count));
        }
    }

    private void compare(String source) throws IOException, InterruptedException {
        Path luac = OptionalProgram.LUAC.require();
        byte[] bytes = source.getBytes(StandardCharsets.UTF_8);
        String expected = text(Luac.compile(luac, directory, bytes));
        assertThat(text(compileEmbedded(bytes)))
                .as(source.length() > 2000 ? source.substring(0, 2000) : source)
                .isEqualTo(expected);
    }

    private static Object compileEmbedded(byte[] source) {
        int callDepth = 1; // luac itself runs inside one C call
        try {
            return LuaParser.compile(LuaString.of("@user_script"), LuaString.of(source), callDepth);
        } catch (LuaError error) {
            return error.getMessage();
        }
    }

    private static String text(Object compiled) {
        if (!(compiled instanceof Prototype function)) {
            return compiled.toString();
        }
        StringBuilder text = new StringBuilder();
        text.append(function.chunk())
                .append(" lines ")
                .append(function.line())
                .append('-')
                .append(function.lastLine())
                .append(" parameters ")
                .append(function.parameters())
                .append(function.isVararg() ? " vararg" : "")
                .append(function.needsArg() ? " arg" : "")
                .append(" registers ")
                .append(function.registers())
                .append('\n');
        for (int i = 0; i < function.code().length; i++) {
            int instruction = function.code()[i];
            text.append(i + 1)
                    .append(" [")
                    .append(function.lines()[i])
                    .append("] op ")
                    .append(Opcode.of(instruction))
                    .append(" A ")
                    .append(Opcode.a(instruction))
                    .append(" B ")
                    .append(Opcode.b(instruction))
                    .append(" C ")
                    .append(Opcode.c(instruction))
                    .append('\n');
        }
        for (Object constant : function.constants()) {
            text.append("constant ").append(constant).append('\n');
        }
        text.append(function.locals()).append(function.upvalues()).append('\n');
        for (Prototype inner : function.functions()) {
            text.append(text(inner));
        }
        return text.toString();
    }
}

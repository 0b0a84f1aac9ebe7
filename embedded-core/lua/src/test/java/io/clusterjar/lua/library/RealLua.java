package io.clusterjar.lua.library;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.testing.OptionalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs {@code lua5.1} from the {@code PATH} as the reference. Skips the test if it is not installed. */
public final class RealLua {
    /** Runs each line of a file and prints its results or its error on one line. */
    private static final String PROGRAM = """
            local function show(v)
              if type(v) == 'number' then return string.format('%.17g', v) end
              if type(v) == 'table' then
                local r = {}
                for i = 1, #v do r[i] = show(v[i]) end
                return '{' .. table.concat(r, ' ') .. '}'
              end
              if type(v) ~= 'string' then return tostring(v) end
              return '"' .. v:gsub('[%c"\\\\\\127-\\255]', function(c) return ('\\\\%d;'):format(c:byte()) end) .. '"'
            end
            function r(f, ...)
              local v = {pcall(f, ...)}
              local n = select('#', unpack(v, 1, table.maxn(v)))
              for i = 1, n do v[i] = show(v[i]) end
              io.write(table.concat(v, ' '), '\\n')
            end
            function all(s, p)
              local found = {}
              local next = string.gmatch(s, p)
              while true do
                local right, a, b = pcall(next)
                if not right then error(a, 0) end
                if not a then return found end
                found[#found + 1] = a
                found[#found + 1] = b or '-'
              end
            end
            function slots(t, n)
              local r = {}
              for i = 0, n + 2 do r[i + 1] = t[i] == nil and 'nil' or t[i] end
              return r
            end
            function after(f, t, ...)
              local n = #t
              local v = {pcall(f, t, ...)}
              return v[1], v[2], slots(t, n)
            end
            local orders = {
              function(a, b) return a < b end,
              function(a, b) return a > b end,
              function(a, b) return a % 10 < b % 10 end,
              function(a, b) return a <= b end,
              function(a, b) return true end,
              function(a, b) return (a * 7 + b * 3) % 5 < 2 end
            }
            function sorted(t, order)
              local n, seen = #t, {}
              local _, message = pcall(table.sort, t, function(a, b)
                seen[#seen + 1] = a or 'nil'
                seen[#seen + 1] = b or 'nil'
                return orders[order](a or 3, b or 3)
              end)
              return message, slots(t, n), seen
            end
            for line in io.lines(arg[1]) do assert(loadstring(line))() end
            """;

    private static final int TIMEOUT_SECONDS = 20;
    /** Limits the memory and CPU time of runaway programs. No other program needs two CPU seconds. */
    private static final String ULIMIT_WRAPPER = "ulimit -v 2000000; ulimit -t 2; exec \"$@\"";

    private RealLua() {}

    /** Returns the output of each line. Each line calls {@code r} with a function and its arguments. */
    static List<String> answers(List<String> lines) {
        byte[] cases = Latin1.bytes(String.join("\n", lines));
        return Latin1.text(run(Latin1.bytes(PROGRAM), cases)).lines().toList();
    }

    /** Runs {@code program.lua} with a file as its argument and returns its output. Kills it on timeout. */
    public static byte[] run(byte[] source, byte[] argument) {
        String lua = OptionalProgram.LUA.require().toString();
        try {
            Path directory = Files.createTempDirectory("real-lua");
            Path program = Files.write(directory.resolve("program.lua"), source);
            Path cases = Files.write(directory.resolve("cases"), argument);
            Path output = directory.resolve("output");
            Process process = new ProcessBuilder("sh", "-c", ULIMIT_WRAPPER, "sh", lua, "program.lua", "cases")
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
            byte[] printed = Files.readAllBytes(output);
            for (Path file : List.of(program, cases, output, directory)) {
                Files.delete(file);
            }
            return printed;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}

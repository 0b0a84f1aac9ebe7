package io.clusterjar.lua;

import io.clusterjar.lua.library.RealLua;
import io.clusterjar.lua.value.Latin1;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** Runs batches of programs in one process of the reference Lua. */
final class ReferenceLua implements LuaRunner {
    /** Runs each program in its own environment. Programs and their outputs are length-prefixed. */
    private static final String DRIVER = """
            local file = assert(io.open(arg[1], 'rb'))
            local forbidden = {print = 1, dofile = 1, loadfile = 1, require = 1, module = 1, getfenv = 1, setfenv = 1}
            local libraries = {'string', 'table', 'math', 'coroutine'}
            local globals = {}
            for name, value in pairs(_G) do
              if type(value) == 'function' and not forbidden[name] then globals[name] = value end
            end
            for _, name in ipairs(libraries) do globals[name] = _G[name] end
            local late
            local function stop() late = true error('too long', 0) end
            while true do
              local length = file:read('*n')
              if not length then break end
              file:read(1)
              local source = file:read(length)
              local environment = {_VERSION = _VERSION}
              for name, value in pairs(globals) do environment[name] = value end
              environment._G = environment
              local printed, size = {}, 0
              local function out(text)
                size = size + #text
                if size > 100000 then stop() end
                printed[#printed + 1] = text
              end
              setfenv(0, environment)
              late = false
              local program, message = loadstring(source, '@user_script')
              local right = program
              if program then
                -- what a table has lost is forgotten when the collector comes by, and so is the order of what it has
                collectgarbage('stop')
                debug.sethook(stop, '', INSTRUCTIONS)
                right, message = pcall(program, out)
                debug.sethook()
                collectgarbage('restart')
              end
              if not right then
                message = type(message) == 'string' and message or '(error object is not a string)'
                printed[#printed + 1] = 'error: ' .. message .. '\\n'
              end
              local text = late and 'too long' or table.concat(printed)
              io.write(#text, '\\n', text)
              io.flush()
            end
            """;

    /** The number of C frames below a program. */
    static final int CALLERS = 3;

    private static final int INSTRUCTIONS = 100_000;

    private final String driver;

    ReferenceLua() {
        this(INSTRUCTIONS);
    }

    /** Limits each program to the given number of instructions. */
    ReferenceLua(int instructions) {
        driver = DRIVER.replace("INSTRUCTIONS", Integer.toString(instructions));
    }

    @Override
    public List<String> run(List<String> programs) {
        List<String> all = new ArrayList<>();
        while (all.size() < programs.size()) {
            all.addAll(tryToRun(programs.subList(all.size(), programs.size())));
            if (all.size() < programs.size()) {
                all.add(TOO_LONG); // the process was killed in this program; the rest run in a new one
            }
        }
        return all;
    }

    /** Returns the outputs. The list is shorter if a program did not terminate. */
    private List<String> tryToRun(List<String> programs) {
        ByteArrayOutputStream sources = new ByteArrayOutputStream();
        for (String program : programs) {
            sources.writeBytes(Latin1.bytes(program.length() + "\n" + program + "\n"));
        }
        return parseOutputs(Latin1.text(RealLua.run(Latin1.bytes(driver), sources.toByteArray())));
    }

    private static List<String> parseOutputs(String output) {
        List<String> texts = new ArrayList<>();
        int at = 0;
        while (at < output.length()) {
            int line = output.indexOf('\n', at);
            if (line < 0 || !Character.isDigit(output.charAt(at))) {
                break; // killed, or out of memory
            }
            int end = line + 1 + Integer.parseInt(output.substring(at, line));
            if (end > output.length()) {
                break;
            }
            texts.add(output.substring(line + 1, end));
            at = end;
        }
        return texts;
    }
}

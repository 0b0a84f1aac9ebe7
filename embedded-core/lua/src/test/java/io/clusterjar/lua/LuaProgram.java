package io.clusterjar.lua;

import io.clusterjar.lua.library.MathLibrary;
import io.clusterjar.lua.library.StringLibrary;
import io.clusterjar.lua.library.TableLibrary;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a program like the {@code lua} command and captures its output. Usage: {@code LuaProgram FILE}. */
public final class LuaProgram {
    private static final long MAX_STEPS = 50_000;
    private static final int MAX_PRINTED = 100_000;
    private static final int AS_LUA_COMMAND = 2;

    /** Returns a runner for the embedded VM that calls each program through {@code callers} native frames. */
    static LuaRunner runner(int callers) {
        return runner(callers, MAX_STEPS);
    }

    /** Returns a runner that limits each program to {@code maxSteps} backward jumps and calls. */
    static LuaRunner runner(int callers, long maxSteps) {
        return programs -> run(programs, callers, maxSteps, false);
    }

    /** Returns a runner that forbids creating globals and reading undefined ones, as Redis does. */
    static LuaRunner sandbox(int callers) {
        return programs -> run(programs, callers, MAX_STEPS, true);
    }

    private static List<String> run(List<String> programs, int callers, long maxSteps, boolean inSandbox) {
        List<String> printed = new ArrayList<>();
        for (String program : programs) {
            LuaProgram runner = new LuaProgram(maxSteps, MAX_PRINTED);
            runner.lua.globals().set("print", null);
            if (inSandbox) {
                runner.protectGlobals();
            }
            printed.add(runner.print("user_script", Latin1.bytes(program), callers));
        }
        return printed;
    }

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final LuaVm lua = new LuaVm();
    private final int maxPrinted;

    private LuaProgram(long maxSteps, int maxPrinted) {
        this.maxPrinted = maxPrinted;
        LuaTable globals = lua.globals();
        LuaTable base = lua.baseFunctions();
        for (Object name = base.next(null); name != null; name = base.next(name)) {
            globals.set(name, base.get(name));
        }
        globals.set("_G", globals);
        globals.set("_VERSION", LuaString.of("Lua 5.1"));
        globals.set("coroutine", lua.coroutineFunctions());
        LuaTable strings = StringLibrary.open();
        globals.set("string", strings);
        LuaTable metatable = new LuaTable();
        metatable.set("__index", strings);
        lua.stringMetatable(metatable);
        globals.set("table", TableLibrary.open());
        globals.set("math", new MathLibrary().open());
        globals.set("print", (JavaFunction) call -> {
            for (int i = 1; i <= call.count(); i++) {
                if (i > 1) {
                    printed.write('\t');
                }
                @Nullable Object[] text = call.invoke(globals.get("tostring"), call.get(i));
                printed.writeBytes(text[0] instanceof LuaString string ? string.bytes() : new byte[] {'?'});
            }
            printed.write('\n');
        });
        lua.setSupervisor(new ScriptSupervisor() {
            private long left = maxSteps;

            @Override
            public boolean shouldPause(boolean possible) {
                left -= 10_000;
                if (left < 0 || printed.size() > maxPrinted) {
                    throw new ScriptAbortedException(LuaRunner.TOO_LONG);
                }
                return false;
            }

            @Override
            public boolean canAllocate(long bytes) {
                return true;
            }
        });
    }

    private void protectGlobals() {
        LuaTable metatable = new LuaTable();
        metatable.set("__index", (JavaFunction) call -> {
            throw call.error("no global variable '" + call.string(2) + "'");
        });
        lua.globals().metatable(metatable);
        lua.globals().readOnly(true);
    }

    private String print(String name, byte[] source, int callers) {
        JavaFunction out = call -> {
            printed.writeBytes(call.string(1).bytes());
            if (printed.size() > maxPrinted) {
                throw new ScriptAbortedException(LuaRunner.TOO_LONG);
            }
        };
        try {
            LuaFunction program = lua.load(LuaString.of("@" + name), LuaString.of(source));
            LuaFunction called = program;
            for (int i = 1; i < callers; i++) {
                LuaFunction next = called;
                called = (JavaFunction) call -> call.invoke(next, out);
            }
            lua.call(called, out);
        } catch (LuaError error) {
            String text = error.value() instanceof LuaString message
                    ? Latin1.text(message.bytes())
                    : "(error object is not a string)";
            printed.writeBytes(Latin1.bytes("error: " + text + "\n"));
        } catch (ScriptAbortedException stopped) {
            return LuaRunner.TOO_LONG;
        }
        return Latin1.text(printed.toByteArray());
    }

    /** Returns the output of a program, followed by the error that ended it, if any. */
    public static byte[] run(String name, byte[] source) {
        return Latin1.bytes(new LuaProgram(Long.MAX_VALUE, Integer.MAX_VALUE).print(name, source, AS_LUA_COMMAND));
    }

    public static void main(String[] args) throws IOException {
        long start = System.nanoTime();
        System.out.write(run(args[0], Files.readAllBytes(Path.of(args[0]))));
        System.out.flush();
        System.err.println((System.nanoTime() - start) / 1_000_000 + " ms");
    }
}

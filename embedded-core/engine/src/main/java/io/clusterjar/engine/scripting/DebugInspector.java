package io.clusterjar.engine.scripting;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.lua.StackLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The debugger's inspection commands: {@code break}, {@code trace} and {@code print}. */
final class DebugInspector {
    private final LuaSandbox sandbox;
    private final DebugSource source;
    private final DebugLog log;

    DebugInspector(LuaSandbox sandbox, DebugSource source, DebugLog log) {
        this.sandbox = sandbox;
        this.source = source;
        this.log = log;
    }

    void breakpoints(Args args) {
        if (args.count() == 1) {
            if (source.breakpoints().isEmpty()) {
                log.add("No breakpoints set. Use 'b <line>' to add one.");
                return;
            }
            log.add(source.breakpoints().size() + " breakpoints set:");
            source.breakpoints().forEach(line -> source.printLine(line, log));
        }
        for (int i = 1; i < args.count(); i++) {
            if (!Numbers.isLong(args.buffer(), args.offset(i), args.length(i))) {
                log.add("Invalid argument:'" + args.text(i) + "'");
            } else {
                breakpoint(Numbers.parseLong(args.buffer(), args.offset(i), args.length(i)));
            }
        }
    }

    private void breakpoint(long line) {
        if (line == 0) {
            source.breakpoints().clear();
            log.add("All breakpoints removed.");
        } else if (line < 0) {
            log.add(source.removeBreakpoint(-line) ? "Breakpoint removed." : "No breakpoint in the specified line.");
        } else if (source.breakpoints().size() == DebugSource.MAX_BREAKPOINTS) {
            log.add("Too many breakpoints set.");
        } else if (source.addBreakpoint(line)) {
            source.list((int) line, 1, log);
        } else {
            log.add("Wrong line number.");
        }
    }

    void trace() {
        String where = "In ";
        for (StackLevel level : sandbox.lua.stack()) {
            log.add(where + (level.name() == null ? "top level" : level.name()) + ":");
            source.printLine(level.line(), log);
            where = "From ";
        }
    }

    void print(String name) {
        for (StackLevel level : sandbox.lua.stack()) {
            for (StackLevel.Variable variable : level.variables()) {
                if (variable.name().equals(name)) {
                    printValue("<value> ", variable.value());
                    return;
                }
            }
        }
        if (name.equals("ARGV") || name.equals("KEYS")) {
            printValue("<value> ", sandbox.lua.globals().get(name));
        } else {
            log.add("No such variable.");
        }
    }

    void printAll() {
        List<StackLevel.Variable> variables = sandbox.lua.stack().getFirst().variables();
        for (StackLevel.Variable variable : variables) {
            printValue("<value> " + variable.name() + " = ", variable.value());
        }
        if (variables.isEmpty()) {
            log.add("No local variables in the current context.");
        }
    }

    void printValue(String prefix, @Nullable Object value) {
        StringBuilder line = new StringBuilder(prefix);
        new DebugValueFormatter(line, sandbox::text).add(value);
        log.addValue(line);
    }
}

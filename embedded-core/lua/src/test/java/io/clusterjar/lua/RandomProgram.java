package io.clusterjar.lua;

import io.clusterjar.lua.ProgramGrammar.Alternative;
import io.clusterjar.lua.ProgramGrammar.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Lua program generated from a seed. The generator tracks the scope and kind of variables, so most statements are
 * valid; those that may fail run under {@code pcall}. Programs terminate, because loops are short and a function calls
 * only earlier ones.
 */
final class RandomProgram {
    /** Helper functions for programs. Output goes to {@code out}, the program's argument if it has one. */
    static final String PRELUDE = """
            local out = ... or io.write \
            local function print(...) local r = {} \
            for i = 1, select('#', ...) do r[i] = tostring((select(i, ...))) end \
            out(table.concat(r, '\\t') .. '\\n') end \
            local function exact(x) return ('%.17g'):format(x) end \
            local function cut(s) return s:sub(1, 60) end \
            local function sure(x) if x == x then return x end return 0/0 end \
            local function show(t) if type(t) ~= 'table' then return type(t) == 'string' and t or tostring(t) end \
            local r = {} for k, v in next, t do \
            r[#r + 1] = tostring(k) .. '=' .. (type(v) == 'table' and '{}' or tostring(v)) end \
            return #t .. '{' .. table.concat(r, ' ') .. '}' end \
            local E = function(a, b) print('E', show(a), show(b)) return true end
            """;

    /** Exposes the helper functions to chunks that are loaded from strings. */
    private static final String GLOBAL_PRELUDE =
            "_G.print, _G.show, _G.exact, _G.cut, _G.sure = print, show, exact, cut, sure\n";

    private static final Pattern TOKEN =
            Pattern.compile("[A-Za-z_]\\w*|\\d[\\w.]*|'(?:[^'\\\\]++|\\\\.)*+'|[=~<>]=|\\.{2,3}|\\s+|.");
    private static final String[] TOKENS = {
        "end",
        "do",
        "then",
        "function",
        "local",
        "if",
        "and",
        "not",
        "return",
        "break",
        "for",
        "in",
        "until",
        "nil",
        "=",
        "==",
        "(",
        ")",
        "{",
        "}",
        "[",
        "]",
        ",",
        ";",
        ":",
        ".",
        "..",
        "...",
        "+",
        "#",
        "~",
        "@",
        "1",
        "0x",
        "1..2",
        "3e",
        "'abc",
        "\"",
        "[[",
        "]]",
        "--[[",
        "[==[",
        "\\",
        "x",
        "$",
        "'\\300'",
        "--",
        "\n"
    };

    private static final int MAX_DEPTH = 6;
    private static final int MAX_LENGTH = 2_500;
    /** Allows three nested loops, or calls of the same cost. */
    private static final int MAX_COST = 9;

    private static final int COST_OF_LOOP = 3;

    private record Variable(String kind, String name, int cost) {}

    private final ProgramGrammar grammar;
    private final boolean sandboxed;
    private final SplittableRandom random;
    private final StringBuilder out = new StringBuilder(PRELUDE);
    private final List<Variable> scope = new ArrayList<>();
    /** Variables declared by the current statement. */
    private List<Variable> declared = new ArrayList<>();

    private int names;
    private int depth;
    private int indent;
    private boolean inPcall;
    private boolean inFunction;
    private boolean hasVarargs;
    private boolean inLoop;
    /** Cost from the start of the current function to this point. {@code maxCost} is its maximum in the function. */
    private int cost;

    private int maxCost;
    /** Cost of calling the most recently generated function. */
    private int costOfFunction;

    private RandomProgram(ProgramGrammar grammar, long seed, boolean sandboxed) {
        this.grammar = grammar;
        this.sandboxed = sandboxed;
        random = new SplittableRandom(seed);
    }

    /** Generates the program for a seed. A sandboxed program defines no globals, because Redis rejects them. */
    static String of(ProgramGrammar grammar, long seed, boolean sandboxed) {
        RandomProgram program = new RandomProgram(grammar, seed, sandboxed);
        program.write();
        return program.out.toString();
    }

    private void write() {
        if (!sandboxed) {
            out.append(GLOBAL_PRELUDE);
        }
        int statements = 4 + random.nextInt(24);
        for (int i = 0; i < statements && out.length() < MAX_LENGTH; i++) {
            statement();
            out.append('\n');
        }
        for (Variable variable : scope) {
            out.append(variable.kind.equals("number") ? "print(exact(" : "print(show(")
                    .append(variable.name)
                    .append("))\n");
        }
    }

    private void statement() {
        List<Variable> outer = declared;
        declared = new ArrayList<>();
        int outerDepth = depth;
        depth = 2 * indent;
        expand("statement");
        depth = outerDepth;
        for (Variable variable : declared) {
            boolean isFunction = variable.kind.equals("function");
            scope.add(isFunction ? new Variable(variable.kind, variable.name, 1 + costOfFunction) : variable);
        }
        declared = outer;
    }

    private void expand(String kind) {
        Alternative alternative = choose(grammar.alternatives(kind), kind.equals("statement") ? 3 : 0);
        int visible = scope.size();
        boolean varargs = hasVarargs;
        List<Variable> inner = new ArrayList<>();
        depth++;
        for (Part part : alternative.parts) {
            if (part.isText()) {
                out.append(part.text().replace("\\n", "\n" + " ".repeat(indent)));
                hasVarargs = hasVarargsAfter(part.text(), varargs);
                continue;
            }
            switch (part.mark()) {
                case "var" -> use(part.kind());
                case "local" -> {
                    declared.add(variable(part.kind()));
                    out.append(declared.get(declared.size() - 1).name);
                }
                case "inner" -> {
                    inner.add(variable(part.kind()));
                    out.append(inner.get(inner.size() - 1).name);
                }
                case "in" -> scope.addAll(inner);
                case "block", "loop", "risk", "body", "dotted" -> {
                    int before = scope.size();
                    scope.addAll(inner);
                    block(part.mark());
                    scope.subList(before, scope.size()).clear();
                }
                case "source" -> quote(mutate(detachedStatement()));
                case "program" -> quote(detachedStatement());
                default -> expand(part.mark());
            }
        }
        depth--;
        hasVarargs = varargs;
        scope.subList(visible, scope.size()).clear();
    }

    /** Returns true if {@code ...} is available after the text, which may open or close a function. */
    private boolean hasVarargsAfter(String text, boolean outside) {
        int function = text.lastIndexOf("function(");
        int end = text.lastIndexOf("end");
        if (function <= end) {
            return end >= 0 ? outside : hasVarargs;
        }
        return text.startsWith("...)", text.indexOf(')', function) - 3);
    }

    private Variable variable(String kind) {
        return new Variable(kind, kind.charAt(0) + Integer.toString(++names), 0);
    }

    private Alternative choose(List<Alternative> alternatives, int more) {
        int limit = Integer.MAX_VALUE;
        if (depth >= MAX_DEPTH || out.length() > 2 * MAX_LENGTH) {
            for (Alternative alternative : alternatives) {
                if (isApplicable(alternative)) {
                    limit = Math.min(limit, alternative.height + more);
                }
            }
        }
        int sum = 0;
        for (Alternative alternative : alternatives) {
            if (alternative.height <= limit && isApplicable(alternative)) {
                sum += alternative.weight;
            }
        }
        int left = random.nextInt(sum);
        for (Alternative alternative : alternatives) {
            if (alternative.height <= limit && isApplicable(alternative)) {
                left -= alternative.weight;
                if (left < 0) {
                    return alternative;
                }
            }
        }
        throw new AssertionError("nothing to choose");
    }

    private boolean isApplicable(Alternative alternative) {
        for (String context : alternative.contexts) {
            boolean satisfied = switch (context) {
                case "risk" -> inPcall;
                case "function" -> inFunction;
                case "dots" -> hasVarargs;
                case "loop" -> inLoop;
                case "globals" -> !sandboxed;
                default -> throw new IllegalStateException("place=" + context);
            };
            if (!satisfied) {
                return false;
            }
        }
        for (String kind : alternative.variables) {
            if (count(kind) == 0) {
                return false;
            }
        }
        return true;
    }

    private int count(String kind) {
        int count = 0;
        for (Variable variable : scope) {
            if (variable.kind.equals(kind) && cost + variable.cost <= MAX_COST) {
                count++;
            }
        }
        return count;
    }

    private void use(String kind) {
        int left = random.nextInt(count(kind));
        for (Variable variable : scope) {
            if (variable.kind.equals(kind) && cost + variable.cost <= MAX_COST && left-- == 0) {
                out.append(variable.name);
                maxCost = Math.max(maxCost, cost + variable.cost);
                return;
            }
        }
    }

    private void block(String mark) {
        boolean isFunction = mark.equals("body") || mark.equals("dotted") || mark.equals("risk");
        boolean[] contexts = {inPcall, inFunction, hasVarargs, inLoop};
        int outerCost = cost;
        int outerMaxCost = maxCost;
        inPcall |= mark.equals("risk");
        if (isFunction) {
            inFunction = true;
            hasVarargs = mark.equals("dotted");
            inLoop = false;
            if (!mark.equals("risk")) { // a protected block is called immediately
                cost = 0;
                maxCost = 0;
            }
        } else if (mark.equals("loop")) {
            inLoop = true;
            cost += COST_OF_LOOP;
            maxCost = Math.max(maxCost, cost);
        }
        indent++;
        int statements = 1 + random.nextInt(out.length() > MAX_LENGTH || depth > MAX_DEPTH ? 1 : 4);
        for (int i = 0; i < statements; i++) {
            out.append('\n').append(" ".repeat(indent));
            statement();
        }
        if (isFunction && random.nextInt(4) > 0) {
            out.append('\n').append(" ".repeat(indent)).append("return ");
            expand("values");
        }
        indent--;
        out.append('\n').append(" ".repeat(indent));
        cost = outerCost;
        if (mark.equals("body") || mark.equals("dotted")) {
            costOfFunction = maxCost;
            maxCost = outerMaxCost;
        }
        inPcall = contexts[0];
        inFunction = contexts[1];
        hasVarargs = contexts[2];
        inLoop = contexts[3];
    }

    /** Generates a statement without adding it to this program. */
    private String detachedStatement() {
        int start = out.length();
        boolean[] contexts = {inFunction, hasVarargs, inLoop};
        inFunction = true;
        hasVarargs = true;
        inLoop = false;
        int visible = scope.size();
        statement();
        scope.subList(visible, scope.size()).clear();
        inFunction = contexts[0];
        hasVarargs = contexts[1];
        inLoop = contexts[2];
        String text = out.substring(start);
        out.setLength(start);
        return text;
    }

    /** Splits source text into tokens, including white space. */
    static List<String> tokens(String text) {
        List<String> tokens = new ArrayList<>();
        Matcher matcher = TOKEN.matcher(text);
        while (matcher.find()) {
            tokens.add(matcher.group());
        }
        return tokens;
    }

    private String mutate(String text) {
        List<String> tokens = tokens(text);
        for (int i = random.nextInt(3); i >= 0; i--) {
            int at = random.nextInt(tokens.size());
            switch (random.nextInt(4)) {
                case 0 -> tokens.set(at, "");
                case 1 -> tokens.add(at, tokens.get(random.nextInt(tokens.size())));
                case 2 -> tokens.set(at, TOKENS[random.nextInt(TOKENS.length)]);
                default -> tokens.add(at, " " + TOKENS[random.nextInt(TOKENS.length)] + " ");
            }
        }
        return String.join("", tokens);
    }

    private void quote(String text) {
        out.append('\'')
                .append(text.replace("\\", "\\\\").replace("'", "\\'").replace("\n", "\\n"))
                .append('\'');
    }
}

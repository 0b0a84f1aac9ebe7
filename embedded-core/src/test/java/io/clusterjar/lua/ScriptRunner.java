package io.clusterjar.lua;

import io.clusterjar.testing.RespClient;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs a batch of programs on a server in one {@code EVAL}. The programs must first pass through {@link #end}. */
final class ScriptRunner implements LuaRunner {
    private static final String DRIVER = """
            local results = {}
            for i, source in ipairs(ARGV) do
              local printed = {}
              local function out(text) printed[#printed + 1] = text end
              local program, message = loadstring(source, '@user_script')
              local right = program
              if program then right, message = pcall(program, out) end
              if not right then
                message = type(message) == 'string' and message or '(error object is not a string)'
                printed[#printed + 1] = 'error: ' .. message .. '\\n'
              end
              results[i] = table.concat(printed)
            end
            return results
            """;

    /** The error of {@code unpack(t, 2^31, 1)}. Redis 7.2 crashes if its compiler optimised the overflow check away. */
    private static final String DEADLY = "too many results to unpack";

    private static final int CALLERS = 2;
    private static final String ENDLESS = "(...)('" + TOO_LONG + "')";

    private final RespClient client;

    ScriptRunner(RespClient client) {
        this.client = client;
    }

    /** Replaces programs that do not terminate, crash a server or exhaust its memory with a stub that reports this. */
    static List<String> end(List<String> programs) {
        List<String> tried = LuaProgram.sandbox(CALLERS).run(programs);
        return IntStream.range(0, programs.size())
                .mapToObj(i -> isFitting(tried.get(i)) ? programs.get(i) : ENDLESS)
                .toList();
    }

    private static boolean isFitting(String printed) {
        return !printed.equals(TOO_LONG) && !printed.contains(DEADLY) && !printed.contains("not enough memory");
    }

    @Override
    public List<String> run(List<String> programs) {
        List<String> words = new ArrayList<>(List.of("EVAL", DRIVER, "0"));
        words.addAll(programs);
        String reply = client.call(words.toArray(String[]::new));
        if (!reply.startsWith("*" + programs.size() + "\r\n")) {
            // A program that changes shared state aborts the whole script.
            return programs.size() == 1 ? List.of(reply) : alone(programs);
        }
        List<String> printed = new ArrayList<>();
        int at = reply.indexOf('\n') + 1;
        while (at < reply.length()) {
            int from = reply.indexOf('\n', at) + 1;
            int length = Integer.parseInt(reply.substring(at + 1, from - 2));
            printed.add(reply.substring(from, from + length));
            at = from + length + 2;
        }
        return printed;
    }

    private List<String> alone(List<String> programs) {
        return programs.stream().map(program -> run(List.of(program)).get(0)).toList();
    }
}

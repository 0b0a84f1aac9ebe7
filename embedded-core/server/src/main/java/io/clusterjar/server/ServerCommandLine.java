package io.clusterjar.server;

import java.util.ArrayList;
import java.util.List;

/**
 * The parsed command line: configuration files, followed by options with their values.
 *
 * @param files one per node; if empty, a single node is configured by the options alone
 * @param options the options as configuration lines
 * @param readsStdin true if further configuration is read from standard input
 */
record ServerCommandLine(List<String> files, String options, boolean readsStdin) {
    static final String SENTINEL = "--sentinel";

    ServerCommandLine {
        files = List.copyOf(files);
    }

    static ServerCommandLine parse(List<String> args) {
        List<String> files = new ArrayList<>();
        boolean readsStdin = false;
        int at = 0;
        while (at < args.size() && !args.get(at).startsWith("--")) {
            if (args.get(at).equals("-")) {
                readsStdin = true;
            } else {
                files.add(args.get(at));
            }
            at++;
        }
        StringBuilder options = new StringBuilder();
        while (at < args.size()) {
            String option = args.get(at++);
            int equals = option.split(" ", 2)[0].indexOf('='); // after a space, '=' is part of the value
            options.append(
                    equals < 0
                            ? option.substring(2)
                            : option.substring(2, equals) + " " + quote(option.substring(equals + 1)));
            int values = equals < 0 ? 0 : 1;
            while (at < args.size() && (!args.get(at).startsWith("--") || values == 0 && requiresValue(option))) {
                if (args.get(at).equals("-") && at == args.size() - 1) {
                    readsStdin = true;
                } else {
                    options.append(' ').append(quote(args.get(at)));
                    values++;
                }
                at++;
            }
            if (values == 0 && option.equals("--save")) {
                options.append(" \"\"");
            }
            if (values == 0 && option.equals(SENTINEL)) {
                options.setLength(options.length() - SENTINEL.length() + 2); // selects the mode; not a directive
            }
            options.append('\n');
        }
        return new ServerCommandLine(files, options.toString(), readsStdin);
    }

    /** Returns true if the next argument is the option's value even if it starts with {@code --}. */
    private static boolean requiresValue(String option) {
        return !option.equalsIgnoreCase("--save") && !option.equals(SENTINEL) && option.indexOf(' ') < 0;
    }

    private static String quote(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}

package io.clusterjar.server;

import java.util.ArrayList;
import java.util.List;

/**
 * The parsed command line: configuration files, followed by options with their values.
 *
 * @param files one per node; if empty, a single node is configured by the options alone
 * @param options the options as configuration lines
 * @param reads true if further configuration is read from standard input
 */
record Arguments(List<String> files, String options, boolean reads) {
    static final String SENTINEL = "--sentinel";

    Arguments {
        files = List.copyOf(files);
    }

    static Arguments parse(List<String> words) {
        List<String> files = new ArrayList<>();
        boolean reads = false;
        int at = 0;
        while (at < words.size() && !words.get(at).startsWith("--")) {
            if (words.get(at).equals("-")) {
                reads = true;
            } else {
                files.add(words.get(at));
            }
            at++;
        }
        StringBuilder options = new StringBuilder();
        while (at < words.size()) {
            String option = words.get(at++);
            int equals = option.split(" ", 2)[0].indexOf('='); // after a space, '=' is part of the value
            options.append(
                    equals < 0
                            ? option.substring(2)
                            : option.substring(2, equals) + " " + quote(option.substring(equals + 1)));
            int values = equals < 0 ? 0 : 1;
            while (at < words.size() && (!words.get(at).startsWith("--") || values == 0 && wantsValue(option))) {
                if (words.get(at).equals("-") && at == words.size() - 1) {
                    reads = true;
                } else {
                    options.append(' ').append(quote(words.get(at)));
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
        return new Arguments(files, options.toString(), reads);
    }

    /** Returns true if the next argument is the option's value even if it starts with {@code --}. */
    private static boolean wantsValue(String option) {
        return !option.equalsIgnoreCase("--save") && !option.equals(SENTINEL) && option.indexOf(' ') < 0;
    }

    private static String quote(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}

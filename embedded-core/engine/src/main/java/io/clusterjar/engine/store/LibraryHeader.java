package io.clusterjar.engine.store;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.InlineArgs;
import io.clusterjar.engine.protocol.RespProtocolException;

/**
 * The first line of a function library, such as {@code #!lua name=mylib}.
 *
 * @param lengthBytes the length without the line break, so that stripping the header preserves line numbers
 */
public record LibraryHeader(String name, int lengthBytes) {
    private static final String NAME = "name=";

    /**
     * Parses the header of a library source.
     *
     * @throws IllegalArgumentException with Redis' error message if the header is missing or invalid
     */
    public static LibraryHeader of(byte[] source) {
        if (source.length < 2 || source[0] != '#' || source[1] != '!') {
            throw new IllegalArgumentException("Missing library metadata");
        }
        int end = 0;
        while (end < source.length && source[end] != '\n' && source[end] != 0) {
            end++;
        }
        if (end == source.length || source[end] == 0) {
            throw new IllegalArgumentException("Invalid library metadata");
        }
        Args args = new Args();
        try {
            InlineArgs.split(source, 0, end, args);
        } catch (RespProtocolException e) {
            throw new IllegalArgumentException("Invalid library metadata", e);
        }
        String name = name(args);
        if (!isValidName(name)) {
            throw new IllegalArgumentException("Library names can only contain letters, numbers, or underscores(_) and "
                    + "must be at least one character long");
        }
        String engine = args.text(0).substring(2);
        if (!engine.equalsIgnoreCase("lua")) {
            throw new IllegalArgumentException("Engine '" + engine + "' not found");
        }
        return new LibraryHeader(name, end);
    }

    private static String name(Args args) {
        String name = null;
        for (int i = 1; i < args.count(); i++) {
            String arg = args.text(i);
            if (!arg.regionMatches(true, 0, NAME, 0, NAME.length())) {
                throw new IllegalArgumentException("Invalid metadata value given: " + arg);
            } else if (name != null) {
                throw new IllegalArgumentException("Invalid metadata value, name argument was given multiple times");
            }
            name = arg.substring(NAME.length());
        }
        if (name == null) {
            throw new IllegalArgumentException("Library name was not given");
        }
        return name;
    }

    /** Returns true for a valid library or function name: letters, digits and underscores. */
    public static boolean isValidName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!(c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '_')) {
                return false;
            }
        }
        return !name.isEmpty();
    }
}

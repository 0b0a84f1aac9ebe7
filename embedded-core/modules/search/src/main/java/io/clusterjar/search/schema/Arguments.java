package io.clusterjar.search.schema;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import java.util.List;

/**
 * A cursor over the arguments of a command. Each method that reads a value takes the name of the option for its error,
 * as in {@code Bad arguments for PREFIX: Value is outside acceptable bounds}.
 */
public final class Arguments {
    public static final String MISSING = "Expected an argument, but none provided";
    public static final String NOT_CONVERTIBLE = "Could not convert argument to expected type";
    public static final String OUT_OF_BOUNDS = "Value is outside acceptable bounds";

    private final List<String> values;
    private int position;

    public Arguments(List<String> values) {
        this.values = values;
    }

    public boolean hasNext() {
        return position < values.size();
    }

    /** Returns the arguments that have not been read. */
    public List<String> rest() {
        return values.subList(position, values.size());
    }

    public void skip(int count) {
        position += count;
    }

    /** Consumes the next argument if it is the keyword, in any case. */
    public boolean accept(String keyword) {
        boolean matches = hasNext() && values.get(position).equalsIgnoreCase(keyword);
        if (matches) {
            position++;
        }
        return matches;
    }

    /** Returns the next argument, or throws a {@link ErrorCode#PARSE_ARGS} error with the given text. */
    public String nextOr(String error) {
        if (!hasNext()) {
            throw new SearchError(ErrorCode.PARSE_ARGS, error);
        }
        return values.get(position++);
    }

    public String next(String option) {
        if (!hasNext()) {
            throw bad(option, MISSING);
        }
        return values.get(position++);
    }

    public long nextLong(String option, long min, long max) {
        byte[] text = Bytes.latin1(next(option));
        if (!Numbers.isLong(text, 0, text.length)) {
            throw bad(option, NOT_CONVERTIBLE);
        }
        long value = Numbers.parseLong(text, 0, text.length);
        if (value < min || value > max) {
            throw bad(option, OUT_OF_BOUNDS);
        }
        return value;
    }

    public double nextDouble(String option) {
        double value = toDouble(next(option));
        if (Double.isNaN(value)) {
            throw bad(option, NOT_CONVERTIBLE);
        }
        return value;
    }

    /** Reads a count, and that many arguments. */
    public List<String> nextList(String option) {
        long count = nextLong(option, 0, Long.MAX_VALUE);
        if (count > values.size() - position) {
            throw bad(option, MISSING);
        }
        position += (int) count;
        return List.copyOf(values.subList(position - (int) count, position));
    }

    /** Parses a number as Redis does, and returns NaN for anything else. */
    public static double toDouble(String text) {
        byte[] bytes = Bytes.latin1(text);
        try {
            return Numbers.parseDouble(bytes, 0, bytes.length);
        } catch (InvalidNumberException _) {
            return Double.NaN;
        }
    }

    public static CommandError bad(String option, String reason) {
        return new SearchError(ErrorCode.PARSE_ARGS, "Bad arguments for " + option + ": " + reason);
    }
}

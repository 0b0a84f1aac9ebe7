package io.clusterjar.search.vector;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.List;
import java.util.Locale;

/**
 * The options of a vector field. Search is always exact, so the options that tune an HNSW graph or an allocator are
 * validated, but cannot change a result.
 *
 * @param argumentCount the number of arguments that were parsed, from the algorithm on
 */
public record VectorOptions(
        Algorithm algorithm,
        ElementType type,
        int dimension,
        Metric metric,
        long m,
        long efConstruction,
        int argumentCount) {

    /** The largest {@code DIM}. */
    public static final int MAX_DIMENSION = 32_768;

    private static final long DEFAULT_M = 16;
    private static final long DEFAULT_EF_CONSTRUCTION = 200;
    private static final String MISSING = "Expected an argument, but none provided";
    private static final String NOT_A_NUMBER = "Could not convert argument to expected type";
    private static final String OUT_OF_BOUNDS = "Value is outside acceptable bounds";

    /** The declared kind of index. */
    public enum Algorithm {
        FLAT,
        HNSW
    }

    public boolean isHnsw() {
        return algorithm == Algorithm.HNSW;
    }

    /** Returns the length of one encoded vector. */
    public int blobBytes() {
        return dimension * type.sizeBytes();
    }

    /** Parses {@code algorithm count name value ...}, where {@code from} is the position of the algorithm. */
    public static VectorOptions parse(List<String> args, int from) {
        if (from >= args.size()) {
            throw bad("algorithm", MISSING);
        }
        if (args.get(from).equalsIgnoreCase("SVS-VAMANA")) {
            throw bad("algorithm", "SVS-VAMANA is not supported, use FLAT or HNSW");
        }
        Algorithm algorithm = choose(Algorithm.values(), args.get(from), "algorithm");
        if (from + 1 >= args.size()) {
            throw bad("number of parameters", MISSING);
        }
        long count = integer(args.get(from + 1), 0, Long.MAX_VALUE, "number of parameters");
        if (count % 2 != 0) {
            throw new CommandError("Bad number of arguments for vector similarity index: got " + count
                    + " but expected even number as algorithm parameters (should be submitted as named arguments)");
        }
        int available = args.size() - from - 2;
        return parsePairs(algorithm, args.subList(from + 2, from + 2 + (int) Math.min(count, available)), count);
    }

    private static VectorOptions parsePairs(Algorithm algorithm, List<String> pairs, long expected) {
        ElementType type = null;
        Metric metric = null;
        int dimension = 0;
        long m = DEFAULT_M;
        long efConstruction = DEFAULT_EF_CONSTRUCTION;
        for (int i = 0; i < pairs.size(); i += 2) {
            String name = pairs.get(i).toUpperCase(Locale.ROOT);
            if (!accepts(algorithm, name)) {
                throw new CommandError("Bad arguments for algorithm " + algorithm + ": " + pairs.get(i));
            }
            String subject = algorithm + " index `" + name + "`";
            if (i + 1 == pairs.size()) {
                throw bad(subject, MISSING);
            }
            String value = pairs.get(i + 1);
            switch (name) {
                case "TYPE" -> type = choose(ElementType.values(), value, subject);
                case "DISTANCE_METRIC" -> metric = choose(Metric.values(), value, subject);
                case "DIM" -> dimension = (int) integer(value, 1, MAX_DIMENSION, subject);
                case "M" -> m = integer(value, 1, Long.MAX_VALUE, subject);
                case "EF_CONSTRUCTION" -> efConstruction = integer(value, 1, Long.MAX_VALUE, subject);
                case "EPSILON" -> checkEpsilon(value, subject);
                case "INITIAL_CAP" -> integer(value, 0, Long.MAX_VALUE, subject);
                default -> integer(value, 1, Long.MAX_VALUE, subject);
            }
        }
        if (pairs.size() < expected) {
            throw new CommandError("Expected " + expected + " parameters but got " + pairs.size());
        }
        if (type == null) {
            throw mandatory(algorithm, "TYPE");
        }
        if (dimension == 0) {
            throw mandatory(algorithm, "DIM");
        }
        if (metric == null) {
            throw mandatory(algorithm, "DISTANCE_METRIC");
        }
        return new VectorOptions(algorithm, type, dimension, metric, m, efConstruction, pairs.size() + 2);
    }

    private static boolean accepts(Algorithm algorithm, String name) {
        return switch (name) {
            case "TYPE", "DIM", "DISTANCE_METRIC", "INITIAL_CAP" -> true;
            case "BLOCK_SIZE" -> algorithm == Algorithm.FLAT;
            case "M", "EF_CONSTRUCTION", "EF_RUNTIME", "EPSILON" -> algorithm == Algorithm.HNSW;
            default -> false;
        };
    }

    private static <E extends Enum<E>> E choose(E[] choices, String text, String subject) {
        for (E choice : choices) {
            if (choice.name().equalsIgnoreCase(text)) {
                return choice;
            }
        }
        throw bad(subject, "Unknown argument");
    }

    private static long integer(String text, long min, long max, String subject) {
        byte[] bytes = Bytes.latin1(text);
        if (!Numbers.isLong(bytes, 0, bytes.length)) {
            throw bad(subject, NOT_A_NUMBER);
        }
        long value = Numbers.parseLong(bytes, 0, bytes.length);
        if (value < min || value > max) {
            throw bad(subject, OUT_OF_BOUNDS);
        }
        return value;
    }

    private static void checkEpsilon(String text, String subject) {
        try {
            if (Numbers.parseDouble(Bytes.latin1(text), 0, text.length()) < 0) {
                throw bad(subject, OUT_OF_BOUNDS);
            }
        } catch (InvalidNumberException e) {
            throw bad(subject, NOT_A_NUMBER);
        }
    }

    private static CommandError bad(String subject, String reason) {
        return new CommandError("Bad arguments for vector similarity " + subject + ": " + reason);
    }

    private static CommandError mandatory(Algorithm algorithm, String name) {
        return new CommandError("Missing mandatory parameter: cannot create " + algorithm + " index without specifying "
                + name + " argument");
    }
}

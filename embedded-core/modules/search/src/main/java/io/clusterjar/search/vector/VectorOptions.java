package io.clusterjar.search.vector;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The options of a vector field. Search is always exact, so the options that tune a graph, a compression or an
 * allocator are validated, but cannot change a result.
 *
 * @param m {@code M}, or the {@code GRAPH_MAX_DEGREE} of SVS-VAMANA
 * @param efConstruction {@code EF_CONSTRUCTION}, or the {@code CONSTRUCTION_WINDOW_SIZE} of SVS-VAMANA
 * @param trainingThreshold the {@code TRAINING_THRESHOLD} of SVS-VAMANA
 * @param conflict the error for an option that the compression does not use, or empty
 * @param argumentCount the number of arguments that were parsed, from the algorithm on
 */
public record VectorOptions(
        Algorithm algorithm,
        ElementType type,
        int dimension,
        Metric metric,
        long m,
        long efConstruction,
        String compression,
        long trainingThreshold,
        String conflict,
        int argumentCount) {

    /** The largest {@code DIM}. */
    public static final int MAX_DIMENSION = 32_768;

    private static final long DEFAULT_M = 16;
    private static final long DEFAULT_GRAPH_MAX_DEGREE = 32;
    private static final long DEFAULT_EF_CONSTRUCTION = 200;
    private static final long DEFAULT_TRAINING_THRESHOLD = 10_240;
    private static final String MISSING = "Expected an argument, but none provided";
    private static final String NOT_A_NUMBER = "Could not convert argument to expected type";
    private static final String OUT_OF_BOUNDS = "Value is outside acceptable bounds";

    private static final List<String> COMPRESSIONS =
            List.of("NO_COMPRESSION", "LVQ8", "LVQ4", "LVQ4x4", "LVQ4x8", "LeanVec4x8", "LeanVec8x8");

    /** The declared kind of index. */
    public enum Algorithm {
        FLAT,
        HNSW,
        SVS_VAMANA;

        /** Returns the name that commands use. */
        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    public boolean isHnsw() {
        return algorithm == Algorithm.HNSW;
    }

    public boolean isVamana() {
        return algorithm == Algorithm.SVS_VAMANA;
    }

    public boolean isCompressed() {
        return !compression.equals(COMPRESSIONS.getFirst());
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
        Algorithm algorithm = choose(List.of(Algorithm.values()), args.get(from), "algorithm");
        if (from + 1 >= args.size()) {
            throw bad("number of parameters", MISSING);
        }
        long count = integer(args.get(from + 1), 0, Long.MAX_VALUE, "number of parameters");
        if (count % 2 != 0) {
            throw new SearchError(
                    ErrorCode.PARSE_ARGS,
                    "Bad number of arguments for vector similarity index: got " + count
                            + " but expected even number as algorithm parameters"
                            + " (should be submitted as named arguments)");
        }
        int available = args.size() - from - 2;
        return parsePairs(algorithm, args.subList(from + 2, from + 2 + (int) Math.min(count, available)), count);
    }

    private static VectorOptions parsePairs(Algorithm algorithm, List<String> pairs, long expected) {
        ElementType type = null;
        Metric metric = null;
        int dimension = 0;
        long m = algorithm == Algorithm.SVS_VAMANA ? DEFAULT_GRAPH_MAX_DEGREE : DEFAULT_M;
        String compression = COMPRESSIONS.getFirst();
        long trainingThreshold = DEFAULT_TRAINING_THRESHOLD;
        long efConstruction = DEFAULT_EF_CONSTRUCTION;
        Set<String> names = new HashSet<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            String name = pairs.get(i).toUpperCase(Locale.ROOT);
            names.add(name);
            if (!accepts(algorithm, name)) {
                throw new SearchError(
                        ErrorCode.PARSE_ARGS, "Bad arguments for algorithm " + algorithm + ": " + pairs.get(i));
            }
            String subject = algorithm + " index `" + name + "`";
            if (i + 1 == pairs.size()) {
                throw bad(subject, MISSING);
            }
            String value = pairs.get(i + 1);
            switch (name) {
                case "TYPE" -> type = choose(List.of(ElementType.values()), value, subject);
                case "DISTANCE_METRIC" -> metric = choose(List.of(Metric.values()), value, subject);
                case "DIM" -> dimension = (int) integer(value, 1, MAX_DIMENSION, subject);
                case "COMPRESSION" -> compression = choose(COMPRESSIONS, value, subject);
                case "M", "GRAPH_MAX_DEGREE" -> m = integer(value, 1, Long.MAX_VALUE, subject);
                case "EF_CONSTRUCTION", "CONSTRUCTION_WINDOW_SIZE" ->
                    efConstruction = integer(value, 1, Long.MAX_VALUE, subject);
                case "TRAINING_THRESHOLD" -> trainingThreshold = integer(value, 1, Long.MAX_VALUE, subject);
                case "EPSILON" -> checkEpsilon(value, subject);
                case "INITIAL_CAP" -> integer(value, 0, Long.MAX_VALUE, subject);
                default -> integer(value, 1, Long.MAX_VALUE, subject);
            }
        }
        if (pairs.size() < expected) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Expected " + expected + " parameters but got " + pairs.size());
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
        if (algorithm == Algorithm.SVS_VAMANA && type != ElementType.FLOAT32 && type != ElementType.FLOAT16) {
            throw bad(algorithm + " index `TYPE`", "Expected FLOAT16 or FLOAT32");
        }
        return new VectorOptions(
                algorithm,
                type,
                dimension,
                metric,
                m,
                efConstruction,
                compression,
                trainingThreshold,
                conflict(names, compression),
                pairs.size() + 2);
    }

    private static String conflict(Set<String> names, String compression) {
        if (names.contains("TRAINING_THRESHOLD") && compression.equals(COMPRESSIONS.getFirst())) {
            return "TRAINING_THRESHOLD is irrelevant when compression was not requested";
        }
        return names.contains("REDUCE") && !compression.startsWith("LeanVec")
                ? "REDUCE is irrelevant when compression is not of type LeanVec"
                : "";
    }

    private static boolean accepts(Algorithm algorithm, String name) {
        return switch (name) {
            case "TYPE", "DIM", "DISTANCE_METRIC", "INITIAL_CAP" -> true;
            case "BLOCK_SIZE" -> algorithm == Algorithm.FLAT;
            case "M", "EF_CONSTRUCTION", "EF_RUNTIME" -> algorithm == Algorithm.HNSW;
            case "EPSILON" -> algorithm != Algorithm.FLAT;
            case "COMPRESSION",
                    "GRAPH_MAX_DEGREE",
                    "CONSTRUCTION_WINDOW_SIZE",
                    "SEARCH_WINDOW_SIZE",
                    "TRAINING_THRESHOLD",
                    "REDUCE",
                    "LEANVEC_DIM" -> algorithm == Algorithm.SVS_VAMANA;
            default -> false;
        };
    }

    private static <E> E choose(List<E> choices, String text, String subject) {
        for (E choice : choices) {
            if (choice.toString().equalsIgnoreCase(text)) {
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
        } catch (InvalidNumberException _) {
            throw bad(subject, NOT_A_NUMBER);
        }
    }

    private static CommandError bad(String subject, String reason) {
        return new SearchError(ErrorCode.PARSE_ARGS, "Bad arguments for vector similarity " + subject + ": " + reason);
    }

    private static CommandError mandatory(Algorithm algorithm, String name) {
        return new SearchError(
                ErrorCode.PARSE_ARGS,
                "Missing mandatory parameter: cannot create " + algorithm + " index without specifying " + name
                        + " argument");
    }
}

package io.clusterjar.bloom.filter;

import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.ModuleParameter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.List;

/** The {@code bf-*} and {@code cf-*} parameters, and the ranges that they share with the options of commands. */
public final class FilterParameters {
    static final Range CAPACITIES = new Range(1, 1 << 30);
    static final Range EXPANSIONS = new Range(0, 32_768);
    static final Range BUCKET_SIZES = new Range(1, 255);
    static final Range ITERATIONS = new Range(1, 65_535);
    static final Range SUB_FILTERS = new Range(1, 65_536);
    static final String ERROR_RATES = "(0.000000, 1.000000)";

    /** A higher error rate is accepted and reduced to this one. */
    static final double MAX_ERROR_RATE = 0.25;

    static final ModuleParameter BF_ERROR_RATE = ModuleParameter.text(
                    "bf-error-rate", "0.01", FilterParameters::normalizeErrorRate)
            .argument("ERROR_RATE");
    static final ModuleParameter BF_INITIAL_SIZE =
            integer("bf-initial-size", 100, CAPACITIES).argument("INITIAL_SIZE");
    static final ModuleParameter BF_EXPANSION = integer("bf-expansion-factor", 2, EXPANSIONS);
    static final ModuleParameter CF_INITIAL_SIZE = integer("cf-initial-size", 1024, new Range(4, CAPACITIES.max()));
    static final ModuleParameter CF_BUCKET_SIZE = integer("cf-bucket-size", 2, BUCKET_SIZES);
    static final ModuleParameter CF_MAX_ITERATIONS = integer("cf-max-iterations", 20, ITERATIONS);
    static final ModuleParameter CF_EXPANSION = integer("cf-expansion-factor", 1, EXPANSIONS);
    static final ModuleParameter CF_MAX_EXPANSIONS =
            integer("cf-max-expansions", 32, SUB_FILTERS).argument("CF_MAX_EXPANSIONS");

    private FilterParameters() {}

    public static List<ModuleParameter> all() {
        return List.of(
                BF_ERROR_RATE,
                BF_INITIAL_SIZE,
                BF_EXPANSION,
                CF_INITIAL_SIZE,
                CF_BUCKET_SIZE,
                CF_MAX_ITERATIONS,
                CF_EXPANSION,
                CF_MAX_EXPANSIONS);
    }

    static boolean isErrorRate(double rate) {
        return rate > 0 && rate < 1;
    }

    private static ModuleParameter integer(String name, long defaultValue, Range range) {
        return ModuleParameter.text(name, Long.toString(defaultValue), text -> {
            byte[] bytes = Bytes.latin1(text);
            if (!Numbers.isLong(bytes, 0, bytes.length)) {
                throw invalid(name);
            }
            if (!range.contains(Numbers.parseLong(bytes, 0, bytes.length))) {
                throw outOfRange(name, range.toString());
            }
            return text;
        });
    }

    private static String normalizeErrorRate(String text) {
        byte[] bytes = Bytes.latin1(text);
        double rate;
        try {
            rate = Numbers.parseDouble(bytes, 0, bytes.length);
        } catch (InvalidNumberException _) {
            throw invalid(BF_ERROR_RATE.name());
        }
        if (!isErrorRate(rate)) {
            throw outOfRange(BF_ERROR_RATE.name(), ERROR_RATES);
        }
        return Numbers.formatDouble(Math.min(rate, MAX_ERROR_RATE));
    }

    private static InvalidConfigException invalid(String name) {
        return new InvalidConfigException("Invalid value for `" + name + "`");
    }

    private static InvalidConfigException outOfRange(String name, String range) {
        return new InvalidConfigException("Value for `" + name + "` must be in the range " + range);
    }
}

package io.clusterjar.engine.command.hyperloglog;

/**
 * The cardinality estimator that Redis has used since 5.0, from Otmar Ertl, "New cardinality estimation algorithms for
 * HyperLogLog sketches" (2017).
 */
final class CardinalityEstimator {
    /** 1 / (2 ln 2). */
    private static final double ALPHA = 0.7213475204444817;
    /** Hash bits that remain after the register index. */
    private static final int HASH_BITS = 50;

    private CardinalityEstimator() {}

    /** Estimates the cardinality. {@code histogram[v]} is the number of registers with value {@code v}. */
    static long estimate(int[] histogram) {
        double registers = HyperLogLog.REGISTERS;
        double sum = registers * tau((registers - histogram[HASH_BITS + 1]) / registers);
        for (int value = HASH_BITS; value >= 1; value--) {
            sum = (sum + histogram[value]) * 0.5;
        }
        sum += registers * sigma(histogram[0] / registers);
        return Math.round(ALPHA * registers * registers / sum);
    }

    private static double sigma(double fraction) {
        if (fraction == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = fraction;
        double weight = 1;
        double sum = fraction;
        double previous;
        do {
            power *= power;
            previous = sum;
            sum += power * weight;
            weight += weight;
        } while (previous != sum);
        return sum;
    }

    private static double tau(double fraction) {
        if (fraction == 0 || fraction == 1) {
            return 0;
        }
        double root = fraction;
        double weight = 1;
        double sum = 1 - fraction;
        double previous;
        do {
            root = Math.sqrt(root);
            previous = sum;
            weight *= 0.5;
            sum -= (1 - root) * (1 - root) * weight;
        } while (previous != sum);
        return sum / 3;
    }
}

package io.clusterjar.search.vector;

import java.util.Arrays;

/**
 * A decoded vector. For the cosine, floating-point vectors are scaled to length 1 and integer vectors keep their norm,
 * so a distance needs only one pass over the elements.
 */
abstract sealed class Point {

    static Point decode(VectorOptions options, byte[] blob) {
        double[] values = new double[options.dimension()];
        double squares = 0;
        for (int i = 0; i < values.length; i++) {
            values[i] = options.type().read(blob, i);
            squares += values[i] * values[i];
        }
        double norm = options.metric() == Metric.COSINE ? Math.sqrt(squares) : 1;
        return switch (options.type()) {
            case FLOAT32, FLOAT16, BFLOAT16 -> new Floats(values, (float) norm);
            case FLOAT64 -> new Doubles(values, norm);
            case INT8, UINT8 -> new Integers(values, norm);
        };
    }

    /** Returns the distance to a vector of the same field, in the precision of the element type. */
    abstract double distance(Point other, Metric metric);

    abstract long memoryBytes();

    /** Single precision. The JIT does not reorder a sum, so eight independent sums keep the processor busy. */
    private static final class Floats extends Point {
        private final float[] values;

        Floats(double[] elements, float norm) {
            values = new float[elements.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = (float) elements[i] / norm;
            }
        }

        @Override
        double distance(Point other, Metric metric) {
            float[] others = ((Floats) other).values;
            return metric == Metric.L2 ? squaredDistance(values, others) : 1 - dot(values, others);
        }

        private static float dot(float[] a, float[] b) {
            float s0 = 0, s1 = 0, s2 = 0, s3 = 0, s4 = 0, s5 = 0, s6 = 0, s7 = 0;
            int i = 0;
            for (; i < a.length - 7; i += 8) {
                s0 += a[i] * b[i];
                s1 += a[i + 1] * b[i + 1];
                s2 += a[i + 2] * b[i + 2];
                s3 += a[i + 3] * b[i + 3];
                s4 += a[i + 4] * b[i + 4];
                s5 += a[i + 5] * b[i + 5];
                s6 += a[i + 6] * b[i + 6];
                s7 += a[i + 7] * b[i + 7];
            }
            for (; i < a.length; i++) {
                s0 += a[i] * b[i];
            }
            return s0 + s1 + s2 + s3 + s4 + s5 + s6 + s7;
        }

        private static float squaredDistance(float[] a, float[] b) {
            float s0 = 0, s1 = 0, s2 = 0, s3 = 0, s4 = 0, s5 = 0, s6 = 0, s7 = 0;
            int i = 0;
            for (; i < a.length - 7; i += 8) {
                s0 += square(a[i] - b[i]);
                s1 += square(a[i + 1] - b[i + 1]);
                s2 += square(a[i + 2] - b[i + 2]);
                s3 += square(a[i + 3] - b[i + 3]);
                s4 += square(a[i + 4] - b[i + 4]);
                s5 += square(a[i + 5] - b[i + 5]);
                s6 += square(a[i + 6] - b[i + 6]);
                s7 += square(a[i + 7] - b[i + 7]);
            }
            for (; i < a.length; i++) {
                s0 += square(a[i] - b[i]);
            }
            return s0 + s1 + s2 + s3 + s4 + s5 + s6 + s7;
        }

        private static float square(float value) {
            return value * value;
        }

        @Override
        long memoryBytes() {
            return (long) values.length * Float.BYTES;
        }

        @Override
        public String toString() {
            return Arrays.toString(values);
        }
    }

    private static final class Doubles extends Point {
        private final double[] values;

        Doubles(double[] elements, double norm) {
            values = elements;
            for (int i = 0; i < values.length; i++) {
                values[i] /= norm;
            }
        }

        @Override
        double distance(Point other, Metric metric) {
            double[] others = ((Doubles) other).values;
            boolean euclidean = metric == Metric.L2;
            double even = 0;
            double odd = 0;
            int i = 0;
            for (; i < values.length - 1; i += 2) {
                even += term(values[i], others[i], euclidean);
                odd += term(values[i + 1], others[i + 1], euclidean);
            }
            if (i < values.length) {
                even += term(values[i], others[i], euclidean);
            }
            return euclidean ? even + odd : 1 - (even + odd);
        }

        private static double term(double a, double b, boolean euclidean) {
            return euclidean ? (a - b) * (a - b) : a * b;
        }

        @Override
        long memoryBytes() {
            return (long) values.length * Double.BYTES;
        }

        @Override
        public String toString() {
            return Arrays.toString(values);
        }
    }

    /** Signed or unsigned bytes. An {@code int} holds 255 squared times {@link VectorOptions#MAX_DIMENSION}. */
    private static final class Integers extends Point {
        private final short[] values;
        private final float norm;

        Integers(double[] elements, double norm) {
            this.norm = (float) norm;
            values = new short[elements.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = (short) elements[i];
            }
        }

        @Override
        double distance(Point point, Metric metric) {
            Integers other = (Integers) point;
            short[] others = other.values;
            int sum = 0;
            if (metric == Metric.L2) {
                for (int i = 0; i < values.length; i++) {
                    int difference = values[i] - others[i];
                    sum += difference * difference;
                }
                return (float) sum;
            }
            for (int i = 0; i < values.length; i++) {
                sum += values[i] * others[i];
            }
            return 1 - (float) sum / (norm * other.norm);
        }

        @Override
        long memoryBytes() {
            return (long) values.length * Short.BYTES;
        }

        @Override
        public String toString() {
            return Arrays.toString(values);
        }
    }
}

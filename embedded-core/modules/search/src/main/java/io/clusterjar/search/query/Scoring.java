package io.clusterjar.search.query;

import io.clusterjar.search.index.Document;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The formulas of the scorers, with the statistics of one index. Each method takes a list for its explanation, or null
 * if only the number is needed. Some constants are floats, because the last digits of Redis' scores show that rounding.
 */
final class Scoring {

    private static final float K1 = 1.2f;
    private static final float B_STANDARD = 0.75f;
    private static final float B_LEGACY = 0.5f;

    private final QueryOptions options;
    private final int documentCount;
    private final double averageLength;
    private double best;

    Scoring(QueryOptions options, int documentCount, double averageLength) {
        this.options = options;
        this.documentCount = documentCount;
        this.averageLength = averageLength;
    }

    double score(Document document, Hit hit, @Nullable List<Explanation> out) {
        return switch (options.scorer) {
            case DOCSCORE -> leaf(document.score(), out, "Document's score is %s", document.score());
            case HAMMING -> hamming(document.payload(), out);
            case DISMAX -> sum(document, hit, out);
            case BM25STD, BM25STD_NORM, BM25STD_TANH, BM25, TFIDF, TFIDF_DOCNORM -> normalized(document, hit, out);
        };
    }

    /** Returns the final score once all matches have been scored. BM25STD.NORM divides by the best of them. */
    double scaled(double score) {
        return options.scorer == Scorer.BM25STD_NORM && best > 0 ? score / best : score;
    }

    /** Returns the best BM25STD score so far. */
    double best() {
        return best;
    }

    /** Returns the calculation of a final score. */
    Explanation explain(Document document, Hit hit) {
        List<Explanation> steps = new ArrayList<>(1);
        double score = score(document, hit, steps);
        if (options.scorer != Scorer.BM25STD_NORM) {
            return steps.getFirst();
        }
        return Explanation.divided(steps, score, best);
    }

    private double normalized(Document document, Hit hit, @Nullable List<Explanation> out) {
        List<Explanation> steps = out == null ? null : new ArrayList<>();
        double words = sum(document, hit, steps);
        double score = words * document.score();
        String bm25 = "Final BM25 : words BM25 %s * document score %s";
        if (options.scorer == Scorer.BM25STD || options.scorer == Scorer.BM25STD_NORM) {
            best = Math.max(best, score);
            return step(score, out, steps, bm25, words, document.score());
        }
        if (options.scorer == Scorer.BM25STD_TANH) {
            List<Explanation> inner = out == null ? null : new ArrayList<>();
            step(score, inner, steps, bm25, words, document.score());
            double bounded = StrictMath.tanh(score / options.tanhFactor);
            String text = "Final Normalized BM25 : tanh(stretch factor 1/%s * Final BM25 %s)";
            return step(bounded, out, inner, text, (long) options.tanhFactor, score);
        }
        int slop = Proximity.penalty(hit, options.budget());
        if (options.scorer == Scorer.BM25) {
            return step(score / slop, out, steps, bm25 + " / slop %s", words, document.score(), slop);
        }
        int norm = options.scorer == Scorer.TFIDF ? document.maxFrequency() : document.length();
        String text = "Final TFIDF : words TFIDF %s * document score %s / norm %s / slop %s";
        return step(norm == 0 ? 0 : score / norm / slop, out, steps, text, words, document.score(), norm, slop);
    }

    private double sum(Document document, Hit hit, @Nullable List<Explanation> out) {
        if (hit instanceof Hit.Group group) {
            return group(document, group, out);
        }
        return switch (options.scorer) {
            case DISMAX -> {
                double score = hit.weight() * frequency(hit);
                yield leaf(score, out, "DISMAX %s = Weight %s * Frequency %s", score, hit.weight(), frequency(hit));
            }
            case TFIDF, TFIDF_DOCNORM -> tfIdf(hit, out);
            case BM25 -> legacyBm25(hit, out);
            default -> standardBm25(document, hit, out);
        };
    }

    private double group(Document document, Hit.Group group, @Nullable List<Explanation> out) {
        List<Explanation> steps = out == null ? null : new ArrayList<>();
        boolean takesBest = group.isUnion() && options.scorer == Scorer.DISMAX;
        double children = 0;
        for (Hit child : group.children()) {
            double score = sum(document, child, steps);
            children = takesBest ? Math.max(children, score) : children + score;
        }
        double weight = group.weight();
        double score = weight * children;
        return switch (options.scorer) {
            case DISMAX -> step(score, out, steps, "%s = Weight %s * children DISMAX %s", score, weight, children);
            case TFIDF, TFIDF_DOCNORM ->
                step(score, out, steps, "(Weight %s * total children TFIDF %s)", weight, children);
            default -> step(score, out, steps, "(Weight %s * children BM25 %s)", weight, children);
        };
    }

    private double tfIdf(Hit hit, @Nullable List<Explanation> out) {
        if (!(hit instanceof Hit.Term term)) {
            return leaf(hit.weight(), out, "(TFIDF %s = Weight %s * Frequency 1)", hit.weight(), hit.weight());
        }
        double idf = legacyIdf(term);
        double score = term.weight() * term.frequency() * idf;
        return leaf(score, out, "(TFIDF %s = Weight %s * TF %s * IDF %s)", score, term.weight(), term.frequency(), idf);
    }

    private double legacyBm25(Hit hit, @Nullable List<Explanation> out) {
        int f = frequency(hit);
        double idf = hit instanceof Hit.Term term ? legacyIdf(term) : 1;
        double score = hit.weight() * idf * f / (f + K1 * (1 - B_LEGACY + B_LEGACY * averageLength));
        if (out == null) {
            return score;
        }
        String text = "(%s = Weight %s * " + (hit instanceof Hit.Term ? "IDF " + fixed(idf, 2) + " * " : "")
                + "F %s / (F %s + k1 1.2 * (1 - b 0.5 + b 0.5 * Average Len %s)))";
        return leaf(score, out, text, score, hit.weight(), f, f, averageLength);
    }

    private double standardBm25(Document document, Hit hit, @Nullable List<Explanation> out) {
        if (hit instanceof Hit.Value) {
            return leaf(0, out, "Irrelevant token -> score is 0");
        }
        double f = frequency(hit);
        double idf = hit instanceof Hit.Term term
                ? StrictMath.log(1 + (documentCount - term.documentCount() + 0.5f) / (term.documentCount() + 0.5f))
                : 1;
        int length = document.length();
        double relativeLength = averageLength == 0 ? 0 : B_STANDARD * length / averageLength;
        double score = hit.weight() * idf * f * (K1 + 1) / (f + K1 * (1 - B_STANDARD + relativeLength));
        if (out == null) {
            return score;
        }
        String text = "%s: (%s = Weight %s * IDF %s * (F %s * (k1 1.2 + 1)) / (F %s + k1 1.2 * (1 - b 0.75 + b 0.75"
                + " * Doc Len %s / Average Doc Len %s)))";
        String name = hit instanceof Hit.Term term ? term.text() : "*";
        return leaf(score, out, text, name, score, hit.weight(), idf, f, f, length, averageLength);
    }

    private double hamming(@Nullable String payload, @Nullable List<Explanation> out) {
        String wanted = options.payload;
        if (payload == null || wanted == null || payload.isEmpty() || payload.length() != wanted.length()) {
            return leaf(0, out, "Payloads provided to scorer vary in length");
        }
        options.budget().spend(payload.length());
        long bits = 0;
        for (int i = 0; i < payload.length(); i++) {
            bits += Integer.bitCount(payload.charAt(i) ^ wanted.charAt(i));
        }
        String text = "String length is %s. Bit count is %s. Result is (1 / count + 1) = %s";
        double score = 1.0 / (double) (bits + 1);
        return leaf(score, out, text, payload.length(), bits, score);
    }

    private double legacyIdf(Hit.Term term) {
        return Math.getExponent(1 + (documentCount + 1.0) / term.documentCount());
    }

    private static int frequency(Hit hit) {
        return hit instanceof Hit.Term term ? term.frequency() : 1;
    }

    private double leaf(double score, @Nullable List<Explanation> out, String text, Object... values) {
        return step(score, out, null, text, values);
    }

    /** Records a step if an explanation is wanted, with two decimals for each fraction, and returns its score. */
    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private double step(
            double score,
            @Nullable List<Explanation> out,
            @Nullable List<Explanation> children,
            String text,
            Object... values) {
        if (out != null) {
            for (int i = 0; i < values.length; i++) {
                if (values[i] instanceof Double || values[i] instanceof Float) {
                    values[i] = fixed(((Number) values[i]).doubleValue(), 2);
                }
            }
            String line = text.formatted(values);
            options.budget().spend((long) line.length() * TreePrinter.WORK_PER_BYTE);
            out.add(new Explanation(line, children == null ? List.of() : children));
        }
        return score;
    }

    /** Formats a number as {@code %f} does in C. */
    static String fixed(double value, int decimals) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "nan" : value < 0 ? "-inf" : "inf";
        }
        return new BigDecimal(value).setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    }
}

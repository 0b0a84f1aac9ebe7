package io.clusterjar.vectorset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.vectorset.filter.Filter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One {@code VSIM}. An exact search compares every element, so {@code EF} and {@code FILTER-EF} cannot improve its
 * result. An approximate search follows the links of the {@link Graph}.
 */
final class SimilaritySearch {
    private static final int DEFAULT_COUNT = 10;
    private static final int DEFAULT_EFFORT = 100;
    private static final int DEFAULT_FILTER_EFFORT_PER_RESULT = 100;
    private static final int BYTES_PER_RESULT = 56;
    private static final int BYTES_PER_CANDIDATE = 24;
    private static final int SCAN_BATCH = 64;
    private static final String INVALID_EPSILON = "ERR invalid EPSILON";

    private final Call call;
    private final Arguments arguments;
    private boolean approximate;
    private long count = DEFAULT_COUNT;

    /** The number of results that an approximate search collects before it keeps the best. */
    private int effort = DEFAULT_EFFORT;

    /** The value of {@code FILTER-EF}, or 0. */
    private long filterEffort;

    /** The largest difference between a score and 1. */
    private double epsilon = Double.POSITIVE_INFINITY;

    private boolean withScores;
    private boolean withAttributes;
    private @Nullable Filter filter;

    SimilaritySearch(Call call, boolean approximate) {
        this.call = call;
        this.approximate = approximate;
        arguments = new Arguments(call.args());
    }

    CallOutcome run() {
        VectorSet set = call.read(1, VectorSet.class);
        if (set == null) {
            return call.reply().array(0);
        }
        Vector query = set.space().encode(parseQuery(set));
        while (arguments.hasNext()) {
            parseOption();
        }
        int wanted = (int) Math.min(count, set.size());
        return reply(approximate ? searchGraph(set, query.probe(), wanted) : scan(set, query.probe(), wanted));
    }

    private float[] parseQuery(VectorSet set) {
        if (arguments.option("ele")) {
            Element element = set.find(call.args().text(arguments.next()));
            if (element == null) {
                throw new CommandError("ERR element not found in set");
            }
            return set.space().decode(element.vector);
        }
        float[] values = arguments.vector();
        if (values.length == set.space().dimensions()) {
            return values;
        }
        Projection projection = set.projection();
        if (projection == null) {
            throw Replies.dimensionMismatch(values.length, set);
        }
        return projection.apply(values);
    }

    private void parseOption() {
        if (arguments.flag("withscores")) {
            withScores = true;
        } else if (arguments.flag("withattribs")) {
            withAttributes = true;
        } else if (arguments.option("count")) {
            count = arguments.integer(1, Long.MAX_VALUE, "ERR invalid COUNT");
        } else if (arguments.option("epsilon")) {
            epsilon = arguments.decimal(INVALID_EPSILON);
            if (epsilon <= 0) {
                throw new CommandError(INVALID_EPSILON);
            }
        } else if (arguments.option("filter")) {
            filter = Filter.parse(call.args(), arguments.next());
        } else if (arguments.option("ef")) {
            effort = arguments.effort();
        } else if (arguments.option("filter-ef")) {
            filterEffort = arguments.integer(1, Long.MAX_VALUE, "ERR invalid FILTER-EF");
        } else if (arguments.flag("truth")) {
            approximate = false;
        } else if (!arguments.flag("nothread")) {
            throw new CommandError("ERR syntax error in VSIM command");
        }
    }

    private List<Neighbor> scan(VectorSet set, Vector.Probe query, int wanted) {
        call.reserveMemory((long) wanted * BYTES_PER_RESULT);
        Elements elements = set.elements();
        Nearest nearest = new Nearest(wanted);
        float[] distances = new float[SCAN_BATCH];
        for (int from = 0; from < elements.size(); from += SCAN_BATCH) {
            elements.distances(query, from, distances);
            offer(elements, from, distances, nearest);
        }
        return nearest.sorted(elements);
    }

    /** Ranks one batch. The JIT keeps this method's code when {@link #scan} meets another quantization. */
    private void offer(Elements elements, int from, float[] distances, Nearest nearest) {
        int batch = Math.min(distances.length, elements.size() - from);
        for (int i = 0; i < batch; i++) {
            long rank = Neighbor.rank(from + i, distances[i]);
            if (!nearest.excludes(rank) && !exceedsEpsilon(distances[i]) && matches(elements, from + i)) {
                nearest.add(rank);
            }
        }
    }

    private List<Neighbor> searchGraph(VectorSet set, Vector.Probe query, int wanted) {
        int collected = Math.min(Math.max(effort, wanted), set.size());
        long candidates = filter == null ? collected : set.size();
        call.reserveMemory((long) collected * BYTES_PER_RESULT + candidates * BYTES_PER_CANDIDATE);
        List<Neighbor> found =
                set.graph().search(query, collected, index -> matches(set.elements(), index), maxExpansions());
        return found.stream()
                .filter(neighbor -> !exceedsEpsilon(neighbor.distance()))
                .limit(wanted)
                .toList();
    }

    /** Returns the limit of {@code FILTER-EF}. As in Redis, reaching the first element counts as one step. */
    private long maxExpansions() {
        if (filter == null) {
            return Long.MAX_VALUE;
        }
        long byDefault = Math.min(count, Integer.MAX_VALUE) * DEFAULT_FILTER_EFFORT_PER_RESULT;
        return (filterEffort == 0 ? byDefault : filterEffort) - 1;
    }

    private boolean exceedsEpsilon(float distance) {
        return distance / 2.0 > epsilon;
    }

    private boolean matches(Elements elements, int index) {
        return filter == null || filter.matches(elements.get(index).attributes);
    }

    private CallOutcome reply(List<Neighbor> results) {
        Reply reply = call.reply();
        boolean both = withScores && withAttributes;
        boolean nested = both && reply.out().version() > 2;
        if (both && !nested) {
            reply.array(3L * results.size());
        } else if (withScores || withAttributes) {
            reply.map(results.size());
        } else {
            reply.array(results.size());
        }
        for (Neighbor result : results) {
            reply.bulk(Bytes.latin1(result.element().name));
            if (nested) {
                reply.array(2);
            }
            if (withScores) {
                Replies.score(reply, result.distance());
            }
            if (withAttributes) {
                Replies.attributes(reply, result.element());
            }
        }
        return reply.done();
    }
}

package io.clusterjar.vectorset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.vectorset.filter.Filter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One {@code VSIM}. It compares every element, so the options for effort and threads cannot improve its result. */
final class SimilaritySearch {
    private static final int DEFAULT_COUNT = 10;
    private static final int BYTES_PER_RESULT = 40;
    private static final String INVALID_EPSILON = "ERR invalid EPSILON";

    private final Call call;
    private final Arguments arguments;
    private long count = DEFAULT_COUNT;

    /** The largest difference between a score and 1. */
    private double epsilon = Double.POSITIVE_INFINITY;

    private boolean withScores;
    private boolean withAttributes;
    private @Nullable Filter filter;

    SimilaritySearch(Call call) {
        this.call = call;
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
        return reply(search(set, query));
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
            arguments.effort();
        } else if (arguments.option("filter-ef")) {
            arguments.integer(1, Long.MAX_VALUE, "ERR invalid FILTER-EF");
        } else if (!arguments.flag("truth") && !arguments.flag("nothread")) {
            throw new CommandError("ERR syntax error in VSIM command");
        }
    }

    private List<Neighbor> search(VectorSet set, Vector query) {
        int wanted = (int) Math.min(count, set.size());
        call.reserveMemory((long) wanted * BYTES_PER_RESULT);
        Nearest nearest = new Nearest(wanted);
        for (Element element : set.elements()) {
            Neighbor neighbor = new Neighbor(element, set.space().distance(query, element.vector));
            if (neighbor.distance() / 2.0 > epsilon || nearest.excludes(neighbor)) {
                continue;
            }
            if (filter == null || filter.matches(element.attributes)) {
                nearest.offer(neighbor);
            }
        }
        return nearest.sorted();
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

package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.PartialSort;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.SortedSetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleBinaryOperator;

/** {@code GEOSEARCH}, {@code GEOSEARCHSTORE}, {@code GEORADIUS} and {@code GEORADIUSBYMEMBER}. */
final class GeoSearch {
    private static final Comparator<Match> NEAREST_FIRST = Comparator.comparingDouble(Match::meters);
    private static final Comparator<Match> FARTHEST_FIRST = NEAREST_FIRST.reversed();

    private record Match(byte[] member, double score, double longitude, double latitude, double meters) {}

    /** Approximate overhead per match. */
    private static final int MATCH_BYTES = 24;

    private final Call call;
    private final SearchForm form;
    private final SearchOptions options;
    private final MemoryBudget matchBudget;
    private final List<Match> matches = new ArrayList<>();

    private GeoSearch(Call call, SearchForm form, SearchOptions options) {
        this.call = call;
        this.form = form;
        this.options = options;
        matchBudget = MemoryBudget.forReply(call, null);
    }

    static CallOutcome run(Call call, SearchForm form) {
        SortedSetValue source = call.read(form.sourceArg, SortedSetValue.class);
        SearchOptions options = SearchOptions.parse(call, form, source);
        GeoSearch search = new GeoSearch(call, form, options);
        GeoPoint center = options.center;
        SearchShape shape = options.shape;
        if (source != null && options.polygon != null) {
            search.collect(source, options.polygon);
        } else if (source != null && center != null && shape != null) {
            ShapeFilter filter = new ShapeFilter(center, shape);
            for (GeoCell cell : SearchArea.cells(center, shape)) {
                search.collect(source, cell, cell, filter::distanceMeters);
            }
        }
        int count = search.sortAndLimit();
        double unit = shape == null ? 1 : shape.unit().meters();
        return options.storeArg != 0 ? search.store(count, unit) : search.reply(count, unit);
    }

    private void collect(SortedSetValue source, Polygon polygon) {
        GeoPoint center = polygon.center();
        collect(
                source,
                polygon.corner(false),
                polygon.corner(true),
                (longitude, latitude) -> polygon.contains(longitude, latitude)
                        ? Sphere.distance(center.longitude(), center.latitude(), longitude, latitude)
                        : Double.NaN);
    }

    /** Adds the members in a range of cells for which {@code distanceMeters} is not NaN. */
    private void collect(
            SortedSetValue source, GeoCell firstCell, GeoCell lastCell, DoubleBinaryOperator distanceMeters) {
        long limit = options.any ? options.count : Long.MAX_VALUE;
        int first = source.countBelow((double) firstCell.firstScore(), false);
        int end = source.countBelow((double) lastCell.endScore(), false);
        if (first >= end || matches.size() >= limit) {
            return;
        }
        source.forRange(first, end - first, false, (member, score) -> {
            long bits = GeoCell.bitsOf(score);
            double longitude = GeoCell.longitude(bits);
            double latitude = GeoCell.latitude(bits);
            double meters = distanceMeters.applyAsDouble(longitude, latitude);
            if (!Double.isNaN(meters)) {
                matches.add(new Match(member, score, longitude, latitude, meters));
                matchBudget.add(member.length + MATCH_BYTES);
            }
            return matches.size() < limit;
        });
    }

    /** Sorts the matches as far as COUNT requires and returns the number of results. */
    private int sortAndLimit() {
        int all = matches.size();
        int count = options.count == 0 ? all : (int) Math.min(all, options.count);
        if (options.order != 0) {
            Comparator<Match> order = options.order > 0 ? NEAREST_FIRST : FARTHEST_FIRST;
            if (count == all) {
                matches.sort(order);
            } else {
                PartialSort.sort(matches, order, 0, count);
            }
        }
        return count;
    }

    private CallOutcome reply(int count, double unit) {
        Reply reply = call.reply();
        reply.array(count);
        int parts = (options.withDistance ? 1 : 0) + (options.withHash ? 1 : 0) + (options.withCoord ? 1 : 0);
        for (int i = 0; i < count; i++) {
            Match match = matches.get(i);
            if (parts > 0) {
                reply.array(1L + parts);
            }
            reply.bulk(match.member());
            if (options.withDistance) {
                GeoUnit.reply(reply, match.meters() / unit);
            }
            if (options.withHash) {
                reply.integer((long) match.score());
            }
            if (options.withCoord) {
                GeoPoint.reply(call, match.longitude(), match.latitude());
            }
        }
        return reply.done();
    }

    private CallOutcome store(int count, double unit) {
        int argIndex = options.storeArg;
        if (count > 0) {
            EncodingLimits limits = Encodings.limits(call.config());
            SortedSetValue result = new SortedSetValue();
            result.toTable();
            MemoryBudget budget = MemoryBudget.forStore(call, result);
            for (Match match : matches.subList(0, count)) {
                double score = options.storeDistance ? match.meters() / unit : match.score();
                result.put(match.member(), 0, match.member().length, score, limits);
                budget.add(match.member().length);
            }
            result.compact(limits);
            call.put(argIndex, result, false);
            call.changed(argIndex, KeyEvent.ZSET, form.isSearch() ? "geosearchstore" : "georadiusstore");
            call.dirty(count - 1L);
        } else if (call.remove(argIndex)) {
            call.changed(argIndex, KeyEvent.GENERIC, "del");
        }
        return call.reply().integer(count);
    }
}

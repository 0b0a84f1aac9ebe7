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
    private final List<Match> matches = new ArrayList<>();

    private GeoSearch(Call call, SearchForm form, SearchOptions options) {
        this.call = call;
        this.form = form;
        this.options = options;
    }

    static CallOutcome run(Call call, SearchForm form) {
        SortedSetValue source = call.read(form.sourceArg, SortedSetValue.class);
        SearchOptions options = SearchOptions.parse(call.args(), form, source);
        GeoSearch search = new GeoSearch(call, form, options);
        GeoPoint center = options.center;
        SearchShape shape = options.shape;
        if (source == null || center == null || shape == null) {
            return options.storeArg != 0 ? search.store(0, 1) : call.reply().array(0);
        }
        search.collect(source, center, shape);
        int count = search.sortAndLimit();
        double unit = shape.unit().meters();
        return options.storeArg != 0 ? search.store(count, unit) : search.reply(count, unit);
    }

    private void collect(SortedSetValue source, GeoPoint center, SearchShape shape) {
        ShapeFilter filter = new ShapeFilter(center, shape);
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        long limit = options.any ? options.count : Long.MAX_VALUE;
        for (GeoCell cell : SearchArea.cells(center, shape)) {
            if (matches.size() >= limit) {
                return;
            }
            int first = source.countBelow((double) cell.firstScore(), false);
            int end = source.countBelow((double) cell.endScore(), false);
            if (first >= end) {
                continue;
            }
            source.forRange(first, end - first, false, (member, score) -> {
                long bits = GeoCell.bitsOf(score);
                double longitude = GeoCell.longitude(bits);
                double latitude = GeoCell.latitude(bits);
                double meters = filter.distanceMeters(longitude, latitude);
                if (!Double.isNaN(meters)) {
                    matches.add(new Match(member, score, longitude, latitude, meters));
                    budget.add(member.length + MATCH_BYTES);
                }
                return matches.size() < limit;
            });
        }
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
                GeoPoint.reply(reply, match.longitude(), match.latitude());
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

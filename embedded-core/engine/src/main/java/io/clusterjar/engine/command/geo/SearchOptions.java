package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SortedSetValue;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a geospatial search, parsed in Redis' order so that the same error is reported first. A centre
 * member is looked up during parsing. If the key is missing, the arguments that depend on it are skipped.
 */
final class SearchOptions {
    private final Call call;
    private final Args args;
    private final SearchForm form;
    private final @Nullable SortedSetValue source;
    private boolean fromMember;
    private boolean fromLonLat;

    /** Null if the centre is a member of a missing key. */
    @Nullable
    GeoPoint center;
    /** Null if parsing was skipped because the key is missing. */
    @Nullable
    SearchShape shape;
    /** Replaces the centre and the shape. */
    @Nullable
    Polygon polygon;

    boolean withDistance;
    boolean withHash;
    boolean withCoord;
    /** The ANY option: return the first matches found instead of the nearest. */
    boolean any;
    /** 1 for ascending distance, -1 for descending, 0 for unsorted. */
    int order;
    /** Maximum number of results, or 0 for all. */
    long count;
    /** Argument index of the destination key, or 0. */
    int storeArg;
    /** True to store distances instead of geohashes as scores. */
    boolean storeDistance;

    private SearchOptions(Call call, SearchForm form, @Nullable SortedSetValue source) {
        this.call = call;
        args = call.args();
        this.form = form;
        this.source = source;
    }

    static SearchOptions parse(Call call, SearchForm form, @Nullable SortedSetValue source) {
        SearchOptions options = new SearchOptions(call, form, source);
        options.parsePositional();
        int argIndex = form.firstOption;
        while (argIndex < call.args().count()) {
            argIndex = options.parseOption(argIndex);
        }
        options.validate();
        return options;
    }

    private void parsePositional() {
        if (form == SearchForm.SEARCH_STORE) {
            storeArg = 1;
        }
        if (form.isSearch() || (form.isByMember() && source == null)) {
            return;
        }
        center = form.isByMember() ? memberPosition(2) : GeoPoint.parse(args, 2);
        shape = SearchShape.parseCircle(args, form.firstOption - 2);
    }

    /** Returns a member's position, or null if the key is missing. */
    private @Nullable GeoPoint memberPosition(int argIndex) {
        if (source == null) {
            return null;
        }
        double score = source.score(args.buffer(), args.offset(argIndex), args.length(argIndex));
        if (Double.isNaN(score)) {
            throw new CommandError(
                    call.has(KeyFeature.GEO_ERROR_NAMES_MEMBER)
                            ? "ERR member " + args.text(argIndex) + " does not exist"
                            : "ERR could not decode requested zset member");
        }
        return GeoCell.decode(score);
    }

    /** Parses one option and returns the index of the next. */
    private int parseOption(int argIndex) {
        int remaining = args.count() - argIndex - 1;
        if (args.is(argIndex, "withdist")) {
            withDistance = true;
        } else if (args.is(argIndex, "withhash")) {
            withHash = true;
        } else if (args.is(argIndex, "withcoord")) {
            withCoord = true;
        } else if (args.is(argIndex, "any")) {
            any = true;
        } else if (args.is(argIndex, "asc")) {
            order = 1;
        } else if (args.is(argIndex, "desc")) {
            order = -1;
        } else if (args.is(argIndex, "count") && remaining >= 1) {
            count = NumericArgs.parseLong(args, argIndex + 1);
            if (count <= 0) {
                throw new CommandError("ERR COUNT must be > 0");
            }
            return argIndex + 2;
        } else if (form.allowsStore
                && remaining >= 1
                && (args.is(argIndex, "store") || args.is(argIndex, "storedist"))) {
            storeArg = argIndex + 1;
            storeDistance = args.is(argIndex, "storedist");
            return argIndex + 2;
        } else if (form == SearchForm.SEARCH_STORE && args.is(argIndex, "storedist")) {
            storeDistance = true;
        } else if (form.isSearch()) {
            return parseShape(argIndex, remaining);
        } else {
            throw CommandError.syntax();
        }
        return argIndex + 1;
    }

    private int parseShape(int argIndex, int remaining) {
        if (args.is(argIndex, "bypolygon")
                && call.has(KeyFeature.GEO_POLYGON)
                && remaining >= 2
                && !fromMember
                && !fromLonLat
                && shape == null) {
            polygon = Polygon.parse(args, argIndex + 1);
            return argIndex + 2 + 2 * polygon.vertices().size();
        } else if (polygon != null) {
            throw CommandError.syntax();
        } else if (args.is(argIndex, "frommember") && remaining >= 1 && !fromLonLat) {
            center = memberPosition(argIndex + 1);
            fromMember = true;
            return argIndex + 2;
        } else if (args.is(argIndex, "fromlonlat") && remaining >= 2 && !fromMember) {
            center = GeoPoint.parse(args, argIndex + 1);
            fromLonLat = true;
            return argIndex + 3;
        } else if (args.is(argIndex, "byradius") && remaining >= 2 && (shape == null || shape.circle())) {
            shape = SearchShape.parseCircle(args, argIndex + 1);
            return argIndex + 3;
        } else if (args.is(argIndex, "bybox") && remaining >= 3 && (shape == null || !shape.circle())) {
            shape = SearchShape.parseBox(args, argIndex + 1);
            return argIndex + 4;
        }
        throw CommandError.syntax();
    }

    private void validate() {
        if (storeArg != 0 && (withDistance || withHash || withCoord)) {
            throw new CommandError("ERR " + (form.isSearch() ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                    + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (form.isSearch() && polygon == null && !fromMember && !fromLonLat) {
            throw new CommandError("ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for " + args.text(0));
        }
        if (form.isSearch() && polygon == null && shape == null) {
            String shapes = call.has(KeyFeature.GEO_POLYGON) ? "BYRADIUS, BYBOX and BYPOLYGON" : "BYRADIUS and BYBOX";
            throw new CommandError("ERR exactly one of " + shapes + " can be specified for " + args.text(0));
        }
        if (any && count == 0) {
            throw new CommandError("ERR the ANY argument requires COUNT argument");
        }
        if (count != 0 && order == 0 && !any) {
            order = 1;
        }
    }
}

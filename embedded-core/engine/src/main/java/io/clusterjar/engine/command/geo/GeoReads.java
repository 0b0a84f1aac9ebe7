package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SortedSetValue;
import org.jspecify.annotations.Nullable;

/** {@code GEOPOS}, {@code GEOHASH} and {@code GEODIST}. */
final class GeoReads {
    private static final String ALPHABET = "0123456789bcdefghjkmnpqrstuvwxyz";
    private static final int HASH_LENGTH = 11;
    private static final int BITS_PER_CHAR = 5;
    private static final int HASH_BITS = 2 * GeoCell.MAX_STEP;
    /** Standard geohash strings cover latitudes up to the poles, unlike the stored scores. */
    private static final double POLE = 90;

    private GeoReads() {}

    /** Returns a member's position, or null if it is missing. */
    private static @Nullable GeoPoint findPoint(Call call, @Nullable SortedSetValue set, int argIndex) {
        Args args = call.args();
        double score =
                set == null ? Double.NaN : set.score(args.buffer(), args.offset(argIndex), args.length(argIndex));
        return Double.isNaN(score) ? null : GeoCell.decode(score);
    }

    static CallOutcome position(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        Reply reply = call.reply();
        reply.array(call.args().count() - 2L);
        for (int argIndex = 2; argIndex < call.args().count(); argIndex++) {
            GeoPoint point = findPoint(call, set, argIndex);
            if (point == null) {
                reply.nullArray();
            } else {
                point.reply(call);
            }
        }
        return reply.done();
    }

    static CallOutcome hash(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        Reply reply = call.reply();
        reply.array(call.args().count() - 2L);
        for (int argIndex = 2; argIndex < call.args().count(); argIndex++) {
            GeoPoint point = findPoint(call, set, argIndex);
            if (point == null) {
                reply.nullBulk();
            } else {
                reply.bulk(toBase32(GeoCell.of(point, GeoCell.MAX_STEP, POLE).bits()));
            }
        }
        return reply.done();
    }

    /** Encodes 11 base-32 characters. The last is always {@code 0}, because 52 bits fill only ten. */
    private static String toBase32(long bits) {
        char[] chars = new char[HASH_LENGTH];
        for (int i = 0; i < HASH_LENGTH - 1; i++) {
            chars[i] = ALPHABET.charAt((int) (bits >>> HASH_BITS - (i + 1) * BITS_PER_CHAR) & ALPHABET.length() - 1);
        }
        chars[HASH_LENGTH - 1] = ALPHABET.charAt(0);
        return new String(chars);
    }

    static CallOutcome distance(Call call) {
        Args args = call.args();
        if (args.count() > 5) {
            throw CommandError.syntax();
        }
        GeoUnit unit = args.count() == 5 ? GeoUnit.parse(args, 4) : GeoUnit.M;
        SortedSetValue set = call.read(1, SortedSetValue.class);
        GeoPoint from = findPoint(call, set, 2);
        GeoPoint to = findPoint(call, set, 3);
        if (from == null || to == null) {
            return call.reply().nullBulk();
        }
        double meters = Sphere.distance(from.longitude(), from.latitude(), to.longitude(), to.latitude());
        GeoUnit.reply(call.reply(), meters / unit.meters());
        return call.reply().done();
    }
}

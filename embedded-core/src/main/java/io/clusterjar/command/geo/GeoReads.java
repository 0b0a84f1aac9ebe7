package io.clusterjar.command.geo;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.Reply;
import io.clusterjar.protocol.Args;
import io.clusterjar.store.SortedSetValue;
import org.jspecify.annotations.Nullable;

/** {@code GEOPOS}, {@code GEOHASH} and {@code GEODIST}. */
final class GeoReads {
    private static final String ALPHABET = "0123456789bcdefghjkmnpqrstuvwxyz";
    private static final int LETTERS = 11;
    private static final int LETTER_BITS = 5;
    private static final int HASH_BITS = 2 * GeoCell.MAX_STEP;
    /** Standard geohash strings cover latitudes up to the poles, unlike the stored scores. */
    private static final double POLE = 90;

    private GeoReads() {}

    /** Returns a member's position, or null if it is missing. */
    private static @Nullable GeoPoint place(Call call, @Nullable SortedSetValue set, int word) {
        Args args = call.args();
        double score = set == null ? Double.NaN : set.score(args.buffer(), args.offset(word), args.length(word));
        return Double.isNaN(score) ? null : GeoCell.placeOf(score);
    }

    static CallOutcome position(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        Reply reply = call.reply();
        reply.array(call.args().count() - 2L);
        for (int word = 2; word < call.args().count(); word++) {
            GeoPoint place = place(call, set, word);
            if (place == null) {
                reply.nullArray();
            } else {
                place.reply(reply);
            }
        }
        return reply.done();
    }

    static CallOutcome hash(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        Reply reply = call.reply();
        reply.array(call.args().count() - 2L);
        for (int word = 2; word < call.args().count(); word++) {
            GeoPoint place = place(call, set, word);
            if (place == null) {
                reply.nullBulk();
            } else {
                reply.bulk(letters(GeoCell.of(place, GeoCell.MAX_STEP, POLE).bits()));
            }
        }
        return reply.done();
    }

    /** Encodes 11 base-32 characters. The last is always {@code 0}, because 52 bits fill only ten. */
    private static String letters(long bits) {
        char[] letters = new char[LETTERS];
        for (int i = 0; i < LETTERS - 1; i++) {
            letters[i] = ALPHABET.charAt((int) (bits >>> HASH_BITS - (i + 1) * LETTER_BITS) & ALPHABET.length() - 1);
        }
        letters[LETTERS - 1] = ALPHABET.charAt(0);
        return new String(letters);
    }

    static CallOutcome distance(Call call) {
        Args args = call.args();
        if (args.count() > 5) {
            throw CommandError.syntax();
        }
        GeoUnit unit = args.count() == 5 ? GeoUnit.read(args, 4) : GeoUnit.M;
        SortedSetValue set = call.read(1, SortedSetValue.class);
        GeoPoint from = place(call, set, 2);
        GeoPoint to = place(call, set, 3);
        if (from == null || to == null) {
            return call.reply().nullBulk();
        }
        double meters = Sphere.distance(from.longitude(), from.latitude(), to.longitude(), to.latitude());
        GeoUnit.reply(call.reply(), meters / unit.meters());
        return call.reply().done();
    }
}

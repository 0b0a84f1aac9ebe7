package io.clusterjar.fuzz;

import io.clusterjar.base.Bytes;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespText;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Dumps every key of each server, restores it on the other, and compares the values. */
final class Restores {
    /** The highest value type that Redis 7.0 reads. Type 20 is a listpack set. */
    private static final int NEWEST_TYPE_OF_70 = 19;

    private static final byte[] COPY = Bytes.latin1("the copy");

    private final RealServer server;
    private final Wire theirs;
    private final Wire ours;

    Restores(RealServer server, Wire theirs, Wire ours) {
        this.server = server;
        this.theirs = theirs;
        this.ours = ours;
    }

    @Nullable
    Difference compare(int index) {
        for (byte[] key : RespText.wordsOf(theirs.call("KEYS *"))) {
            byte[] real = payload(theirs.call(Bytes.latin1("DUMP"), key));
            byte[] own = payload(ours.call(Bytes.latin1("DUMP"), key));
            if (real.length == 0 || own.length == 0) {
                continue; // the key has expired
            }
            Difference difference = restored(index, key, Payloads.ofOurs(real), theirs, ours, "real payload in ours");
            if (difference == null && (server != RealServer.REDIS_7_0 || own[0] <= NEWEST_TYPE_OF_70)) {
                difference = restored(index, key, Payloads.older(own), ours, theirs, "our payload in the real one");
            }
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    private @Nullable Difference restored(int index, byte[] key, byte[] payload, Wire from, Wire to, String what) {
        // a digest covers whether a TTL exists, not its value
        boolean expires = from.call(Bytes.latin1("PEXPIRETIME"), key)[1] != '-';
        byte[] ttl = Bytes.latin1(expires ? "1000000" : "0");
        byte[] reply = to.call(Bytes.latin1("RESTORE"), COPY, ttl, payload, Bytes.latin1("REPLACE"));
        byte[] digest = from.call(Bytes.latin1("DEBUG"), Bytes.latin1("DIGEST-VALUE"), key);
        byte[] copy = to.call(Bytes.latin1("DEBUG"), Bytes.latin1("DIGEST-VALUE"), COPY);
        boolean same = reply[0] == '+' && (Arrays.equals(digest, copy) || sameScores(from, key, to, COPY));
        to.call(Bytes.latin1("DEL"), COPY);
        String shown = what + ", RESTORE of " + RespText.show(key);
        return same
                ? null
                : new Difference(index, shown, RespText.show(digest), RespText.show(reply) + " " + RespText.show(copy));
    }

    /** Returns true if two sorted sets are equal on a server whose digest formats scores differently. */
    boolean sameScores(Wire from, byte[] key, Wire to, byte[] copy) {
        byte[][] request = {
            Bytes.latin1("ZRANGE"), key, Bytes.latin1("0"), Bytes.latin1("-1"), Bytes.latin1("WITHSCORES")
        };
        byte[] theirs = from.call(request);
        request[1] = copy;
        return DifferencesAfter72.digestsScoresOtherwise(server)
                && theirs[0] == '*'
                && DifferencesOf70.sameNumbers(theirs, to.call(request));
    }

    private static byte[] payload(byte[] reply) {
        int start = 0;
        while (reply[start] != '\n') {
            start++;
        }
        return reply[0] == '$' && reply[1] != '-'
                ? Arrays.copyOfRange(reply, start + 1, reply.length - 2)
                : new byte[0];
    }
}

package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;

/** Maps a key hash to one of the live servers of a pool, according to its {@link Distribution}. */
interface HashRing {
    /** Returns the pool index of the server for an unsigned hash. */
    int serverOf(int hash);

    /**
     * A live server.
     *
     * @param index the index in the pool
     * @param name the name that ketama hashes
     * @param weight the relative share of keys; at least 1
     */
    record RingEntry(int index, String name, int weight) {}

    /** Selects a random server for each request and ignores weights. */
    static HashRing random(List<RingEntry> members, RandomSource random) {
        return _ -> members.get(random.nextInt(members.size())).index();
    }

    /** Selects by hash modulo the total weight. */
    static HashRing modula(List<RingEntry> members) {
        int[] table = members.stream()
                .flatMapToInt(member ->
                        java.util.stream.IntStream.generate(member::index).limit(member.weight()))
                .toArray();
        return hash -> table[Integer.remainderUnsigned(hash, table.length)];
    }

    /**
     * Selects by consistent hashing, with about 160 points per server. A key belongs to the next point on the circle.
     */
    static HashRing ketama(List<RingEntry> members) {
        return new Ketama(members);
    }

    /** The ketama continuum, with the same points as libmemcached and twemproxy. */
    final class Ketama implements HashRing {
        private static final int POINTS_PER_SERVER = 160;
        private static final int POINTS_PER_DIGEST = 4;
        /** Prevents the share of equally weighted servers from being rounded down. */
        private static final double ROUNDING = 0.0000000001;

        /** Sorted points with the sign bit flipped, so that a signed comparison gives unsigned order. */
        private final int[] points;

        private final int[] servers;

        Ketama(List<RingEntry> members) {
            int totalWeight = members.stream().mapToInt(RingEntry::weight).sum();
            MessageDigest md5 = Digests.of("MD5");
            long[] entries = new long[0];
            for (RingEntry member : members) {
                int first = entries.length;
                int digests = digests(member.weight(), totalWeight, members.size());
                entries = Arrays.copyOf(entries, first + digests * POINTS_PER_DIGEST);
                for (int i = 0; i < digests; i++) {
                    byte[] digest = md5.digest((member.name() + "-" + i).getBytes(StandardCharsets.UTF_8));
                    for (int part = 0; part < POINTS_PER_DIGEST; part++) {
                        long point = Bytes.intLe(digest, part * 4) ^ Integer.MIN_VALUE;
                        entries[first + i * POINTS_PER_DIGEST + part] = point << 32 | member.index();
                    }
                }
            }
            Arrays.sort(entries);
            points = Arrays.stream(entries)
                    .mapToInt(point -> (int) (point >> 32))
                    .toArray();
            servers = Arrays.stream(entries).mapToInt(point -> (int) point).toArray();
        }

        /** Uses single precision like twemproxy, because one point more or less would move keys. */
        private static int digests(int weight, int totalWeight, int count) {
            float part = (float) weight / (float) totalWeight;
            return (int) Math.floor((float) (part * POINTS_PER_SERVER / POINTS_PER_DIGEST * count + ROUNDING));
        }

        @Override
        public int serverOf(int hash) {
            int target = hash ^ Integer.MIN_VALUE;
            int low = 0;
            int high = points.length;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (points[middle] < target) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return servers[high == points.length ? 0 : high];
        }
    }
}

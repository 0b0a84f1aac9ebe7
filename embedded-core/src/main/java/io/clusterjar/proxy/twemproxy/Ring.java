package io.clusterjar.proxy.twemproxy;

import io.clusterjar.base.Bytes;
import io.clusterjar.time.RandomSource;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;

/** Maps a key hash to one of the live servers of a pool, according to its {@link Distribution}. */
interface Ring {
    /** Returns the pool index of the server for an unsigned hash. */
    int serverOf(int hash);

    /**
     * A live server.
     *
     * @param index the index in the pool
     * @param name the name that ketama hashes
     * @param weight the relative share of keys; at least 1
     */
    record Share(int index, String name, int weight) {}

    /** Selects a random server for each request and ignores weights. */
    static Ring random(List<Share> shares, RandomSource random) {
        return hash -> shares.get(random.nextInt(shares.size())).index();
    }

    /** Selects by hash modulo the total weight. */
    static Ring modula(List<Share> shares) {
        int[] row = shares.stream()
                .flatMapToInt(share ->
                        java.util.stream.IntStream.generate(share::index).limit(share.weight()))
                .toArray();
        return hash -> row[Integer.remainderUnsigned(hash, row.length)];
    }

    /**
     * Selects by consistent hashing, with about 160 points per server. A key belongs to the next point on the circle.
     */
    static Ring ketama(List<Share> shares) {
        return new Ketama(shares);
    }

    /** The ketama continuum, with the same points as libmemcached and twemproxy. */
    final class Ketama implements Ring {
        private static final int POINTS_OF_SERVER = 160;
        private static final int POINTS_OF_DIGEST = 4;
        /** Prevents the share of equally weighted servers from being rounded down. */
        private static final double ROUNDING = 0.0000000001;

        /** Sorted points with the sign bit flipped, so that a signed comparison gives unsigned order. */
        private final int[] points;

        private final int[] servers;

        Ketama(List<Share> shares) {
            int totalWeight = shares.stream().mapToInt(Share::weight).sum();
            MessageDigest md5 = KeyHash.md5();
            long[] laid = new long[0];
            for (Share share : shares) {
                int first = laid.length;
                int digests = digests(share.weight(), totalWeight, shares.size());
                laid = Arrays.copyOf(laid, first + digests * POINTS_OF_DIGEST);
                for (int i = 0; i < digests; i++) {
                    byte[] digest = md5.digest((share.name() + "-" + i).getBytes(StandardCharsets.UTF_8));
                    for (int part = 0; part < POINTS_OF_DIGEST; part++) {
                        long point = Bytes.intLe(digest, part * 4) ^ Integer.MIN_VALUE;
                        laid[first + i * POINTS_OF_DIGEST + part] = point << 32 | share.index();
                    }
                }
            }
            Arrays.sort(laid);
            points = Arrays.stream(laid).mapToInt(point -> (int) (point >> 32)).toArray();
            servers = Arrays.stream(laid).mapToInt(point -> (int) point).toArray();
        }

        /** Uses single precision like twemproxy, because one point more or less would move keys. */
        private static int digests(int weight, int totalWeight, int count) {
            float part = (float) weight / (float) totalWeight;
            return (int) Math.floor((float) (part * POINTS_OF_SERVER / POINTS_OF_DIGEST * count + ROUNDING));
        }

        @Override
        public int serverOf(int hash) {
            int wanted = hash ^ Integer.MIN_VALUE;
            int left = 0;
            int right = points.length;
            while (left < right) {
                int middle = (left + right) >>> 1;
                if (points[middle] < wanted) {
                    left = middle + 1;
                } else {
                    right = middle;
                }
            }
            return servers[right == points.length ? 0 : right];
        }
    }
}

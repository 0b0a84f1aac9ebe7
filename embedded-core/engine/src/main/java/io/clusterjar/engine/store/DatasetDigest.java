package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.HashFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import java.security.MessageDigest;

/**
 * Computes the digest of {@code DEBUG DIGEST}, bit for bit as Redis does. The result is independent of encodings and
 * key order.
 */
public final class DatasetDigest {
    private static final byte[] EXPIRES = Bytes.latin1("!!expire!!");

    private final MessageDigest hash;

    private final boolean marksFieldTtls;

    /** Creates a digest that covers the presence of hash field TTLs, as Redis' does. */
    public DatasetDigest() {
        this(ServerProfile.REDIS_7_2);
    }

    /** Creates the digest of a server version. Valkey's ignores hash field TTLs. */
    public DatasetDigest(ServerProfile profile) {
        marksFieldTtls = !profile.has(HashFeature.VALKEY_FIELD_EXPIRY);
        hash = Digests.of("SHA-1");
    }

    private DatasetDigest(MessageDigest hash) {
        this.hash = hash;
        this.marksFieldTtls = true;
    }

    /**
     * Returns a hash of the same data as {@link #of(Keyspace)}, for comparing nodes. It is faster to compute, because
     * it does not use SHA-1.
     */
    public static String fingerprint(Keyspace keys) {
        return new DatasetDigest(new FingerprintHash()).of(keys);
    }

    /** Returns the digest of all databases as 40 hexadecimal digits. */
    public String of(Keyspace keys) {
        Digest all = new Digest(hash, marksFieldTtls);
        for (int i = 0; i < keys.count(); i++) {
            Database db = keys.db(i);
            if (db.size() == 0) {
                continue;
            }
            all.mix(i);
            db.forEachWhile(entry -> {
                Digest keyDigest = new Digest(hash, marksFieldTtls);
                keyDigest.mix(entry.key());
                add(entry, keyDigest);
                all.xor(keyDigest.bytes());
                return true;
            });
        }
        return Bytes.hex(all.bytes());
    }

    /** Returns the digest of a value and the presence of a TTL, without the key, as 40 hexadecimal digits. */
    public String of(KeyEntry entry) {
        Digest digest = new Digest(hash, marksFieldTtls);
        add(entry, digest);
        return Bytes.hex(digest.bytes());
    }

    /** Returns the digest of a missing key. */
    public static String empty() {
        return "0".repeat(2 * Digest.LENGTH_BYTES);
    }

    private static void add(KeyEntry entry, Digest digest) {
        Value value = entry.value();
        TypeOps.of(value).digest(value, digest);
        if (entry.expireAtMs() != KeyEntry.NEVER) {
            digest.xor(EXPIRES);
        }
    }
}

package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RespClient;
import java.util.Arrays;

/**
 * Converts payloads and files between the RDB versions of redis-server and the embedded node. Only the version and the
 * checksum change.
 */
final class RedisDumps {
    static final int OLDER_VERSION = 10;

    private RedisDumps() {}

    /** Dumps {@code key} and converts the payload to the embedded RDB version. */
    static byte[] dump(RespClient client, String key) {
        byte[] reply = client.call(Bytes.latin1("DUMP"), Bytes.latin1(key));
        int start = 0;
        while (reply[start] != '\n') {
            start++;
        }
        return withVersion(Arrays.copyOfRange(reply, start + 1, reply.length - 2), RdbDialect.REDIS_7_2.version());
    }

    /** Restores an embedded node's payload and returns the server's reply. */
    static String restore(RespClient client, String key, byte[] payload) {
        return Bytes.text(client.call(
                Bytes.latin1("RESTORE"),
                Bytes.latin1(key),
                Bytes.latin1("0"),
                withVersion(payload, OLDER_VERSION),
                Bytes.latin1("REPLACE")));
    }

    static byte[] withVersion(byte[] payload, int version) {
        byte[] changed = payload.clone();
        int footer = changed.length - 10;
        Bytes.putShortLe(changed, footer, version);
        Bytes.putLongLe(changed, footer + 2, Crc64.update(0, changed, 0, footer + 2));
        return changed;
    }

    /** Converts an RDB file to version 10, which Redis 7.0 can load. */
    static byte[] downgradeFile(byte[] file) {
        byte[] changed = file.clone();
        System.arraycopy(Bytes.latin1("0010"), 0, changed, 5, 4);
        int sum = changed.length - 8;
        Bytes.putLongLe(changed, sum, Crc64.update(0, changed, 0, sum));
        return changed;
    }
}

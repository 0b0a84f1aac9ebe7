package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.PersistenceFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import java.util.Locale;

/**
 * The {@code REPLCONF} options that Redis 7.2 lacks. A node never offers a second connection for the RDB, so replicas
 * that support one fall back to a normal full resync, and no client is ever an RDB client.
 *
 * <p>{@code rdb-channel 1} is refused, and {@code rdb-no-compress} and {@code rdb-no-checksum} do not change the RDB.
 *
 * <p>{@code VALKEY_9_1} neither sends nor accepts {@code REPLCONF set-cluster-node-id}. It sends a functions-only RDB
 * in version 80 to every client.
 */
final class VersionedReplconf {
    private static final int VERSION_PARTS = 3;
    private static final int MAX_VERSION_PART = 255;

    private VersionedReplconf() {}

    /** Applies the option at {@code index}. Returns false if the profile does not have it. */
    static boolean apply(ServerProfile profile, ReplicaLink link, Args args, int index) {
        String option = args.text(index).toLowerCase(Locale.ROOT);
        boolean redis = profile.has(PersistenceFeature.RDB_CHANNEL_OPTIONS);
        boolean valkey = profile.has(PersistenceFeature.DUAL_CHANNEL_OPTIONS);
        if (option.equals("version") && profile.has(PersistenceFeature.REPLICA_VERSION)) {
            link.majorVersion(majorVersion(args.text(index + 1)));
        } else if (option.equals("rdb-channel") && (redis || valkey)) {
            if (Replicas.flag(args, index + 1)) {
                throw new CommandError("ERR REPLCONF rdb-channel is not supported; use PSYNC on one connection");
            }
        } else if ((option.equals("rdb-no-compress") || option.equals("rdb-no-checksum")) && redis) {
            Replicas.flag(args, index + 1); // saves CPU time only: the replica reads the RDB either way
        } else if (option.equals("main-ch-client-id") && redis) {
            throw new CommandError("ERR Unrecognized RDB client id: " + NumericArgs.parseLong(args, index + 1));
        } else if (option.equals("set-rdb-client-id") && valkey) {
            throw new CommandError("ERR Unrecognized RDB client id " + NumericArgs.parseLong(args, index + 1));
        } else {
            return false;
        }
        return true;
    }

    /** Validates {@code major.minor.patch}, in which an empty part counts as 0, and returns the first part. */
    private static int majorVersion(String text) {
        int[] parts = new int[VERSION_PARTS];
        int part = 0;
        boolean valid = true;
        for (int i = 0; i < text.length() && valid; i++) {
            char c = text.charAt(i);
            if (c == '.') {
                valid = ++part < VERSION_PARTS;
            } else {
                parts[part] = parts[part] * 10 + c - '0';
                valid = c >= '0' && c <= '9' && parts[part] <= MAX_VERSION_PART;
            }
        }
        if (!valid || part != VERSION_PARTS - 1) {
            throw new CommandError("ERR Unrecognized version format: " + text);
        }
        return parts[0];
    }
}

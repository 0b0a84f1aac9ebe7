package io.clusterjar.engine.site.upstream;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.RespValue;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a central server reports about itself. No ACL can deny {@code HELLO}. A server without it gets {@code INFO}.
 *
 * @param profile the oldest version that has the server's commands, else its newest one, or null if that is unknown
 */
record MasterIdentity(boolean isCluster, @Nullable ServerProfile profile) {
    static final MasterIdentity UNKNOWN = new MasterIdentity(false, null);

    private static final Pattern VERSION = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})");

    static MasterIdentity ofHello(RespValue reply) {
        List<RespValue> fields = reply instanceof RespValue.Array array ? array.elements() : List.of();
        return new MasterIdentity(
                field(fields, "mode").equals("cluster"), closest(field(fields, "server"), field(fields, "version")));
    }

    /** Reads the reply to {@code INFO cluster}. */
    static MasterIdentity ofInfo(RespValue reply) {
        return new MasterIdentity(
                reply instanceof RespValue.Bulk info && info.text().contains("cluster_enabled:1"), null);
    }

    private static String field(List<RespValue> fields, String name) {
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            if (fields.get(i) instanceof RespValue.Bulk key
                    && key.text().equals(name)
                    && fields.get(i + 1) instanceof RespValue.Bulk value) {
                return value.text();
            }
        }
        return "";
    }

    private static @Nullable ServerProfile closest(String server, String version) {
        ServerProfile closest = null;
        for (ServerProfile profile : ServerProfile.values()) {
            if (profile.serverName().equals(server) && (closest == null || rank(closest.version()) < rank(version))) {
                closest = profile;
            }
        }
        return closest;
    }

    private static int rank(String version) {
        Matcher parts = VERSION.matcher(version);
        return parts.lookingAt() ? Integer.parseInt(parts.group(1)) * 1000 + Integer.parseInt(parts.group(2)) : 0;
    }
}

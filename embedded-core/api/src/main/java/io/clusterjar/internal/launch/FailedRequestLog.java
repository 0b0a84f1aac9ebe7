package io.clusterjar.internal.launch;

import io.clusterjar.engine.core.FailedRequests;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The failed requests of a node's incarnations, by the version that rejected them. Used at safepoints. */
final class FailedRequestLog {
    private final Map<ServerProfile, FailedRequests> byProfile = new EnumMap<>(ServerProfile.class);

    /** Copies the requests of an incarnation. Repeating the call does not duplicate them. */
    void collect(RedisNode node) {
        FailedRequests requests =
                byProfile.computeIfAbsent(node.inspector().config().profile(), profile -> new FailedRequests());
        node.inspector().failedRequests().forEach(requests::add);
    }

    Map<ServerProfile, List<List<String>>> all() {
        Map<ServerProfile, List<List<String>>> all = new LinkedHashMap<>();
        byProfile.forEach((profile, requests) -> all.put(profile, requests.all()));
        return all;
    }
}

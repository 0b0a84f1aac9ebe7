package io.clusterjar.cli.api;

import io.clusterjar.engine.port.time.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The time for which the server may send nothing: the operation's own limit plus a margin. */
final class ReadTimeouts {
    private static final Duration MARGIN = Duration.ofSeconds(30);

    /** Also applies to an event stream, which has a heartbeat every 2s. */
    private static final Duration QUERY = Duration.ofSeconds(30);

    /** A change can wait 60s for another one, and then take 60s itself. */
    private static final Duration CHANGE = Duration.ofMinutes(2);

    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(60);

    /** The server's limit of a wait. It also applies to operations whose duration depends on the data. */
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private static final List<String> LONG_PATHS =
            List.of("/v1/reshard", "/v1/rebalance", "/v1/reset", "/v1/demo/next");

    private ReadTimeouts() {}

    static Duration of(String method, String pathAndQuery, @Nullable String body) {
        return limit(method, pathAndQuery.split("\\?", 2)[0], body).plus(MARGIN);
    }

    private static Duration limit(String method, String path, @Nullable String body) {
        if (method.equals("GET")) {
            return QUERY;
        }
        if (path.equals("/v1/await") && body != null) {
            return waitLimit(body);
        }
        return LONG_PATHS.contains(path) ? LONGEST : CHANGE;
    }

    private static Duration waitLimit(String body) {
        try {
            Duration timeout =
                    Durations.parse("timeout", Json.parse(body).path("timeout").asString(DEFAULT_WAIT.toString()));
            return timeout.compareTo(LONGEST) > 0 ? DEFAULT_WAIT : timeout;
        } catch (IOException | IllegalArgumentException rejectedByTheServer) {
            return DEFAULT_WAIT;
        }
    }
}

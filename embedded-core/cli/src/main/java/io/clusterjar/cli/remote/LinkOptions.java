package io.clusterjar.cli.remote;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterjar.cli.api.Json;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that restrict a network fault to some of the traffic. */
final class LinkOptions {
    @Option(names = "--one-way", order = 10, description = "Affect only the traffic that the first endpoints send.")
    private boolean oneWay;

    @Option(
            names = "--planes",
            paramLabel = "PLANE",
            split = ",",
            order = 11,
            description = "Affect only this traffic: client, bus or replication (default: all).")
    private List<String> planes = new ArrayList<>();

    /** Returns the body of a request for a network fault. */
    ObjectNode fault(String kind, List<String> a, List<String> b) {
        ObjectNode body = Json.object().put("kind", kind);
        body.set("a", Json.array(a));
        RemoteCommand.putIfGiven(body, "b", b);
        RemoteCommand.putIfGiven(body, "oneWay", oneWay);
        RemoteCommand.putIfGiven(body, "planes", planes);
        return body;
    }
}

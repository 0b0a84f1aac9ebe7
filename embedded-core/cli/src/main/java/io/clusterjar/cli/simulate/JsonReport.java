package io.clusterjar.cli.simulate;

import io.clusterjar.cli.api.Json;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import java.nio.file.Path;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The output of {@code simulate --json}. */
final class JsonReport {
    private JsonReport() {}

    /** Returns one line of JSON. */
    static String of(Outcome outcome) {
        ObjectNode root = Json.object()
                .put("passed", outcome.passed())
                .put("runs", outcome.runs())
                .put("failed", outcome.failures().size())
                .put("simulatedMs", outcome.simulated().toMillis())
                .put("elapsedMs", outcome.elapsed().toMillis())
                .put("remark", outcome.remark());
        outcome.unchecked().forEach(root.putArray("unchecked")::add);
        ObjectNode coverage = root.putObject("coverage");
        outcome.coverage().forEach(coverage::put);
        ArrayNode failures = root.putArray("failures");
        for (Failure failure : outcome.failures()) {
            ObjectNode node = describe(failures.addObject(), failure.run());
            Shrunk shrunk = failure.shrunk();
            if (shrunk == null) {
                node.putNull("shrunk");
            } else {
                describe(node.putObject("shrunk"), shrunk.after()).put("runs", shrunk.runs());
            }
            Path timeline = failure.timeline();
            node.put("timeline", timeline == null ? null : timeline.toString());
        }
        return Json.write(root);
    }

    private static ObjectNode describe(ObjectNode node, SeedResult run) {
        node.put("seed", run.seed())
                .put("invariant", run.violation().orElseThrow().invariant())
                .put("message", run.violation().orElseThrow().getMessage())
                .put("failedAtMs", run.violatedAt().toMillis())
                .put("replayLine", run.replayLine());
        ArrayNode plan = node.putArray("plan");
        run.plan().steps().forEach(step -> plan.add(step.toString()));
        return node;
    }
}

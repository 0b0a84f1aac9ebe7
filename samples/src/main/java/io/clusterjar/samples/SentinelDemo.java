package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Crashes a master that three sentinels monitor, and explains each step of the failover. Runs in virtual time. */
final class SentinelDemo {
    private static final long SEED = 1;
    private static final Duration DOWN_AFTER = Duration.ofSeconds(5);

    private SentinelDemo() {}

    /** Runs the demo. Returns true if the other two nodes end up as replicas of the new master. */
    static boolean run(PrintStream out) {
        out.println("SENTINEL. Shows how sentinels detect a crashed master, elect a leader and promote a replica.");
        out.println("One master has two replicas. Three sentinels use a quorum of 2 and a down-after period of 5s.");
        out.println("Times are virtual. Sentinel's event names are in brackets.");
        out.println();
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(2)
                .sentinels(3)
                .quorum(2)
                .downAfter(DOWN_AFTER)
                .startStepped(SEED)) {
            StepLog log = new StepLog(out, redis.clock());
            List<ClusterNode> nodes = redis.nodes();
            redis.listen((sentinel, event, message) -> explain(event, subject(nodes, message))
                    .ifPresent(text -> log.print("%s %s [%s]", sentinel, text, event)));
            ClusterNode old = redis.masterNamed("mymaster");
            log.print("%s, the master, crashes.", old.name());
            old.crash();
            ClusterNode next = redis.await().fastForward().masterOf("mymaster").isNot(old);
            Duration outage = log.elapsed();
            log.print("Clients that query a sentinel now get the address of %s.", next.name());
            old.restart();
            redis.await().fastForward().converged();
            log.print("%s has restarted and is a replica of %s.", old.name(), next.name());
            boolean asExpected = redis.replicasOf(next).size() == 2;
            out.printf("%nVERDICT%n");
            out.printf("  %s replaced %s after %s.%n", next.name(), old.name(), StepLog.seconds(outage));
            out.println(asExpected ? "  Both other nodes now replicate from the new master." : StepLog.UNEXPECTED);
            return asExpected;
        }
    }

    /** Describes the main events of a failover. Returns empty for the others. */
    private static Optional<String> explain(String event, String node) {
        return Optional.ofNullable(
                switch (event) {
                    case "+sdown" -> "gets no reply from " + node + " and marks it as subjectively down";
                    case "+odown" -> "reaches the quorum and marks " + node + " as objectively down";
                    case "+try-failover" -> "starts a leader election";
                    case "+vote-for-leader" -> "votes for a leader";
                    case "+elected-leader" -> "wins the election and leads the failover";
                    case "+selected-slave" -> "selects " + node + " for promotion";
                    case "+promoted-slave" -> "has promoted " + node;
                    case "+slave-reconf-done" -> "has pointed " + node + " at the new master";
                    case "+switch-master" -> "records the new master";
                    case "+convert-to-slave" -> "reconfigures " + node + " as a replica";
                    default -> null;
                });
    }

    /** Returns the name of the node in an event message of the form {@code TYPE NAME IP PORT ...}. */
    private static String subject(List<ClusterNode> nodes, String message) {
        List<String> fields = List.of(message.split(" ", -1));
        String address = fields.size() < 4 ? "" : fields.get(2) + ":" + fields.get(3);
        return nodes.stream()
                .filter(node -> node.address().equals(address))
                .map(ClusterNode::name)
                .findFirst()
                .orElse(message);
    }
}

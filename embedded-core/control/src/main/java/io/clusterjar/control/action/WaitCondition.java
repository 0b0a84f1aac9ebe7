package io.clusterjar.control.action;

import io.clusterjar.ClusterNode;
import java.util.List;
import java.util.stream.Stream;

/** The conditions of {@code POST /v1/await}. */
public enum WaitCondition {
    CLUSTER_OK(Subject.DEPLOYMENT, "every running node reports cluster_state:ok"),
    CONVERGED(Subject.DEPLOYMENT, "the deployment has converged"),
    REPLICATED(Subject.DEPLOYMENT, "the replicas have caught up"),
    MASTER_CHANGED(Subject.SHARD_AND_NODE, "another node has replaced {node} as the master"),
    MASTER_IS(Subject.SHARD_AND_NODE, "{node} is the master"),
    MASTER_KNOWN(Subject.SHARD, "a running node is the master"),
    RUNNING(Subject.NODE, "{node} is running"),
    DOWN(Subject.NODE, "{node} is down"),
    MASTER(Subject.NODE, "{node} is a master"),
    REPLICA(Subject.NODE, "{node} is a replica"),
    REPLICA_OF(Subject.TWO_NODES, "{node} is a replica of {other}"),
    NODE_CLUSTER_OK(Subject.NODE, "{node} reports cluster_state:ok"),
    CLUSTER_DOWN(Subject.NODE, "{node} reports cluster_state:fail"),
    SUSPECTED(Subject.NODE, "a running node marks {node} as PFAIL or FAIL"),
    SEES_FAILED(Subject.TWO_NODES, "{node} marks {other} as FAIL");

    private enum Subject {
        DEPLOYMENT,
        SHARD,
        SHARD_AND_NODE,
        NODE,
        TWO_NODES
    }

    private final Subject subject;
    private final String template;

    WaitCondition(Subject subject, String template) {
        this.subject = subject;
        this.template = template;
    }

    /** Returns the request fields that apply. */
    public List<String> fields() {
        Stream<String> own =
                switch (subject) {
                    case DEPLOYMENT -> Stream.of();
                    case SHARD -> Stream.of("key", "slot", "masterName");
                    case SHARD_AND_NODE -> Stream.of("node", "key", "slot", "masterName");
                    case NODE -> Stream.of("node");
                    case TWO_NODES -> Stream.of("node", "other");
                };
        return Stream.concat(own, Stream.of("timeout", "fastForward")).toList();
    }

    /** Returns the description of the action. {@code nodes} are the request's nodes, in order. */
    public String describe(List<ClusterNode> nodes) {
        String text = nodes.isEmpty()
                ? template
                : template.replace("{node}", nodes.get(0).name())
                        .replace("{other}", nodes.get(nodes.size() - 1).name());
        return "Wait until " + text;
    }
}

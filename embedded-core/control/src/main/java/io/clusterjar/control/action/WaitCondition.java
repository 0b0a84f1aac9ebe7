package io.clusterjar.control.action;

import io.clusterjar.ClusterNode;
import java.util.List;
import java.util.stream.Stream;

/** The conditions of {@code POST /v1/await}. */
public enum WaitCondition {
    CLUSTER_OK(Subject.DEPLOYMENT, "clusterOk", "every running node reports cluster_state:ok"),
    CONVERGED(Subject.DEPLOYMENT, "converged", "the deployment has converged"),
    REPLICATED(Subject.DEPLOYMENT, "replicated", "the replicas have caught up"),
    MASTER_CHANGED(Subject.SHARD_AND_NODE, "isNot", "another node has replaced {node} as the master"),
    MASTER_IS(Subject.SHARD_AND_NODE, "is", "{node} is the master"),
    MASTER_KNOWN(Subject.SHARD, "isKnown", "a running node is the master"),
    RUNNING(Subject.NODE, "isRunning", "{node} is running"),
    DOWN(Subject.NODE, "isDown", "{node} is down"),
    MASTER(Subject.NODE, "isMaster", "{node} is a master"),
    REPLICA(Subject.NODE, "isReplica", "{node} is a replica"),
    REPLICA_OF(Subject.TWO_NODES, "isReplicaOf", "{node} is a replica of {other}"),
    NODE_CLUSTER_OK(Subject.NODE, "isClusterOk", "{node} reports cluster_state:ok"),
    CLUSTER_DOWN(Subject.NODE, "isClusterDown", "{node} reports cluster_state:fail"),
    SUSPECTED(Subject.NODE, "until", "a running node marks {node} as PFAIL or FAIL"),
    SEES_FAILED(Subject.TWO_NODES, "seesFailed", "{node} marks {other} as FAIL");

    private enum Subject {
        DEPLOYMENT,
        SHARD,
        SHARD_AND_NODE,
        NODE,
        TWO_NODES
    }

    private final Subject subject;
    private final String method;
    private final String template;

    WaitCondition(Subject subject, String method, String template) {
        this.method = method;
        this.subject = subject;
        this.template = template;
    }

    /** Returns the method of the Java API that waits. */
    String method() {
        return method;
    }

    /** Returns the request fields that apply. */
    public List<String> fields() {
        Stream<String> own = switch (subject) {
            case DEPLOYMENT -> Stream.of();
            case SHARD -> Stream.of("key", "slot", "masterName");
            case SHARD_AND_NODE -> Stream.of("node", "key", "slot", "masterName");
            case NODE -> Stream.of("node");
            case TWO_NODES -> Stream.of("node", "other");
        };
        return Stream.concat(own, Stream.of("timeout", "fastForward")).toList();
    }

    /** Returns the description of the action. {@code nodes} are the request's nodes, in order. */
    String describe(List<ClusterNode> nodes) {
        String text = nodes.isEmpty()
                ? template
                : template.replace("{node}", nodes.getFirst().name())
                        .replace("{other}", nodes.getLast().name());
        return "Wait until " + text;
    }
}

package io.clusterjar;

/**
 * A network endpoint that faults can target: a {@link ServerNode} or a {@link ClientView}.
 *
 * @since 0.1.0
 */
public sealed interface Endpoint permits ServerNode, ClientView {
    /** Returns the name, which is unique within the deployment. */
    String name();

    /** Returns the deployment that this endpoint belongs to. */
    RedisDeployment deployment();
}

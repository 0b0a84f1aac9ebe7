package io.clusterjar.junit5;

import io.clusterjar.junit5.internal.Libraries;
import io.clusterjar.simulation.Run;

/** Resolves Jedis parameters of simulated tests. Loaded only when a test has one. */
final class SimulatedJedisParameters {
    private SimulatedJedisParameters() {}

    static AutoCloseable resolve(ParameterRequest request, Run run) {
        SimulatedJedis plain = SimulatedJedis.in(run.cluster());
        SimulatedJedis jedis =
                request.view().map(view -> plain.named(view.name())).orElse(plain);
        return switch (request.type().getSimpleName()) {
            case "Jedis" ->
                jedis.jedis(request.node()
                        .orElseThrow(() -> request.error(
                                "select a node with @Master(\"key\"), @Replica(\"key\") or @Node(\"node-1\")")));
            case "JedisCluster" -> jedis.jedisCluster();
            default ->
                Libraries.hasClass(request.type(), "redis.clients.jedis.RedisClusterClient")
                        ? jedis.clusterClient()
                        : jedis.jedisCluster();
        };
    }
}

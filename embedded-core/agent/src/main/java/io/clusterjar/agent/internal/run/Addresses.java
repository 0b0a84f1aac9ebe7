package io.clusterjar.agent.internal.run;

import io.clusterjar.RedisDeployment;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.RedisAddresses;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.SeedAddress;
import java.util.List;
import java.util.Optional;

/** The addresses of a deployment at the start of a run. */
record Addresses(DeploymentType type, List<String> nodes, Optional<String> masterName, Optional<String> password)
        implements RedisAddresses {
    static Addresses of(RedisDeployment deployment) {
        ConnectionInfo info = ConnectionInfo.of(deployment);
        DeploymentType type = DeploymentType.valueOf(info.mode().name());
        List<String> nodes =
                info.entryPoints().stream().map(SeedAddress::address).toList();
        return new Addresses(
                type,
                type == DeploymentType.STANDALONE ? nodes.subList(0, 1) : nodes,
                info.masterNames().stream().findFirst(),
                Optional.ofNullable(info.credentials().passwordOrNull()));
    }
}

package io.clusterjar.frameworks;

import io.clusterjar.ClientView;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StableEndpoint;
import io.clusterjar.access.Handles;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a client connects to a deployment.
 *
 * @param seeds the primary or configuration endpoint if there is one, and otherwise all nodes, masters first
 * @param masterNames empty without Sentinel
 * @param sentinels empty without Sentinel
 */
public record ConnectionInfo(
        DeploymentMode mode,
        List<SeedAddress> seeds,
        ClientCredentials credentials,
        List<String> masterNames,
        List<SeedAddress> sentinels,
        ClientCredentials sentinelCredentials) {
    public static ConnectionInfo of(RedisDeployment deployment) {
        return of(deployment, null);
    }

    /** @param view the client's view, or null for the servers' own addresses */
    public static ConnectionInfo of(RedisDeployment deployment, @Nullable ClientView view) {
        DeploymentMode mode = DeploymentMode.of(deployment);
        List<StableEndpoint> endpoints = deployment.stableEndpoints();
        List<SeedAddress> seeds = parse(
                endpoints.isEmpty()
                        ? (view == null ? deployment.addresses() : view.addresses()).stream()
                        : Stream.of(
                                view == null
                                        ? endpoints.getFirst().address()
                                        : endpoints.getFirst().addressIn(view)));
        ClientCredentials credentials = ClientCredentials.of(deployment.username(), deployment.password());
        if (mode != DeploymentMode.SENTINEL) {
            return new ConnectionInfo(mode, seeds, credentials, List.of(), List.of(), ClientCredentials.of(null, null));
        }
        EmbeddedSentinel redis = (EmbeddedSentinel) deployment;
        return new ConnectionInfo(
                mode,
                seeds,
                credentials,
                redis.masterNames(),
                parse(redis.sentinels().stream()
                        .map(server -> view == null ? server.address() : view.addressOf(server))),
                ClientCredentials.of(redis.sentinelUsername(), redis.sentinelPassword()));
    }

    /** Returns a copy with one other seed. */
    public ConnectionInfo withSeed(SeedAddress seed) {
        return new ConnectionInfo(mode, List.of(seed), credentials, masterNames, sentinels, sentinelCredentials);
    }

    private static List<SeedAddress> parse(Stream<String> addresses) {
        return addresses.map(SeedAddress::parse).toList();
    }

    /** Returns false if a configuration file or {@code tls(certificate, key, ca)} names the server certificate. */
    public static boolean certificateNamesHost(RedisDeployment deployment) {
        return !Handles.deployment(deployment).imported().hasCertificate();
    }

    /** Returns the master that a Sentinel client asks for by default. */
    public String masterName() {
        return masterNames.getFirst();
    }

    /** Returns the addresses that a client of this topology is configured with: the sentinels, or else the seeds. */
    public List<SeedAddress> entryPoints() {
        return sentinels.isEmpty() ? seeds : sentinels;
    }
}

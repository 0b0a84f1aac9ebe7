package io.clusterjar.junit5;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StableEndpoint;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.MasterSuccessor;
import io.clusterjar.frameworks.RedisLibrary;
import io.clusterjar.frameworks.SeedAddress;
import io.clusterjar.frameworks.recovery.ClientRecovery;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** Resolves client parameters. Types are matched by name, so the client libraries are optional. */
final class ClientParameters {
    private static final String JEDIS = "redis.clients.jedis.";
    private static final String LETTUCE = "io.lettuce.core.";

    /** The kind of deployment that a client type supports. */
    private enum ClientKind {
        CLUSTER,
        STANDALONE,
        SENTINEL,
        /** A cluster, a single node, or a Sentinel master. */
        BOTH,
        /** A single node or a Sentinel master. */
        MASTER
    }

    private record ClientType(ClientKind kind, RedisLibrary library) {}

    private static final Map<String, ClientType> CLIENT_TYPES = Map.ofEntries(
            Map.entry(JEDIS + "JedisCluster", new ClientType(ClientKind.CLUSTER, RedisLibrary.JEDIS)),
            Map.entry(JEDIS + "RedisClusterClient", new ClientType(ClientKind.CLUSTER, RedisLibrary.JEDIS)),
            Map.entry(JEDIS + "UnifiedJedis", new ClientType(ClientKind.BOTH, RedisLibrary.JEDIS)),
            Map.entry(JEDIS + "RedisClient", new ClientType(ClientKind.STANDALONE, RedisLibrary.JEDIS)),
            Map.entry(JEDIS + "JedisPooled", new ClientType(ClientKind.STANDALONE, RedisLibrary.JEDIS)),
            Map.entry(JEDIS + "JedisSentineled", new ClientType(ClientKind.SENTINEL, RedisLibrary.JEDIS)),
            Map.entry(JEDIS + "RedisSentinelClient", new ClientType(ClientKind.SENTINEL, RedisLibrary.JEDIS)),
            Map.entry(JEDIS + "Jedis", new ClientType(ClientKind.STANDALONE, RedisLibrary.JEDIS)),
            Map.entry(LETTUCE + "cluster.RedisClusterClient", new ClientType(ClientKind.CLUSTER, RedisLibrary.LETTUCE)),
            Map.entry(
                    LETTUCE + "cluster.api.StatefulRedisClusterConnection",
                    new ClientType(ClientKind.CLUSTER, RedisLibrary.LETTUCE)),
            Map.entry(
                    LETTUCE + "cluster.api.sync.RedisAdvancedClusterCommands",
                    new ClientType(ClientKind.CLUSTER, RedisLibrary.LETTUCE)),
            Map.entry(LETTUCE + "RedisClient", new ClientType(ClientKind.MASTER, RedisLibrary.LETTUCE)),
            Map.entry(LETTUCE + "api.StatefulRedisConnection", new ClientType(ClientKind.MASTER, RedisLibrary.LETTUCE)),
            Map.entry(LETTUCE + "api.sync.RedisCommands", new ClientType(ClientKind.MASTER, RedisLibrary.LETTUCE)),
            Map.entry(
                    LETTUCE + "masterreplica.StatefulRedisMasterReplicaConnection",
                    new ClientType(ClientKind.SENTINEL, RedisLibrary.LETTUCE)),
            Map.entry("org.redisson.api.RedissonClient", new ClientType(ClientKind.BOTH, RedisLibrary.REDISSON)));

    private ClientParameters() {}

    static boolean isClient(ParameterContext parameter) {
        return CLIENT_TYPES.containsKey(parameter.getParameter().getType().getName());
    }

    /** Resolves one client per type and view in each context. */
    static Object resolve(ParameterRequest request) {
        ClientType clientType = CLIENT_TYPES.get(request.type().getName());
        if (clientType == null) {
            throw request.error("is not a supported client type");
        }
        boolean onClock = request.isOnClusterClock();
        if (onClock && clientType.library() != RedisLibrary.LETTUCE) {
            throw request.unsupportedOnClusterClock();
        }
        ClientView view = request.view().orElse(null);
        ConnectionInfo info = ConnectionInfo.of(request.deployment(), view);
        String master = master(request, clientType.kind(), info);
        List<SeedAddress> addresses = master.isEmpty() ? addresses(request, clientType.kind(), info) : info.sentinels();
        checkCodec(request);
        ClientRequest clientRequest = new ClientRequest(
                request.deployment(),
                request.type(),
                request.isCluster()
                        && clientType.kind() != ClientKind.STANDALONE
                        && clientType.kind() != ClientKind.MASTER,
                addresses,
                info.credentials(),
                master,
                info.sentinelCredentials(),
                request.deployment().usesTls() ? request.deployment().tls() : null,
                master.isEmpty() ? null : new MasterSuccessor(request.deployment(), master, view),
                unreachablePorts(request.deployment(), view),
                onClock ? request.deployment().clock() : null);
        String name =
                request.type().getName() + " of " + master + " at " + addresses + (onClock ? " on its clock" : "");
        return request.scope()
                .getOrCompute(name, ClientResource.class, () -> create(request, clientType, clientRequest))
                .value();
    }

    private static Supplier<Set<Integer>> unreachablePorts(RedisDeployment deployment, @Nullable ClientView view) {
        return () -> deployment.nodes().stream()
                .filter(node -> !Handles.server(node).isReachableFrom(view == null ? null : view.name()))
                .map(node -> view == null ? node.port() : view.portOf(node))
                .collect(Collectors.toSet());
    }

    /** Returns the Sentinel master name for the client, or an empty string if it does not use Sentinel. */
    private static String master(ParameterRequest request, ClientKind kind, ConnectionInfo info) {
        if (kind == ClientKind.SENTINEL) {
            request.sentinelDeployment();
        }
        if (info.mode() != DeploymentMode.SENTINEL) {
            return "";
        }
        if (kind == ClientKind.CLUSTER) {
            throw request.error("requires a cluster, but " + request.source() + " starts a Sentinel deployment");
        }
        boolean singleNode = kind == ClientKind.STANDALONE || request.selectsFixedNode();
        if (singleNode && kind == ClientKind.SENTINEL) {
            throw request.error("is a Sentinel client; remove @Node or @Replica");
        }
        return singleNode ? "" : request.masterName().orElse(info.masterName());
    }

    private static List<SeedAddress> addresses(ParameterRequest request, ClientKind kind, ConnectionInfo info) {
        if (kind == ClientKind.CLUSTER) {
            request.cluster(request.type().getSimpleName(), "use a standalone client");
        }
        Optional<StableEndpoint> named = request.namedEndpoint();
        if (named.isPresent()) {
            return List.of(SeedAddress.parse(named.get().address()));
        }
        boolean singleNode = kind == ClientKind.STANDALONE || kind == ClientKind.MASTER;
        Optional<ClusterNode> node = request.node();
        if (request.isCluster() && singleNode && node.isEmpty()) {
            throw request.error("is a single-node client, but " + request.source()
                    + " starts a cluster; select a node with @Master(\"key\"), @Replica(\"key\") or"
                    + " @Node(\"node-1\"), or use a cluster client");
        }
        if (request.isCluster() && !singleNode && node.isPresent()) {
            throw request.error("is a cluster client; remove @Master, @Replica or @Node");
        }
        return node.map(selected -> List.of(SeedAddress.parse(selected.address())))
                .orElseGet(info::seeds);
    }

    /** Rejects Lettuce connections with a codec other than {@code String}. */
    private static void checkCodec(ParameterRequest request) {
        if (request.parameter().getParameterizedType() instanceof ParameterizedType type) {
            boolean allStrings =
                    Arrays.stream(type.getActualTypeArguments()).allMatch(ClientParameters::isStringCompatible);
            if (!allStrings) {
                throw request.error("supports only String keys and values; inject the client to use another codec");
            }
        }
    }

    private static boolean isStringCompatible(Type type) {
        return type == String.class || type == Object.class || !(type instanceof Class<?>);
    }

    private static ClientResource create(ParameterRequest request, ClientType clientType, ClientRequest clientRequest) {
        requireSupported(request);
        try {
            ClientLibrary.Client client = library(clientType.library()).create(clientRequest);
            return new ClientResource(client, request.registerIfShared(client.recovery()));
        } catch (LinkageError e) {
            throw linkageFailure(request, e);
        }
    }

    /** Throws if the library of a client parameter is too old. Call it before loading a class that uses the library. */
    static void requireSupported(ParameterRequest request) {
        try {
            libraryOf(request).requireSupported(request.type());
        } catch (IllegalStateException e) {
            throw request.error(Objects.requireNonNull(e.getMessage()));
        }
    }

    /** Explains why the library of a client parameter could not be linked. */
    static ParameterResolutionException linkageFailure(ParameterRequest request, LinkageError error) {
        RedisLibrary library = libraryOf(request);
        return new ParameterResolutionException(
                "parameter " + request.parameter() + ": a dependency of " + library.describe(request.type())
                        + " is missing from the class path, or a version is unsupported; " + library.requirement()
                        + ": " + error,
                error);
    }

    private static RedisLibrary libraryOf(ParameterRequest request) {
        return Objects.requireNonNull(CLIENT_TYPES.get(request.type().getName()))
                .library();
    }

    /** Uses a switch, because constructor references would load every library. */
    private static ClientLibrary library(RedisLibrary library) {
        return switch (library) {
            case JEDIS -> new JedisClients();
            case LETTUCE -> new LettuceClients();
            case REDISSON -> new RedissonClients();
        };
    }

    /** A stored resource that JUnit closes with its context. */
    @SuppressWarnings("deprecation")
    private record ClientResource(ClientLibrary.Client client, ClientRecovery.@Nullable Registration registration)
            implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        Object value() {
            return client.value();
        }

        @Override
        public void close() {
            boolean interrupted = Thread.interrupted(); // Lettuce and Redisson would abandon their shutdown.
            try (registration) {
                client.cleanup().close();
            } catch (Exception e) {
                throw new IllegalStateException("Failed to close the injected client " + client.value(), e);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}

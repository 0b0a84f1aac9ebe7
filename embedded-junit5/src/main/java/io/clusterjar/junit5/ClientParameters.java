package io.clusterjar.junit5;

import io.clusterjar.Backstage;
import io.clusterjar.ClientView;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.integration.MasterSuccessor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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
    private enum Side {
        CLUSTER,
        STANDALONE,
        SENTINEL,
        /** A cluster, a single node, or a Sentinel master. */
        BOTH,
        /** A single node or a Sentinel master. */
        MASTER
    }

    /** An enum instead of constructor references, which would load every library eagerly. */
    private enum Library {
        JEDIS,
        LETTUCE,
        REDISSON
    }

    private record Known(Side side, Library library) {}

    private static final Map<String, Known> KNOWN = Map.ofEntries(
            Map.entry(JEDIS + "JedisCluster", new Known(Side.CLUSTER, Library.JEDIS)),
            Map.entry(JEDIS + "RedisClusterClient", new Known(Side.CLUSTER, Library.JEDIS)),
            Map.entry(JEDIS + "UnifiedJedis", new Known(Side.BOTH, Library.JEDIS)),
            Map.entry(JEDIS + "RedisClient", new Known(Side.STANDALONE, Library.JEDIS)),
            Map.entry(JEDIS + "JedisPooled", new Known(Side.STANDALONE, Library.JEDIS)),
            Map.entry(JEDIS + "JedisSentineled", new Known(Side.SENTINEL, Library.JEDIS)),
            Map.entry(JEDIS + "RedisSentinelClient", new Known(Side.SENTINEL, Library.JEDIS)),
            Map.entry(JEDIS + "Jedis", new Known(Side.STANDALONE, Library.JEDIS)),
            Map.entry(LETTUCE + "cluster.RedisClusterClient", new Known(Side.CLUSTER, Library.LETTUCE)),
            Map.entry(LETTUCE + "cluster.api.StatefulRedisClusterConnection", new Known(Side.CLUSTER, Library.LETTUCE)),
            Map.entry(
                    LETTUCE + "cluster.api.sync.RedisAdvancedClusterCommands",
                    new Known(Side.CLUSTER, Library.LETTUCE)),
            Map.entry(LETTUCE + "RedisClient", new Known(Side.MASTER, Library.LETTUCE)),
            Map.entry(LETTUCE + "api.StatefulRedisConnection", new Known(Side.MASTER, Library.LETTUCE)),
            Map.entry(LETTUCE + "api.sync.RedisCommands", new Known(Side.MASTER, Library.LETTUCE)),
            Map.entry(
                    LETTUCE + "masterreplica.StatefulRedisMasterReplicaConnection",
                    new Known(Side.SENTINEL, Library.LETTUCE)),
            Map.entry("org.redisson.api.RedissonClient", new Known(Side.BOTH, Library.REDISSON)));

    private ClientParameters() {}

    static boolean isClient(ParameterContext parameter) {
        return KNOWN.containsKey(parameter.getParameter().getType().getName());
    }

    /** Resolves one client per type and view in each context. */
    static Object resolve(ParameterRequest request) {
        Known known = KNOWN.get(request.type().getName());
        if (known == null) {
            throw request.wrong("is not a supported client type");
        }
        String master = master(request, known.side());
        List<String> addresses = master.isEmpty() ? addresses(request, known.side()) : sentinels(request);
        checkCodec(request);
        ClientRequest wanted = new ClientRequest(
                request.type(),
                request.isCluster() && known.side() != Side.STANDALONE && known.side() != Side.MASTER,
                addresses,
                request.deployment().password(),
                master,
                request.deployment() instanceof EmbeddedSentinel redis ? redis.sentinelPassword() : "",
                request.deployment().usesTls() ? request.deployment().tls() : null,
                successor(request, master),
                unreachablePorts(request));
        ExtensionContext context = request.context();
        String key = Deployments.key(request.type().getName() + " of " + master + " at " + addresses, context);
        return Deployments.computed(context, key, Running.class, () -> create(request, known, wanted))
                .value();
    }

    private static @Nullable MasterSuccessor successor(ParameterRequest request, String master) {
        if (master.isEmpty()) {
            return null;
        }
        return new MasterSuccessor(
                (EmbeddedSentinel) request.deployment(), master, request.view().orElse(null));
    }

    private static Supplier<Set<Integer>> unreachablePorts(ParameterRequest request) {
        RedisDeployment deployment = request.deployment();
        ClientView view = request.view().orElse(null);
        return () -> deployment.nodes().stream()
                .filter(node -> !Backstage.isReachable(node, view))
                .map(node -> view == null ? node.port() : view.portOf(node))
                .collect(Collectors.toSet());
    }

    /** Returns the Sentinel master name for the client, or an empty string if it does not use Sentinel. */
    private static String master(ParameterRequest request, Side side) {
        if (!(request.deployment() instanceof EmbeddedSentinel redis)) {
            if (side == Side.SENTINEL) {
                throw request.wrong("requires sentinels, but " + request.source() + " starts none; use @RedisSentinel");
            }
            return "";
        }
        if (side == Side.CLUSTER) {
            throw request.wrong("requires a cluster, but " + request.source() + " starts a Sentinel deployment");
        }
        boolean toANode = side == Side.STANDALONE || request.isOfANode();
        if (toANode && side == Side.SENTINEL) {
            throw request.wrong("is a Sentinel client; remove @Node or @Replica");
        }
        return toANode ? "" : request.masterName().orElse(redis.masterNames().get(0));
    }

    private static List<String> sentinels(ParameterRequest request) {
        EmbeddedSentinel redis = (EmbeddedSentinel) request.deployment();
        return request.view()
                .map(view -> redis.sentinels().stream().map(view::addressOf).toList())
                .orElseGet(redis::sentinelAddresses);
    }

    private static List<String> addresses(ParameterRequest request, Side side) {
        boolean toANode = side == Side.STANDALONE || side == Side.MASTER;
        if (request.isCluster() && toANode) {
            // A single-node client of a cluster needs a node qualifier.
            return List.of(request.node()
                    .orElseThrow(() -> request.wrong("is a single-node client, but " + request.source()
                            + " starts a cluster; select a node with @Master(\"key\"), @Replica(\"key\") or"
                            + " @Node(\"node-1\"), or use a cluster client"))
                    .address());
        }
        if (side == Side.CLUSTER) {
            request.cluster(request.type().getSimpleName(), "use a standalone client");
        }
        if (request.isCluster() && request.node().isPresent()) {
            throw request.wrong("is a cluster client; remove @Master, @Replica or @Node");
        }
        return request.view()
                .map(view -> view.addresses())
                .or(() -> request.node().map(node -> List.of(node.address())))
                .orElseGet(request.deployment()::addresses);
    }

    /** Rejects Lettuce connections with a codec other than {@code String}. */
    private static void checkCodec(ParameterRequest request) {
        if (request.parameter().getParameterizedType() instanceof ParameterizedType type) {
            boolean texts = Arrays.stream(type.getActualTypeArguments()).allMatch(ClientParameters::isText);
            if (!texts) {
                throw request.wrong("supports only String keys and values; inject the client to use another codec");
            }
        }
    }

    private static boolean isText(Type type) {
        return type == String.class || type == Object.class || !(type instanceof Class<?>);
    }

    private static Running create(ParameterRequest request, Known known, ClientRequest wanted) {
        try {
            return new Running(library(known.library()).create(wanted));
        } catch (LinkageError e) {
            throw new ParameterResolutionException(
                    "parameter " + request.parameter()
                            + ": the client library or one of its dependencies is missing from the class path"
                            + " or has an unsupported version: " + e,
                    e);
        }
    }

    private static ClientLibrary library(Library library) {
        return switch (library) {
            case JEDIS -> new JedisClients();
            case LETTUCE -> new LettuceClients();
            case REDISSON -> new RedissonClients();
        };
    }

    /** A stored resource that JUnit closes with its context. */
    @SuppressWarnings("deprecation")
    private record Running(ClientLibrary.Client client)
            implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        Object value() {
            return client.value();
        }

        @Override
        public void close() {
            try {
                client.end().close();
            } catch (Exception e) {
                throw new IllegalStateException("Failed to close the injected client " + client.value(), e);
            }
        }
    }
}

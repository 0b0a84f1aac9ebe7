package io.clusterjar.frameworks;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodeData;
import io.clusterjar.engine.store.Database;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Something that an application can set up on an embedded master, and a cleanup can remove.
 *
 * @param name has one character for each byte
 */
record SetUpItem(Kind kind, String name) {
    /** Bounds the time and memory that large initial data costs. */
    private static final int MAX_KEYS = 100_000;

    /** Settings that follow the role of a node. */
    private static final Set<String> ROLE_SETTINGS = Set.of("replicaof", "slaveof");

    enum Kind {
        KEY("key"),
        SCRIPT("script"),
        LIBRARY("function library"),
        SETTING("setting"),
        USER("ACL user");

        final String noun;

        Kind(String noun) {
            this.noun = noun;
        }
    }

    /** Returns what the running masters have now. */
    static Set<SetUpItem> allOf(Deployment deployment) {
        if (deployment.isClosed() || deployment.usesRedisServer()) {
            return Set.of();
        }
        return deployment.query(() -> {
            List<ManagedNode> masters = masters(deployment);
            Set<SetUpItem> items = withoutKeys(masters);
            int limit = items.size() + MAX_KEYS;
            for (ManagedNode master : masters) {
                long nowMs = master.redisNode().data().env().clock().nowMs();
                for (Database database :
                        master.redisNode().data().dataset().databases().all()) {
                    database.forEachWhile(entry -> {
                        boolean fits = items.size() < limit;
                        if (fits && !entry.isExpired(nowMs)) {
                            items.add(new SetUpItem(Kind.KEY, new String(entry.key(), StandardCharsets.ISO_8859_1)));
                        }
                        return fits;
                    });
                }
            }
            return items;
        });
    }

    /** Returns the items that no running master has now. */
    static List<SetUpItem> missing(Set<SetUpItem> items, Deployment deployment) {
        return deployment.query(() -> {
            List<ManagedNode> masters = masters(deployment);
            Set<SetUpItem> present = withoutKeys(masters);
            return items.stream()
                    .filter(item -> item.kind == Kind.KEY
                            ? masters.stream()
                                    .noneMatch(it -> it.redisNode().data().storesKey(item.bytes()))
                            : !present.contains(item))
                    .toList();
        });
    }

    byte[] bytes() {
        return name.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static List<ManagedNode> masters(Deployment deployment) {
        return deployment.nodes().stream()
                .filter(node -> node.managedNode().state() != ManagedNode.State.DOWN && node.isMaster())
                .map(Server::managedNode)
                .toList();
    }

    private static Set<SetUpItem> withoutKeys(List<ManagedNode> masters) {
        Set<SetUpItem> items = new LinkedHashSet<>();
        for (ManagedNode master : masters) {
            NodeData data = master.redisNode().data();
            data.scriptNames().forEach(name -> items.add(new SetUpItem(Kind.SCRIPT, name)));
            data.dataset().libraries().names().forEach(name -> items.add(new SetUpItem(Kind.LIBRARY, name)));
            data.userNames().forEach(name -> items.add(new SetUpItem(Kind.USER, name)));
            addChangedSettings(master.definition().config(), data.env().config(), items);
        }
        return items;
    }

    private static void addChangedSettings(ServerConfig initial, ServerConfig current, Set<SetUpItem> items) {
        Map<String, String> initialValues = new HashMap<>();
        initial.get(List.of("*"), initialValues::put);
        current.get(List.of("*"), (name, value) -> {
            if (!value.equals(initialValues.get(name)) && !ROLE_SETTINGS.contains(name)) {
                items.add(new SetUpItem(Kind.SETTING, name));
            }
        });
    }
}

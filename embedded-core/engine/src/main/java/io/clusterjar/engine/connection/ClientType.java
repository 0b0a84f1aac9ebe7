package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Connection;
import java.util.Locale;

/** The {@code TYPE} filter of {@code CLIENT LIST} and {@code CLIENT KILL}. */
enum ClientType {
    NORMAL,
    MASTER,
    REPLICA,
    PUBSUB;

    static ClientType of(Connection client) {
        return switch (client.kind()) {
            case MASTER -> MASTER;
            case REPLICA -> REPLICA;
            case CLIENT, IN_PROCESS, NODE -> client.subscriptions() > 0 ? PUBSUB : NORMAL;
        };
    }

    static ClientType parse(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "normal" -> NORMAL;
            case "master" -> MASTER;
            case "slave", "replica" -> REPLICA;
            case "pubsub" -> PUBSUB;
            default -> throw new CommandError("ERR Unknown client type '" + name + "'");
        };
    }
}

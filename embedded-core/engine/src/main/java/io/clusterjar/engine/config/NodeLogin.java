package io.clusterjar.engine.config;

import java.util.List;

/** The {@code AUTH} commands of one node at another, as byte strings. A command is empty if there is no password. */
public final class NodeLogin {
    private NodeLogin() {}

    /** Returns the command for {@code masteruser} and {@code masterauth}. */
    public static List<String> ofReplica(ServerConfig config) {
        return auth(config.text(ConfigKey.MASTERUSER), config.text(ConfigKey.MASTERAUTH));
    }

    /** Returns the command for work that Redis does through an internal connection, or with an operator's login. */
    public static List<String> ofOperator(ServerConfig config) {
        List<String> login = config.imported().operator();
        return login.isEmpty() ? ofReplica(config) : auth(login.get(0), login.get(1));
    }

    private static List<String> auth(String user, String password) {
        if (password.isEmpty()) {
            return List.of();
        }
        return user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password);
    }
}

package io.clusterjar.internal.launch;

import io.clusterjar.engine.acl.AclRuleException;
import io.clusterjar.engine.acl.AclSyntax;
import io.clusterjar.engine.acl.AnyCommand;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The default user with which a server will start. */
public final class DefaultUser {
    private DefaultUser() {}

    /** Returns true if that user has {@code nopass}, which is what activates protected mode. */
    public static boolean isNoPass(ServerConfig config) {
        String acl = config.imported().acl();
        if (acl == null && !config.text(ConfigKey.ACLFILE).isEmpty()) {
            // Only the server reads this file. Its replicas have a password if the default user needs one.
            return config.text(ConfigKey.MASTERAUTH).isEmpty();
        }
        Stream<List<String>> definitions = acl == null
                ? config.users().stream().map(user -> Objects.requireNonNullElse(AclSyntax.split(user), List.of()))
                : acl.lines()
                        .map(line -> List.of(line.strip().split(" +", -1)))
                        .filter(words -> words.get(0).equals("user"))
                        .map(words -> words.subList(1, words.size()));
        return definitions
                .filter(words -> words.indexOf(Users.DEFAULT) == 0)
                .findFirst()
                .map(words -> isNoPass(words.subList(1, words.size())))
                .orElse(acl != null || config.text(ConfigKey.REQUIREPASS).isEmpty());
    }

    private static boolean isNoPass(List<String> rules) {
        Users users = new Users(AnyCommand.INSTANCE, () -> false);
        try {
            users.define(Users.DEFAULT, rules);
            return users.defaultUser().isNoPass();
        } catch (AclRuleException reportedByTheStart) {
            return false;
        }
    }
}

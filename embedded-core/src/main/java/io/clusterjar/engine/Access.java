package io.clusterjar.engine;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.acl.RuledCommands;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.net.Address;

/** Who may come in: the users, of whom the first has {@code requirepass} as his password. */
public final class Access {
    /** What strangers are told while {@code protected-mode} keeps them out. */
    static final String PROTECTED =
            "DENIED Redis is running in protected mode because protected mode is enabled and no password is "
                    + "set for the default user. In this mode connections are only accepted from the loopback "
                    + "interface. If you want to connect from external computers to Redis you may adopt one of the "
                    + "following solutions: 1) Just disable protected mode sending the command 'CONFIG SET "
                    + "protected-mode no' from the loopback interface by connecting to Redis from the same host the "
                    + "server is running, however MAKE SURE Redis is not publicly accessible from internet if you do "
                    + "so. Use CONFIG REWRITE to make this change permanent. 2) Alternatively you can just disable the"
                    + " protected mode by editing the Redis configuration file, and setting the protected mode option "
                    + "to 'no', and then restarting the server. 3) If you started the server manually just for "
                    + "testing, restart it with the '--protected-mode no' option. 4) Setup a an authentication "
                    + "password for the default user. NOTE: You only need to do one of the above things in order for "
                    + "the server to start accepting connections from the outside.";

    /** The reply to {@code AUTH} with wrong credentials. */
    public static final String WRONGPASS = "WRONGPASS invalid username-password pair or user is disabled.";

    /** The reply to {@code AUTH password} if the default user has no password. */
    public static final String NO_PASSWORD_CONFIGURED =
            "ERR AUTH <password> called without any password configured for the default user. Are "
                    + "you sure your configuration is correct?";

    private final ServerConfig config;
    private final Users users;

    Access(ServerConfig config, RuledCommands commands) {
        this.config = config;
        users = new Users(
                commands, () -> config.text(ConfigKey.ACL_PUBSUB_DEFAULT).equals("allchannels"));
        config.onChange(ConfigKey.REQUIREPASS, this::requirePassword);
        requirePassword();
    }

    /** Gives the first user the password that {@code requirepass} says, or none. */
    private void requirePassword() {
        users.requirePassword(config.text(ConfigKey.REQUIREPASS));
    }

    /** Who can come in, and what each may do. */
    public Users users() {
        return users;
    }

    /** Whether a client must say who it is before anything else. */
    public boolean isGuarded() {
        return !users.first().needsNoPassword() || !users.first().isOn();
    }

    /**
     * Whether clients may come in {@code from} there at all: without a password {@code protected-mode} admits those of
     * this machine only.
     */
    boolean admits(Address from) {
        return from.isLoopback() || !users.first().needsNoPassword() || !config.flag(ConfigKey.PROTECTED_MODE);
    }
}

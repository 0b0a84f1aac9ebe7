package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.settings.AclImport.Login;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The logins of a test's server that has a configuration or ACL file. A login between servers is used as its file has
 * it, apart from {@code password(..)}. The deployment supplies it only if that file is not loaded. Used once, by one
 * thread.
 */
final class FileLogins {
    /**
     * The logins that no loaded file determines.
     *
     * @param operator for the links between the masters of a cluster, which carry moved keys and searches
     * @param likeMachines true for an edge site in one JVM, which treats the password as its machines do
     */
    record Supplied(boolean replicas, boolean sentinels, boolean operator, boolean likeMachines) {
        static final Supplied NONE = new Supplied(false, false, false, false);
    }

    private final Supplied supplied;
    private final @Nullable FileLogins master;
    private @Nullable AclImport users;
    private PasswordOption password = PasswordOption.NONE;
    private @Nullable Login sentinels;

    /** @param master the applied logins of the master, if this is a replica with a file of its own */
    FileLogins(Supplied supplied, @Nullable FileLogins master) {
        this.supplied = supplied;
        this.master = master;
    }

    /**
     * Sets the logins in the merged configuration.
     *
     * @param written the files' {@code requirepass}
     * @param acl null if {@code config("aclfile", ..)} names a file that each node looks up
     */
    void apply(ServerConfig config, ConfigDraft options, String written, @Nullable AclImport acl) {
        users = acl;
        PasswordOption option = new PasswordOption(config.text(ConfigKey.REQUIREPASS), true, _ -> true);
        if (acl != null && areOfMachines()) {
            acl.applyInProduction(options.sets(ConfigKey.REQUIREPASS));
            option = PasswordOption.NONE;
        } else if (acl != null) {
            if (master != null && master.users != null) {
                acl.follow(master.users);
            }
            acl.applyWrittenPassword(written);
            if (options.sets(ConfigKey.REQUIREPASS)) {
                option = acl.applyPassword(written, replicaLogin(config));
            }
        }
        password = options.hasPassword() ? option : PasswordOption.NONE;
        if (!options.sets(ConfigKey.MASTERAUTH)) {
            Login login = replicaLogin(config);
            config.set(ConfigKey.MASTERAUTH, password.passwordFor(login.user(), login.password()));
        }
        if (acl != null) {
            supply(config, acl);
            acl.finish();
        }
    }

    private void supply(ServerConfig config, AclImport acl) {
        Login replicas = replicaLogin(config);
        if (supplied.replicas()
                && replicas.user().isEmpty()
                && (replicas.password().isEmpty() || replicas.password().equals(config.text(ConfigKey.REQUIREPASS)))) {
            Login login = acl.serverLogin();
            config.set(ConfigKey.MASTERUSER, login.user());
            config.set(ConfigKey.MASTERAUTH, login.password());
        }
        boolean isSufficient = acl.areReplicasUnrestricted();
        if (supplied.sentinels() && !isSufficient) {
            sentinels = acl.serverLogin();
        }
        if (supplied.operator() && !isSufficient) {
            Login login = acl.unrestrictedLogin();
            config.imported(config.imported().withOperator(List.of(login.user(), login.password())));
        }
    }

    private static Login replicaLogin(ServerConfig config) {
        return new Login(config.text(ConfigKey.MASTERUSER), config.text(ConfigKey.MASTERAUTH));
    }

    boolean areOfMachines() {
        return supplied.likeMachines();
    }

    PasswordOption password() {
        return password;
    }

    /** Returns the decoded login of sentinels that have no file, or null for that of the replicas. */
    @Nullable
    Login sentinels() {
        return sentinels == null
                ? null
                : new Login(Bytes.fromByteString(sentinels.user()), Bytes.fromByteString(sentinels.password()));
    }
}

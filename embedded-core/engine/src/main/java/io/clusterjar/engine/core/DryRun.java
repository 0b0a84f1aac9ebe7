package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A simulated new connection that predicts authentication, ACL, arity and unknown-command errors. It runs no command
 * and leaves no trace in statistics or in {@code ACL LOG}. Arguments have one char per byte. Used while the node is at
 * a safepoint.
 */
public final class DryRun {
    private final AccessControl access;
    private final CommandTable commands;
    /** Null while the connection is not authenticated. */
    private @Nullable User user;

    /** Starts as the default user, if that user needs no password. */
    public DryRun(AccessControl access, CommandTable commands) {
        this.access = access;
        this.commands = commands;
        user = access.requiresAuth() ? null : access.users().defaultUser();
    }

    /**
     * Authenticates the connection.
     *
     * @param auth {@code AUTH [user] password}, or no arguments if the client does not authenticate
     * @return the error reply, or null on success
     */
    public @Nullable String login(List<String> auth) {
        if (auth.isEmpty()) {
            return null;
        }
        if (commands.find(auth.get(0)) == null) {
            return unknown(auth.get(0));
        }
        Users users = access.users();
        boolean named = auth.size() > 2;
        if (!named && users.defaultUser().isNoPass()) {
            return AccessControl.NO_PASSWORD_CONFIGURED;
        }
        User found = users.authenticate(named ? auth.get(1) : Users.DEFAULT, Bytes.latin1(auth.get(auth.size() - 1)));
        if (found == null) {
            return AccessControl.WRONGPASS;
        }
        user = found;
        return null;
    }

    /** Returns a connection for each enabled user with a selected name, as if its password were known. */
    public List<DryRun> asEachUser(Predicate<String> names) {
        List<DryRun> connections = new ArrayList<>();
        for (User each : access.users().all()) {
            if (each.isEnabled() && names.test(each.name())) {
                DryRun connection = new DryRun(access, commands);
                connection.user = each;
                connections.add(connection);
            }
        }
        return connections;
    }

    /** Returns the error reply that would reject the request, or null if it would run. */
    public @Nullable String rejection(String... request) {
        byte[][] words = new byte[request.length][];
        for (int i = 0; i < words.length; i++) {
            words[i] = Bytes.latin1(request[i]);
        }
        Args args = Args.of(words);
        Command command = commands.find(args);
        if (command == null) {
            return unknown(request[0]);
        }
        if (!command.acceptsArgCount(words.length)) {
            return Rejection.arity(command).textFor(false);
        }
        if (user == null) {
            return CallerChecks.NOAUTH.textFor(false);
        }
        Denial denial = user.checkPermissions(command, args);
        return denial == null ? null : Rejection.of(denial).textFor(false);
    }

    /** Omits the arguments that Redis would repeat, because they can contain a password. */
    private static String unknown(String command) {
        return "ERR unknown command '" + command + "'";
    }
}

package io.clusterjar.engine.admin;

import io.clusterjar.engine.acl.AclRuleException;
import io.clusterjar.engine.acl.AclSyntax;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.LaterCommands;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.ImportedFiles;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.profile.ConfigFeature;
import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.pubsub.Subscriptions;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The loading and saving of ACL users, from {@code user} directives or the {@code aclfile}. */
public final class ConfiguredUsers {
    private static final String NO_FILE =
            "ERR This Redis instance is not configured to use an ACL file. You may want to specify users via the ACL "
                    + "SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis configuration file "
                    + "set) in order to store users in the Redis configuration.";

    private static final String MISSING = "No such file or directory";
    private static final String UNCHANGED =
            "WARNING: ACL errors detected, no change to the previously active ACL rules was performed";

    private static final String NOT_SAVED =
            "ERR There was an error trying to save the ACLs. Please check the server logs for more information";

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final AccessControl access;
    private final Connections connections;
    private final EngineCommands server;

    ConfiguredUsers(
            NodeEnvironment env,
            ExecutionState execution,
            AccessControl access,
            Connections connections,
            EngineCommands server) {
        this.env = env;
        this.execution = execution;
        this.access = access;
        this.connections = connections;
        this.server = server;
    }

    /**
     * Creates the users. All commands must be registered first. For an embedded node, a missing ACL file counts as
     * empty and {@code ACL SAVE} creates it. A server process requires the file.
     *
     * @throws IllegalArgumentException if a rule is invalid, a required file is missing, or both sources are configured
     */
    public void load() {
        access.users().replaceWith(configured());
    }

    private Users configured() {
        Users users = access.users().empty();
        users.requirePassword(env.config().text(ConfigKey.REQUIREPASS));
        List<String> lines = env.config().users();
        String file = file();
        if (!file.isEmpty() && !lines.isEmpty()) {
            throw new IllegalArgumentException("aclfile=" + file + " cannot be combined with user directives; "
                    + "define users in only one of them");
        }
        ImportedFiles imported = env.config().imported();
        List<String> locations = imported.origins().users();
        for (int i = 0; i < lines.size(); i++) {
            define(users, lines.get(i), i < locations.size() ? locations.get(i) + ": " : "");
        }
        byte[] content;
        try {
            content = file.isEmpty() ? null : server.host().readFile(file);
        } catch (UncheckedIOException e) {
            throw loadFailure(file, openError(file, Disk.reason(e)));
        }
        if (content != null) {
            StringBuilder errors = new StringBuilder();
            String acl = imported.acl();
            boolean isImported = acl != null && Arrays.equals(content, Bytes.latin1(acl)); // not a saved copy
            users = read(isImported ? imported.origins().aclFile() : file, content, errors);
            if (errors.length() > 0) {
                errors.append(laterRules(Bytes.text(content)));
                throw isImported
                        ? new IllegalArgumentException(errors.toString().strip())
                        : loadFailure(file, errors + UNCHANGED);
            }
        } else if (!file.isEmpty() && server.host().isProcess()) {
            throw loadFailure(file, openError(file, MISSING));
        }
        return users;
    }

    private IllegalArgumentException loadFailure(String file, String reason) {
        return new IllegalArgumentException((server.host().isProcess()
                        ? "Aborting Redis startup because of ACL errors: "
                        : "aclfile=" + file + ": ")
                + reason);
    }

    private static String openError(String file, String reason) {
        return "Error loading ACLs, opening file '" + file + "': " + reason;
    }

    /**
     * Applies one user directive, which replaces all earlier rules of that user.
     *
     * @param location the prefix of error messages; empty if the directive is not from a file
     */
    private void define(Users users, String line, String location) {
        List<String> tokens = AclSyntax.split(line);
        if (tokens == null || tokens.isEmpty() || AclSyntax.hasWhitespace(tokens.get(0))) {
            String subject = location.isEmpty() ? "user=" + line.split("\\s", 2)[0] + " ***" : location + "user";
            throw new IllegalArgumentException(subject + " must start with a user name and have balanced quotes");
        }
        try {
            users.define(tokens.get(0), tokens.subList(1, tokens.size()));
        } catch (AclRuleException e) {
            String later = laterRules(line).strip();
            throw new IllegalArgumentException(
                    location + "user=" + tokens.get(0) + ": " + e.text() + (later.isEmpty() ? "" : ". " + later), e);
        }
    }

    /** Returns a sentence for each rule in the text whose command or category only a later release has. */
    private String laterRules(String text) {
        ServerProfile own = env.config().profile();
        Pattern commandRule = Pattern.compile("(?<=[ (])[+-](@?)([\\w.]+)");
        return text.lines()
                .filter(line -> !line.strip().startsWith("#"))
                .flatMap(line -> commandRule.matcher(line).results())
                .flatMap(rule -> (rule.group(1).isEmpty()
                                ? LaterCommands.releaseOf(own, rule.group(2))
                                : LaterRelease.ofCategory(own, rule.group(2)))
                                .map(release -> "Remove the rule " + rule.group() + ": it needs " + release
                                        + ", which clusterjar does not emulate. ")
                                .stream())
                .distinct()
                .collect(Collectors.joining());
    }

    private String file() {
        return env.config().text(ConfigKey.ACLFILE);
    }

    /** A node of a machine has only a copy of the user's ACL file, which the next start replaces. */
    private void refuseOnEdgeMachine(String subcommand) {
        if (env.config().edge().protectsData()) {
            throw new CommandError("ERR An edge machine refuses ACL " + subcommand + ", because it reads its users"
                    + " only at its start. Change its ACL file or its password option, and restart the machine");
        }
    }

    /** Implements {@code ACL LOAD}. Any error leaves the current users unchanged. */
    void reload() {
        refuseOnEdgeMachine("LOAD");
        String file = file();
        if (file.isEmpty()) {
            throw new CommandError(NO_FILE);
        }
        byte[] content;
        try {
            content = server.host().readFile(file);
        } catch (UncheckedIOException e) {
            throw new CommandError("ERR " + openError(file, Disk.reason(e)));
        }
        if (content == null) {
            throw new CommandError("ERR " + openError(file, MISSING));
        }
        StringBuilder errors = new StringBuilder();
        Users loaded = read(file, content, errors);
        if (errors.length() > 0) {
            throw new CommandError("ERR " + errors + UNCHANGED);
        }
        replaceWith(loaded);
    }

    /**
     * Disconnects the clients of all users except the default user, as Redis 7.2 does. Later versions keep more of
     * them.
     */
    private void replaceWith(Users loaded) {
        List<User> removed = new ArrayList<>(access.users().all());
        removed.remove(access.users().defaultUser());
        access.users().replaceWith(loaded);
        removed.forEach(user -> disconnect(user));
        disconnectSubscribers(access.users().defaultUser());
    }

    /**
     * Restores the users of the node's start. An ACL file saved to a real directory is kept and read. Clients of the
     * remaining users stay connected.
     */
    public void reset() {
        if (!file().isEmpty()) {
            server.host().deletePrivateFile(file());
        }
        Users users = access.users();
        List<User> before = List.copyOf(users.all());
        users.updateFrom(configured());
        for (User user : before) {
            if (users.find(user.name()) == user) {
                disconnectSubscribers(user);
            } else {
                disconnect(user);
            }
        }
    }

    /** Closes the connections of a deleted user. */
    void disconnect(User user) {
        for (Connection client : List.copyOf(connections.all())) {
            if (client.session().user() == user) {
                disconnect(client);
            }
        }
    }

    /** Closes the user's connections that have a subscription which is no longer allowed. */
    void disconnectSubscribers(User user) {
        for (Connection client : List.copyOf(connections.all())) {
            Subscriptions subscriptions = Subscriptions.of(client);
            if (client.session().user() == user
                    && subscriptions != null
                    && !subscriptions.allMatch(user::allowsChannel)) {
                disconnect(client);
            }
        }
    }

    /** Deauthenticates and closes a client. The client whose command is running still gets its reply. */
    void disconnect(Connection client) {
        client.deauthenticate();
        if (client == execution.running()) {
            client.closeAfterReply();
        } else {
            client.kill();
        }
    }

    /** Implements {@code ACL SAVE}. */
    void save() {
        refuseOnEdgeMachine("SAVE");
        if (file().isEmpty()) {
            throw new CommandError(NO_FILE);
        }
        StringBuilder text = new StringBuilder();
        access.users().all().forEach(user -> text.append(user).append('\n'));
        try {
            server.host().writeFile(file(), Bytes.latin1(text.toString()));
        } catch (UncheckedIOException e) {
            env.log().warning("Cannot save the ACL file: " + e.getMessage());
            throw new CommandError(NOT_SAVED);
        }
    }

    // ---- ACL file

    /** Parses an ACL file with one user per line, and appends Redis' error texts to {@code errors}. */
    private Users read(String file, byte[] content, StringBuilder errors) {
        Users users = access.users().empty();
        List<String> lines;
        try {
            lines = ConfigSource.decode(file, content).lines();
        } catch (IllegalArgumentException e) {
            errors.append(e.getMessage()).append(". ");
            return users;
        }
        Set<String> names = new HashSet<>();
        int number = 0;
        for (String line : lines) {
            number++;
            String location = file + ":" + number;
            List<String> tokens = List.of(line.strip().split(" "));
            if (line.isBlank()
                    || (line.strip().startsWith("#") && env.config().profile().has(ConfigFeature.ACL_FILE_COMMENTS))) {
                continue;
            } else if (!tokens.get(0).equals("user") || tokens.size() < 2) {
                errors.append(location).append(" should start with user keyword followed by the username. ");
            } else if (AclSyntax.hasWhitespace(tokens.get(1))) {
                errors.append('\'').append(location).append(": username '").append(tokens.get(1));
                errors.append("' contains invalid characters. ");
            } else if (names.contains(tokens.get(1))) {
                errors.append("WARNING: Duplicate user '").append(tokens.get(1));
                errors.append("' found on line ").append(number).append(". ");
            } else {
                names.add(tokens.get(1));
                define(users, tokens, location, errors);
            }
        }
        return users;
    }

    private static void define(Users users, List<String> tokens, String location, StringBuilder errors) {
        List<String> rules;
        try {
            rules = AclSyntax.mergeSelectors(tokens.subList(2, tokens.size()));
        } catch (AclRuleException _) {
            errors.append(location).append(": Unmatched parenthesis in selector definition.");
            return;
        }
        users.setUser(tokens.get(1), List.of("reset"));
        boolean reported = false;
        for (String rule : rules) {
            try {
                users.apply(tokens.get(1), rule);
            } catch (AclRuleException e) {
                if (e.isUnknownName()) {
                    errors.append(location)
                            .append(": Error in applying operation '")
                            .append(rule)
                            .append("': ");
                    errors.append(e.text()).append(". ");
                } else if (!reported) {
                    errors.append(location).append(": ").append(e.text()).append(". ");
                    reported = true;
                }
            }
        }
    }
}

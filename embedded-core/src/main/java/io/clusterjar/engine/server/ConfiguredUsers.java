package io.clusterjar.engine.server;

import io.clusterjar.base.Bytes;
import io.clusterjar.command.CommandError;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ConfigSource;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.acl.BadRule;
import io.clusterjar.engine.acl.Rules;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.pubsub.Subscriptions;
import io.clusterjar.persistence.Disk;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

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

    private final Engine engine;
    private final Supplier<ServerHost> host;

    ConfiguredUsers(Engine engine, Supplier<ServerHost> host) {
        this.engine = engine;
        this.host = host;
    }

    /**
     * Creates the users. All commands must be registered first. For an embedded node, a missing ACL file counts as
     * empty and {@code ACL SAVE} creates it. A server process requires the file.
     *
     * @throws IllegalArgumentException if a rule is invalid, a required file is missing, or both sources are configured
     */
    public void load() {
        engine.access().users().replaceBy(configured());
    }

    private Users configured() {
        Users users = engine.access().users().empty();
        users.requirePassword(engine.config().text(ConfigKey.REQUIREPASS));
        List<String> lines = engine.config().users();
        String file = file();
        if (!file.isEmpty() && !lines.isEmpty()) {
            throw new IllegalArgumentException("aclfile=" + file + " cannot be combined with user directives; "
                    + "define users in only one of them");
        }
        for (String line : lines) {
            define(users, line);
        }
        byte[] content;
        try {
            content = file.isEmpty() ? null : host.get().readFile(file);
        } catch (UncheckedIOException e) {
            throw refused(file, unread(file, Disk.reason(e)));
        }
        if (content != null) {
            StringBuilder errors = new StringBuilder();
            users = read(file, content, errors);
            if (errors.length() > 0) {
                throw refused(file, errors + UNCHANGED);
            }
        } else if (!file.isEmpty() && host.get().isProcess()) {
            throw refused(file, unread(file, MISSING));
        }
        return users;
    }

    private IllegalArgumentException refused(String file, String why) {
        return new IllegalArgumentException(
                (host.get().isProcess() ? "Aborting Redis startup because of ACL errors: " : "aclfile=" + file + ": ")
                        + why);
    }

    private static String unread(String file, String reason) {
        return "Error loading ACLs, opening file '" + file + "': " + reason;
    }

    /** Applies one {@code user} directive, which replaces all earlier rules of that user. */
    private static void define(Users users, String line) {
        List<String> words = Rules.split(line);
        if (words == null || words.isEmpty() || Rules.hasBlanks(words.get(0))) {
            throw new IllegalArgumentException(
                    "user=" + line + " must start with a user name and have balanced quotes");
        }
        List<String> rules = new ArrayList<>(words);
        rules.set(0, "reset");
        try {
            users.change(words.get(0), rules);
        } catch (BadRule e) {
            throw new IllegalArgumentException("user=" + words.get(0) + ": " + e.text(), e);
        }
    }

    private String file() {
        return engine.config().text(ConfigKey.ACLFILE);
    }

    /** Implements {@code ACL LOAD}. Any error leaves the current users unchanged. */
    void reload() {
        String file = file();
        if (file.isEmpty()) {
            throw new CommandError(NO_FILE);
        }
        byte[] content;
        try {
            content = host.get().readFile(file);
        } catch (UncheckedIOException e) {
            throw new CommandError("ERR " + unread(file, Disk.reason(e)));
        }
        if (content == null) {
            throw new CommandError("ERR " + unread(file, MISSING));
        }
        StringBuilder errors = new StringBuilder();
        Users loaded = read(file, content, errors);
        if (errors.length() > 0) {
            throw new CommandError("ERR " + errors + UNCHANGED);
        }
        replaceBy(loaded);
    }

    /**
     * Disconnects the clients of all users except the default user, as Redis 7.2 does. Later versions keep more of
     * them.
     */
    private void replaceBy(Users loaded) {
        List<User> gone = new ArrayList<>(engine.access().users().all());
        gone.remove(engine.access().users().first());
        engine.access().users().replaceBy(loaded);
        gone.forEach(user -> expel(engine, user));
        expelSubscribers(engine, engine.access().users().first());
    }

    /**
     * Restores the users of the node's start. An ACL file saved to a real directory is kept and read. Clients of the
     * remaining users stay connected.
     */
    public void beginAnew() {
        if (!file().isEmpty()) {
            host.get().forgetFile(file());
        }
        Users users = engine.access().users();
        List<User> before = List.copyOf(users.all());
        users.becomeLike(configured());
        for (User user : before) {
            if (users.find(user.name()) == user) {
                expelSubscribers(engine, user);
            } else {
                expel(engine, user);
            }
        }
    }

    /** Closes the connections of a deleted user. */
    static void expel(Engine engine, User user) {
        for (Connection client : List.copyOf(engine.connections())) {
            if (client.session().user() == user) {
                expel(engine, client);
            }
        }
    }

    /** Closes the user's connections that have a subscription which is no longer allowed. */
    static void expelSubscribers(Engine engine, User user) {
        for (Connection client : List.copyOf(engine.connections())) {
            Subscriptions subscriptions = Subscriptions.of(client);
            if (client.session().user() == user && subscriptions != null && !subscriptions.all(user::mayHear)) {
                expel(engine, client);
            }
        }
    }

    /** Deauthenticates and closes a client. The client whose command is running still gets its reply. */
    static void expel(Engine engine, Connection client) {
        client.deauthenticate();
        if (client == engine.running()) {
            client.closeAfterReply();
        } else {
            client.kill();
        }
    }

    /** Implements {@code ACL SAVE}. */
    void save() {
        if (file().isEmpty()) {
            throw new CommandError(NO_FILE);
        }
        StringBuilder text = new StringBuilder();
        engine.access().users().all().forEach(user -> text.append(user).append('\n'));
        try {
            host.get().writeFile(file(), Bytes.latin1(text.toString()));
        } catch (UncheckedIOException e) {
            engine.log().warning("Cannot save the ACL file: " + e.getMessage());
            throw new CommandError(NOT_SAVED);
        }
    }

    // ---- ACL file

    /** Parses an ACL file with one user per line, and appends Redis' error texts to {@code errors}. */
    private Users read(String file, byte[] content, StringBuilder errors) {
        Users users = engine.access().users().empty();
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
            String place = file + ":" + number;
            List<String> words = List.of(line.strip().split(" "));
            if (line.isBlank()) {
                continue;
            } else if (!words.get(0).equals("user") || words.size() < 2) {
                errors.append(place).append(" should start with user keyword followed by the username. ");
            } else if (Rules.hasBlanks(words.get(1))) {
                errors.append('\'').append(place).append(": username '").append(words.get(1));
                errors.append("' contains invalid characters. ");
            } else if (names.contains(words.get(1))) {
                errors.append("WARNING: Duplicate user '").append(words.get(1));
                errors.append("' found on line ").append(number).append(". ");
            } else {
                names.add(words.get(1));
                define(users, words, place, errors);
            }
        }
        return users;
    }

    private static void define(Users users, List<String> words, String place, StringBuilder errors) {
        List<String> rules;
        try {
            rules = Rules.join(words.subList(2, words.size()));
        } catch (BadRule e) {
            errors.append(place).append(": Unmatched parenthesis in selector definition.");
            return;
        }
        users.change(words.get(1), List.of("reset"));
        boolean told = false;
        for (String rule : rules) {
            try {
                users.apply(words.get(1), rule);
            } catch (BadRule e) {
                if (e.isAboutName()) {
                    errors.append(place)
                            .append(": Error in applying operation '")
                            .append(rule)
                            .append("': ");
                    errors.append(e.text()).append(". ");
                } else if (!told) {
                    errors.append(place).append(": ").append(e.text()).append(". ");
                    told = true;
                }
            }
        }
    }
}

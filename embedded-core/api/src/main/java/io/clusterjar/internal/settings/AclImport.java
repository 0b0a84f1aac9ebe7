package io.clusterjar.internal.settings;

import io.clusterjar.engine.acl.AclSyntax;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.util.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Applies the user's ACL file, and chooses the credentials of replicas and of the deployment's clients.
 *
 * <p>Both use the default user if they can. Production files often disable or restrict that user, or contain only
 * password hashes. The user {@value #USER} is then added. Its password is derived from the rules, so that equal files
 * give equal specifications and equal simulations. In production it is random instead, and never leaves the process.
 * All strings here are byte strings.
 */
final class AclImport {
    private static final String USER = "clusterjar";
    private static final String ALL = " ~* &* +@all";
    private static final String DEFAULT = "default";

    /** Credentials. The name of the default user is empty. */
    private record Login(String user, String password) {}

    private AclImport() {}

    /**
     * Sets the users and credentials in {@code config}.
     *
     * @param file null if the users are those of {@code user} directives
     * @param hasExplicitPassword true if the builder sets {@code requirepass}, which then selects the clients' user
     * @param production true to leave {@code masterauth} alone, because the master is not a node of this deployment
     * @return the enabled users who need no password
     */
    static List<String> apply(
            ServerConfig config,
            @Nullable UserFile file,
            boolean hasExplicitPassword,
            ModuleFilter modules,
            boolean production) {
        if (file == null && !config.text(ConfigKey.ACLFILE).isEmpty()) {
            return List.of(); // config("aclfile", ..) names a file that each node looks up
        }
        String required = config.text(ConfigKey.REQUIREPASS);
        List<String> lines = new ArrayList<>(
                file == null
                        ? config.users().stream().map(user -> "user " + user).toList()
                        : ConfigFile.text(file).lines());
        if (file != null) {
            checkStructure(file, lines);
            for (int i = 0; i < lines.size(); i++) {
                lines.set(
                        i,
                        modules.withoutModuleRules(new Line(file.toString(), i + 1, lines.get(i)))
                                .text());
            }
        }
        Map<String, UserRules> users = parse(lines, file == null);
        boolean selects = hasExplicitPassword && file != null && !required.isEmpty();
        Login selected = selects && !production ? loginWith(required, users) : null;
        UserRules defaultUser = users.get(DEFAULT);
        if (defaultUser == null) {
            boolean isOpen = required.isEmpty() || selected != null;
            String rules = "on " + (isOpen ? "nopass" : "#" + sha256(required)) + ALL;
            defaultUser = new UserRules(List.of(rules.split(" ")));
            if (file != null && !isOpen) { // an ACL file would otherwise disable requirepass
                lines.add("user default " + rules);
            }
        } else if (selects && production) {
            if (!required.equals(defaultUser.password(List.of(required)))) {
                throw new IllegalArgumentException(
                        "password would have no effect, because " + file + " defines the default user. Remove one");
            }
        } else if (selects && selected == null) {
            throw new IllegalArgumentException("The password is not that of an enabled user in " + file
                    + ". Remove it, or set the password of the user that clients should log in as");
        }

        String masterAuth = config.text(ConfigKey.MASTERAUTH);
        String password = defaultUser.password(List.of(required, masterAuth));
        String ownName = USER;
        while (users.containsKey(ownName)) {
            ownName += "-test";
        }
        Login own = new Login(ownName, production ? UUID.randomUUID().toString() : sha256(String.join("\n", lines)));
        Login asDefault = password == null ? own : new Login("", password);
        Login client = selected != null ? selected : defaultUser.mayUseKeys() ? asDefault : own;
        Login replica = null;
        if (!production
                && config.text(ConfigKey.MASTERUSER).isEmpty()
                && (masterAuth.isEmpty() || masterAuth.equals(required))) {
            replica = defaultUser.hasAllCommands() ? asDefault : own;
            config.set(ConfigKey.MASTERUSER, replica.user());
            config.set(ConfigKey.MASTERAUTH, replica.password());
        }
        if (own.equals(client) || own.equals(replica)) {
            String definition = own.user() + " on >" + own.password() + ALL;
            lines.add("user " + definition);
            if (file == null) {
                config.setByteString("user", definition);
            }
        }
        if (file != null) {
            config.set(ConfigKey.ACLFILE.configName(), file.fileName());
        }
        config.imported(config.imported()
                .withUsers(
                        file == null ? null : String.join("\n", lines) + "\n",
                        ConfigSource.readable(client.user()),
                        ConfigSource.readable(client.password())));
        users.putIfAbsent(DEFAULT, defaultUser);
        return openUsers(users);
    }

    private static List<String> openUsers(Map<String, UserRules> users) {
        List<String> open = new ArrayList<>();
        for (Map.Entry<String, UserRules> user : users.entrySet()) {
            if (user.getValue().isOpen()) {
                open.add(ConfigSource.readable(user.getKey()));
            }
        }
        return open;
    }

    /** Rejects lines that define no user or a duplicate. The nodes decide whether they accept comments. */
    private static void checkStructure(UserFile file, List<String> lines) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String location = file + ":" + (i + 1) + ": ";
            List<String> words = List.of(line.split(" +"));
            if (words.size() < 2 || !words.get(0).equals("user")) {
                throw new IllegalArgumentException(location + "The line must start with 'user' and a user name");
            } else if (!names.add(words.get(1))) {
                throw new IllegalArgumentException(
                        location + "user=" + ConfigSource.readable(words.get(1)) + " is defined twice");
            }
        }
    }

    /** Returns the default user if it has this password, or else the first user that has it, or null. */
    private static @Nullable Login loginWith(String password, Map<String, UserRules> users) {
        Login first = null;
        for (Map.Entry<String, UserRules> user : users.entrySet()) {
            if (password.equals(user.getValue().password(List.of(password)))) {
                if (user.getKey().equals(DEFAULT)) {
                    return new Login("", password);
                }
                first = first != null ? first : new Login(user.getKey(), password);
            }
        }
        return first;
    }

    /** Returns the users by name, and skips invalid lines. Only directives can contain quotes. */
    private static Map<String, UserRules> parse(List<String> lines, boolean quoted) {
        Map<String, UserRules> users = new LinkedHashMap<>();
        for (String line : lines) {
            List<String> words =
                    quoted ? AclSyntax.split(line) : List.of(line.strip().split(" +"));
            if (words != null && words.size() > 1 && words.get(0).equals("user")) {
                users.putIfAbsent(words.get(1), new UserRules(words.subList(2, words.size())));
            }
        }
        return users;
    }

    static String sha256(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Bytes.latin1(text)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("Every JVM has SHA-256", e);
        }
    }
}

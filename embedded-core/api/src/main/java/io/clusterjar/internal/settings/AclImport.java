package io.clusterjar.internal.settings;

import io.clusterjar.engine.acl.AclSelector;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Applies the user's ACL file and the builder's password, and chooses the logins that no loaded file determines.
 *
 * <p>Those use the default user if they can. Production files often disable or restrict that user, or contain only
 * password hashes, and Java clients cannot send a password that is not UTF-8. The user {@value #USER} is then added.
 * Its password is derived from the rules, so that equal files give equal specifications and equal simulations. In
 * production it is random instead, and never leaves the process. All strings here are byte strings. Used by one thread.
 */
final class AclImport {
    private static final String USER = "clusterjar";
    private static final String ALL = " ~* &* +@all";

    /** Credentials. The name of the default user is empty. */
    record Login(String user, String password) {
        /** Omits the password. */
        @Override
        public String toString() {
            return "Login[user=" + user + "]";
        }
    }

    private final ServerConfig config;
    private final @Nullable UserFile file;
    private final List<String> lines = new ArrayList<>();
    /** The users that the files define, as opposed to the builder. */
    private final List<String> namesInFiles;

    private DefinedUsers users;
    private @Nullable Login selected;
    private @Nullable Login added;
    private boolean production;

    /**
     * @param file null if the users are those of {@code user} directives
     * @param directives the number of such directives in the files
     */
    AclImport(ServerConfig config, @Nullable UserFile file, int directives, ModuleFilter modules) {
        this.config = config;
        this.file = file;
        if (file == null) {
            config.users().forEach(user -> lines.add("user " + user));
        } else {
            List<String> written = ConfigFile.text(file).lines();
            checkStructure(file, written);
            for (String text : written) {
                Line line = new Line(file.toString(), lines.size() + 1, text);
                lines.add(modules.withoutModuleRules(line).text());
            }
        }
        users = new DefinedUsers(lines, file == null, config);
        namesInFiles = users.names().stream()
                .limit(file == null ? directives : lines.size())
                .toList();
    }

    /** Applies {@code requirepass} on an edge machine, where an ACL file never disables it. */
    void applyInProduction(boolean isExplicit) {
        production = true;
        String required = config.text(ConfigKey.REQUIREPASS);
        if (!users.names().contains(Users.DEFAULT)) {
            protectDefaultUser(required);
        } else if (isExplicit
                && file != null
                && !required.isEmpty()
                && users.withPassword(Users.DEFAULT, required) == null) {
            throw new IllegalArgumentException(
                    "password would have no effect, because " + file + " defines the default user. Remove one");
        }
    }

    /** Applies the files' {@code requirepass}. As in Redis, an ACL file or a {@code user} line overrides it. */
    void applyWrittenPassword(String written) {
        if (file == null && !users.names().contains(Users.DEFAULT)) {
            users.requirePassword(written);
        }
    }

    /**
     * Applies the builder's password, which selects a user of the files or else becomes that of the default user.
     *
     * @param written the files' {@code requirepass}
     * @param replicas the files' login of the replicas
     */
    PasswordOption applyPassword(String written, Login replicas) {
        String password = config.text(ConfigKey.REQUIREPASS);
        boolean definesDefault = users.names().contains(Users.DEFAULT);
        boolean isRequired = !definesDefault && users.withPassword(Users.DEFAULT, password) != null;
        if (selected == null && !isRequired) {
            selected = loginWith(password);
        }
        if (selected != null) {
            config.set(ConfigKey.REQUIREPASS, written);
            return PasswordOption.NONE;
        }
        DefinedUsers before = users;
        if (!definesDefault) {
            protectDefaultUser(password);
        } else if (namesInFiles.contains(Users.DEFAULT) && (file == null || !password.isEmpty())) {
            replaceDefaultPassword(password);
        }
        if (!before.defaultUser().isNoPass()) {
            return new PasswordOption(
                    password,
                    isRequired || (definesDefault && !namesInFiles.contains(Users.DEFAULT)),
                    old -> before.withPassword(Users.DEFAULT, old) != null);
        }
        // Production may pass requirepass elsewhere, which has no effect beside a definition of the default user.
        String known = PasswordOption.isDefault(replicas.user()) ? replicas.password() : "";
        boolean mayBeRequired = file == null && !definesDefault;
        return new PasswordOption(
                password,
                known.isEmpty() || known.equals(password),
                old -> mayBeRequired && (known.isEmpty() || known.equals(old)));
    }

    private void protectDefaultUser(String password) {
        users = new DefinedUsers(lines, file == null, config);
        users.requirePassword(password);
        if (file != null && !password.isEmpty()) { // an ACL file would otherwise disable requirepass
            lines.add("user default on #" + sha256(password) + ALL);
        }
    }

    /** Keeps the permissions of a {@code user default} directive. */
    private void replaceDefaultPassword(String password) {
        if (file != null || !users.defaultUser().isEnabled()) {
            throw new IllegalArgumentException("The password is not that of an enabled user in "
                    + (file == null ? "the configuration file" : file)
                    + ". Remove it, or set the password of the user that clients should log in as");
        }
        int index = namesInFiles.indexOf(Users.DEFAULT);
        lines.set(index, lines.get(index) + (password.isEmpty() ? " nopass" : " resetpass #" + sha256(password)));
        users = new DefinedUsers(lines, true, config);
    }

    /** Returns the default user if it has this password, or else the first user of the files that has it, or null. */
    private @Nullable Login loginWith(String password) {
        List<String> names = namesInFiles.stream()
                .filter(name -> users.withPassword(name, password) != null)
                .toList();
        return names.isEmpty() ? null : new Login(names.contains(Users.DEFAULT) ? "" : names.get(0), password);
    }

    /** Returns the default user if it may run all commands, or else the added user. */
    Login serverLogin() {
        Login login = defaultLogin();
        String rules = users.defaultUser().selectors().get(0).commandRules();
        return login != null && rules.startsWith("+@all") && !rules.contains(" -") ? login : addedLogin();
    }

    /** Returns true if the replicas' login has all permissions, and can be passed on as text. */
    boolean areReplicasUnrestricted() {
        String name = config.text(ConfigKey.MASTERUSER);
        String password = config.text(ConfigKey.MASTERAUTH);
        if (new Login(name, password).equals(added)) {
            return true;
        }
        User user = password.isEmpty() && "".equals(users.defaultPassword(List.of()))
                ? users.defaultUser()
                : users.withPassword(name.isEmpty() ? Users.DEFAULT : name, password);
        return user != null && user.isUnrestricted() && isUtf8(name + " " + password);
    }

    /** Returns a login with all permissions. */
    Login unrestrictedLogin() {
        Login login = defaultLogin();
        return login != null && users.defaultUser().isUnrestricted() ? login : addedLogin();
    }

    private @Nullable Login defaultLogin() {
        List<String> known = new ArrayList<>();
        known.add(config.text(ConfigKey.REQUIREPASS));
        known.add(config.text(ConfigKey.MASTERAUTH));
        known.add(selected == null ? "" : selected.password());
        String password = users.defaultPassword(known);
        return password == null || !isUtf8(password) ? null : new Login("", password);
    }

    private Login addedLogin() {
        if (added == null) {
            String name = USER;
            while (users.names().contains(name)) {
                name += "-test";
            }
            added = new Login(name, production ? UUID.randomUUID().toString() : sha256(String.join("\n", lines)));
        }
        return added;
    }

    /** Takes the user that the master has selected or added, so that one login works on both. Call first. */
    void follow(AclImport master) {
        selected = master.selected;
        if (master.added != null && !users.names().contains(master.added.user())) {
            added = master.added;
        }
    }

    /** Chooses the clients' login, and stores it and the users in the configuration. Call once, and last. */
    void finish() {
        Login client = selected != null ? selected : mayUseKeys(users.defaultUser()) ? defaultLogin() : null;
        if (client == null) {
            client = addedLogin();
        }
        if (added != null) {
            lines.add("user " + added.user() + " on >" + added.password() + ALL);
        }
        if (file == null) {
            config.setUsers(
                    lines.stream().map(line -> line.substring("user ".length())).toList());
        } else {
            config.set(ConfigKey.ACLFILE.configName(), file.fileName());
        }
        config.imported(config.imported()
                .withUsers(
                        file == null ? null : String.join("\n", lines) + "\n",
                        Bytes.fromByteString(client.user()),
                        Bytes.fromByteString(client.password())));
    }

    private static boolean mayUseKeys(User user) {
        for (AclSelector selector : user.selectors()) {
            if (selector.commandRules().contains("+") && !selector.keyRules().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the enabled users who need no password. */
    List<String> openUsers() {
        return users.open().stream().map(Bytes::fromByteString).toList();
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
                        location + "user=" + Bytes.fromByteString(words.get(1)) + " is defined twice");
            }
        }
    }

    private static boolean isUtf8(String byteString) {
        return Bytes.toByteString(Bytes.fromByteString(byteString)).equals(byteString);
    }

    private static String sha256(String byteString) {
        return Digests.sha256Hex(Bytes.latin1(byteString));
    }
}

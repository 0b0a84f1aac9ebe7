package io.clusterjar.internal.settings;

import io.clusterjar.engine.acl.AclRuleException;
import io.clusterjar.engine.acl.AclSyntax;
import io.clusterjar.engine.acl.AnyCommand;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The engine's users for {@code user} lines, before a node exists. All strings are byte strings. */
final class DefinedUsers {
    private final Users users;
    private final List<String> names = new ArrayList<>();
    private final List<String> plainPasswords = new ArrayList<>();

    /** @param quoted true for directives, and false for an ACL file, which has no quoting */
    DefinedUsers(List<String> lines, boolean quoted, ServerConfig config) {
        boolean allChannels = config.text(ConfigKey.ACL_PUBSUB_DEFAULT).equals("allchannels");
        users = new Users(AnyCommand.INSTANCE, () -> allChannels);
        for (String line : lines) {
            List<String> words =
                    quoted ? AclSyntax.split(line) : List.of(line.strip().split(" +"));
            if (words != null && words.size() > 1 && words.get(0).equals("user")) {
                define(words.get(1), words.subList(2, words.size()));
            }
        }
    }

    private void define(String name, List<String> rules) {
        names.add(name);
        rules.stream().filter(rule -> rule.startsWith(">")).forEach(rule -> plainPasswords.add(rule.substring(1)));
        users.setUser(name, List.of("reset"));
        try {
            users.setUser(name, rules);
        } catch (AclRuleException reportedByTheNodes) {
            // The start then fails with the line of the invalid rule, and not with a claim about the password.
            rules.stream()
                    .filter(rule -> rule.matches("on|>.*|#[0-9a-f]{64}"))
                    .forEach(rule -> users.apply(name, rule));
        }
    }

    /** Returns the names in the order of their lines. */
    List<String> names() {
        return names;
    }

    User defaultUser() {
        return users.defaultUser();
    }

    void requirePassword(String password) {
        users.requirePassword(password);
    }

    /** Returns the enabled user of this name if it has this very password, or else null. */
    @Nullable
    User withPassword(String name, String password) {
        User user = users.authenticate(name, Bytes.latin1(password));
        return user == null || user.isNoPass() || password.isEmpty() ? null : user;
    }

    /** Returns a password of the default user: empty if it needs none, or null if none is known. */
    @Nullable
    String defaultPassword(List<String> preferred) {
        if (isOpen(defaultUser())) {
            return "";
        }
        List<String> candidates = new ArrayList<>(preferred);
        candidates.addAll(plainPasswords);
        return candidates.stream()
                .filter(candidate -> withPassword(Users.DEFAULT, candidate) != null)
                .findFirst()
                .orElse(null);
    }

    /** Returns the enabled users who need no password. */
    List<String> open() {
        List<String> all = new ArrayList<>(names);
        all.add(Users.DEFAULT);
        return all.stream()
                .distinct()
                .filter(name -> isOpen(Objects.requireNonNull(users.find(name))))
                .toList();
    }

    private static boolean isOpen(User user) {
        return user.isEnabled() && user.isNoPass();
    }
}

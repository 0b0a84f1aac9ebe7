package io.clusterjar.engine.acl;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The ACL users of one node, by name. The {@link #DEFAULT} user always exists. */
public final class Users {
    /** The user of every new connection. */
    public static final String DEFAULT = "default";

    private final AclTargets commands;
    private final BooleanSupplier allChannelsByDefault;
    private final TreeMap<String, User> byName = new TreeMap<>();
    private final User defaultUser;
    private @Nullable User superuser;

    /**
     * Creates a table with only the default user, unrestricted and without a password.
     *
     * @param allChannelsByDefault whether new selectors allow all channels ({@code acl-pubsub-default})
     */
    public Users(AclTargets commands, BooleanSupplier allChannelsByDefault) {
        this.commands = commands;
        this.allChannelsByDefault = allChannelsByDefault;
        defaultUser = new User(DEFAULT, this);
        byName.put(DEFAULT, defaultUser);
        resetDefaultUser();
    }

    /** Returns an unrestricted user that is not in the user table, so no ACL command can change or select it. */
    public User superuser() {
        if (superuser == null) {
            superuser = new User("(superuser)", this);
            allowEverything(superuser);
        }
        return superuser;
    }

    private void resetDefaultUser() {
        allowEverything(defaultUser);
    }

    private static void allowEverything(User user) {
        for (String rule : new String[] {"reset", "+@all", "~*", "allchannels", "on", "nopass"}) {
            user.apply(rule);
        }
    }

    AclSelector newSelector() {
        return new AclSelector(commands, allChannelsByDefault.getAsBoolean());
    }

    /** Returns the default user, which is always the same object. */
    public User defaultUser() {
        return defaultUser;
    }

    public @Nullable User find(String name) {
        return byName.get(name);
    }

    /** Returns all users sorted by name. */
    public Collection<User> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** Returns the user if the credentials are valid, or null. */
    public @Nullable User authenticate(String name, byte[] password) {
        User user = byName.get(name);
        return user != null && user.acceptsPassword(password) ? user : null;
    }

    /** Sets the only password of the default user. An empty password means {@code nopass}. */
    public void requirePassword(String password) {
        defaultUser.apply("resetpass");
        defaultUser.apply(password.isEmpty() ? "nopass" : ">" + password);
    }

    /**
     * Creates or modifies a user. Either all rules are applied or none.
     *
     * @return false if the user may have lost channel permissions
     * @throws AclRuleException with the error text of {@code ACL SETUSER}
     */
    public boolean setUser(String name, List<String> args) {
        User old = byName.get(name);
        User changed = old == null ? new User(name, this) : old.copy();
        List<String> rules;
        try {
            rules = AclSyntax.mergeSelectors(args);
        } catch (AclRuleException e) {
            throw AclRuleException.of("Unmatched parenthesis in acl selector starting at '" + e.text() + "'.");
        }
        for (String rule : rules) {
            try {
                changed.apply(rule);
            } catch (AclRuleException e) {
                throw AclRuleException.of("Error in ACL SETUSER modifier '" + rule + "': " + e.text());
            }
        }
        if (old == null) {
            byName.put(name, changed);
            return true;
        }
        boolean keepsChannels = changed.keepsChannelsOf(old);
        old.copyFrom(changed);
        return keepsChannels;
    }

    /**
     * Defines a user of a configuration file, without any earlier rules.
     *
     * @throws AclRuleException with a text that quotes only an unknown command or category, because any other invalid
     *     rule may be a password with a wrong prefix
     */
    public void define(String name, List<String> args) {
        List<String> rules;
        try {
            rules = AclSyntax.mergeSelectors(args);
        } catch (AclRuleException _) {
            throw AclRuleException.of("Unmatched parenthesis in selector definition");
        }
        setUser(name, List.of("reset"));
        for (int i = 0; i < rules.size(); i++) {
            try {
                apply(name, rules.get(i));
            } catch (AclRuleException e) {
                String rule = e.isUnknownName() ? "ACL SETUSER modifier '" + rules.get(i) + "'" : "rule " + (i + 1);
                throw AclRuleException.of("Error in " + rule + ": " + e.text());
            }
        }
    }

    /** Applies one rule to an existing user, or throws {@link AclRuleException}. */
    public void apply(String name, String rule) {
        User user = byName.get(name);
        if (user == null) {
            throw new IllegalArgumentException("name=" + name + " is not a known user");
        }
        user.apply(rule);
    }

    /** Removes and returns a user, or returns null if there is none. */
    public @Nullable User remove(String name) {
        if (name.equals(DEFAULT)) {
            throw new IllegalArgumentException("name=" + name + " cannot be removed");
        }
        return byName.remove(name);
    }

    /** Creates a table with only the default user, to be filled and passed to {@link #replaceWith}. */
    public Users empty() {
        return new Users(commands, allChannelsByDefault);
    }

    /**
     * Takes the users of {@code others}. Existing users of the same name are updated in place, so their clients stay
     * valid.
     */
    public void updateFrom(Users others) {
        byName.keySet().retainAll(others.byName.keySet());
        others.byName.forEach((name, other) -> {
            User known = byName.putIfAbsent(name, other);
            if (known != null) {
                known.copyFrom(other);
            }
        });
    }

    /** Replaces all users with those of {@code others}. Only the default user is updated in place. */
    public void replaceWith(Users others) {
        byName.clear();
        byName.putAll(others.byName);
        defaultUser.copyFrom(others.defaultUser);
        byName.put(DEFAULT, defaultUser);
    }
}

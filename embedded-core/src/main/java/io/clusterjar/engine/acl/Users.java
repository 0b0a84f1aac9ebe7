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

    private final RuledCommands commands;
    private final BooleanSupplier channelsOpen;
    private final TreeMap<String, User> byName = new TreeMap<>();
    private final User first;
    private @Nullable User superuser;

    /**
     * Creates a table with only the default user, unrestricted and without a password.
     *
     * @param channelsOpen whether new selectors allow all channels ({@code acl-pubsub-default})
     */
    public Users(RuledCommands commands, BooleanSupplier channelsOpen) {
        this.commands = commands;
        this.channelsOpen = channelsOpen;
        first = new User(DEFAULT, this);
        byName.put(DEFAULT, first);
        openFirst();
    }

    /** Returns an unrestricted user that is not in the user table, so no ACL command can change or select it. */
    public User superuser() {
        if (superuser == null) {
            superuser = new User("(superuser)", this);
            allowEverything(superuser);
        }
        return superuser;
    }

    private void openFirst() {
        allowEverything(first);
    }

    private static void allowEverything(User user) {
        for (String rule : new String[] {"reset", "+@all", "~*", "allchannels", "on", "nopass"}) {
            user.apply(rule);
        }
    }

    Selector newSelector() {
        return new Selector(commands, channelsOpen.getAsBoolean());
    }

    /** Returns the default user, which is always the same object. */
    public User first() {
        return first;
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
        return user != null && user.isProvenBy(password) ? user : null;
    }

    /** Sets the only password of the default user. An empty password means {@code nopass}. */
    public void requirePassword(String password) {
        first.apply("resetpass");
        first.apply(password.isEmpty() ? "nopass" : ">" + password);
    }

    /**
     * Creates or modifies a user. Either all rules are applied or none.
     *
     * @return false if the user may have lost channel permissions
     * @throws BadRule with the error text of {@code ACL SETUSER}
     */
    public boolean change(String name, List<String> words) {
        User old = byName.get(name);
        User changed = old == null ? new User(name, this) : old.copy();
        List<String> rules;
        try {
            rules = Rules.join(words);
        } catch (BadRule e) {
            throw BadRule.of("Unmatched parenthesis in acl selector starting at '" + e.text() + "'.");
        }
        for (String rule : rules) {
            try {
                changed.apply(rule);
            } catch (BadRule e) {
                throw BadRule.of("Error in ACL SETUSER modifier '" + rule + "': " + e.text());
            }
        }
        if (old == null) {
            byName.put(name, changed);
            return true;
        }
        boolean hearsAll = changed.hearsAllOf(old);
        old.become(changed);
        return hearsAll;
    }

    /** Applies one rule to an existing user, or throws {@link BadRule}. */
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

    /** Creates a table with only the default user, to be filled and passed to {@link #replaceBy}. */
    public Users empty() {
        return new Users(commands, channelsOpen);
    }

    /**
     * Takes the users of {@code others}. Existing users of the same name are updated in place, so their clients stay
     * valid.
     */
    public void becomeLike(Users others) {
        byName.keySet().retainAll(others.byName.keySet());
        others.byName.forEach((name, other) -> {
            User known = byName.putIfAbsent(name, other);
            if (known != null) {
                known.become(other);
            }
        });
    }

    /** Replaces all users with those of {@code others}. Only the default user is updated in place. */
    public void replaceBy(Users others) {
        byName.clear();
        byName.putAll(others.byName);
        first.become(others.first);
        byName.put(DEFAULT, first);
    }
}

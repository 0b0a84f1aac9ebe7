package io.clusterjar.engine.acl;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The users of one node, by name. There is always {@link #DEFAULT}, as whom everybody comes in at first. */
public final class Users {
    /** The name of the one that everybody is at first. */
    public static final String DEFAULT = "default";

    private final RuledCommands commands;
    private final BooleanSupplier channelsOpen;
    private final TreeMap<String, User> byName = new TreeMap<>();
    private final User first;
    private @Nullable User superuser;

    /**
     * Only the first one, who may everything and needs no password.
     *
     * @param commands what rules can name
     * @param channelsOpen whether new users may hear all channels: {@code acl-pubsub-default}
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

    /** The one that everybody is at first: always the same. */
    public User first() {
        return first;
    }

    /** The user of that name, or null. */
    public @Nullable User find(String name) {
        return byName.get(name);
    }

    /** All of them, sorted by name. */
    public Collection<User> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** The user of that name, if he can come in with this password; else null. */
    public @Nullable User authenticate(String name, byte[] password) {
        User user = byName.get(name);
        return user != null && user.isProvenBy(password) ? user : null;
    }

    /** Gives the first user this password and no other; an empty one lets everybody in. */
    public void requirePassword(String password) {
        first.apply("resetpass");
        first.apply(password.isEmpty() ? "nopass" : ">" + password);
    }

    /**
     * Changes a user by rules, or makes him: all of them hold, or none.
     *
     * @return whether he may still hear all that he could
     * @throws BadRule in the words of {@code ACL SETUSER}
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

    /** Applies one rule to a user of that name, who must be there; {@link BadRule} in its own words. */
    public void apply(String name, String rule) {
        User user = byName.get(name);
        if (user == null) {
            throw new IllegalArgumentException("name=" + name + " is not a known user");
        }
        user.apply(rule);
    }

    /** Removes a user; null when there is none of that name. */
    public @Nullable User remove(String name) {
        if (name.equals(DEFAULT)) {
            throw new IllegalArgumentException("name=" + name + " cannot be removed");
        }
        return byName.remove(name);
    }

    /** None but the first one, to be filled and then {@link #replaceBy taken over}. */
    public Users empty() {
        return new Users(commands, channelsOpen);
    }

    /** The users are those of {@code others}; who is known by name remains who he is, with the rules of theirs. */
    public void becomeLike(Users others) {
        byName.keySet().retainAll(others.byName.keySet());
        others.byName.forEach((name, other) -> {
            User known = byName.putIfAbsent(name, other);
            if (known != null) {
                known.become(other);
            }
        });
    }

    /** Takes over all users of {@code others}; the first one remains who he is, with the rules of theirs. */
    public void replaceBy(Users others) {
        byName.clear();
        byName.putAll(others.byName);
        first.become(others.first);
        byName.put(DEFAULT, first);
    }
}

package io.clusterjar.internal.settings;

import io.clusterjar.engine.acl.Users;
import java.util.function.Predicate;

/**
 * The effect of {@code password(..)} on the logins between servers. All strings are byte strings.
 *
 * @param supplies true if the password also fills in the logins that the files lack
 * @param replaces tests for a password that the files give to the default user
 */
record PasswordOption(String password, boolean supplies, Predicate<String> replaces) {
    /** Changes nothing, because the option is absent or selects a user. */
    static final PasswordOption NONE = new PasswordOption("", false, _ -> false);

    /** Returns the password for a login of the files. Each argument is empty if the files lack it. */
    String passwordFor(String user, String written) {
        boolean applies = written.isEmpty() ? supplies : isDefault(user) && replaces.test(written);
        return applies ? password : written;
    }

    static boolean isDefault(String user) {
        return user.isEmpty() || user.equals(Users.DEFAULT);
    }
}

package io.clusterjar.internal.settings;

import io.clusterjar.internal.settings.ConfigFile.Directive;
import io.clusterjar.internal.settings.ServerFiles.DefaultUser;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The login that the files give to one kind of link, for comparison with the login that the deployment uses.
 *
 * @param userLine the line whose last argument is the user, or null
 * @param passwordLine the line whose last argument is the password, or null
 * @param target the default user of the server that the link connects to
 */
record UncheckedLogin(
        Link link, @Nullable Directive userLine, @Nullable Directive passwordLine, DefaultUser target) {
    /** A kind of connection between servers, with its directives and the commands that it needs. */
    enum Link {
        REPLICATION("masteruser", "masterauth", "ping replconf psync"),
        MONITORING(
                "sentinel auth-user",
                "sentinel auth-pass",
                "ping info subscribe publish multi exec slaveof config client script"),
        BETWEEN_SENTINELS("sentinel sentinel-user", "sentinel sentinel-pass", "ping sentinel publish");

        private final String userDirective;
        private final String passwordDirective;
        private final String commands;

        Link(String userDirective, String passwordDirective, String commands) {
            this.userDirective = userDirective;
            this.passwordDirective = passwordDirective;
            this.commands = commands;
        }
    }

    /**
     * The login that the deployment uses.
     *
     * @param option the builder option that determines the login or the target's password, or empty
     * @param isExplicit true if the test sets a login for this very link
     */
    record Actual(String user, String password, String option, boolean isExplicit) {
        /** Omits the password. */
        @Override
        public String toString() {
            return "Actual[user=" + user + "]";
        }
    }

    /** Returns the text for the warning, or an empty list if {@code actual} cannot hide a mistake in the files. */
    List<String> compareWith(Actual actual) {
        boolean usesDefault = user(value(userLine)).isEmpty();
        if (usesDefault && isAccepted() && isPermitted()) {
            return List.of();
        }
        boolean sameUser = user(value(userLine)).equals(user(actual.user()));
        boolean samePassword = value(passwordLine).equals(actual.password());
        // An option can also make a wrong password right, by replacing the target's.
        boolean hidesMismatch = usesDefault
                && !isAccepted()
                && target.line() != null
                && !actual.option().isEmpty();
        List<String> replaced = new ArrayList<>();
        if (userLine != null && !sameUser) {
            replaced.add(userLine.masked());
        }
        if (passwordLine != null && (!samePassword || hidesMismatch)) {
            replaced.add(passwordLine.masked());
        }
        String both = link.userDirective + " and " + link.passwordDirective;
        if (!replaced.isEmpty()) {
            String lines = String.join(" and ", replaced);
            return List.of(
                    actual.option().isEmpty()
                            ? lines + ": the deployment uses another login. To check yours, set both " + both
                                    + " in the file, even for the default user"
                            : UncheckedSettings.replaced(lines, "this login", actual.option()));
        }
        if ((sameUser && samePassword) || actual.isExplicit() || target.line() == null) {
            return List.of();
        }
        return List.of(UncheckedSettings.missing(target.line(), isPermitted() ? link.passwordDirective : both));
    }

    /** A sentinel ignores a failed {@code AUTH}. A replica's fails if it names no user and no password is needed. */
    private boolean isAccepted() {
        List<String> arguments =
                passwordLine == null ? List.of("") : passwordLine.line().arguments();
        String password = arguments.get(arguments.size() - 1);
        String accepted = target.rules().password(List.of(password));
        return password.equals(accepted) || ("".equals(accepted) && (link != Link.REPLICATION || userLine != null));
    }

    private boolean isPermitted() {
        return target.rules().surelyAllows(List.of(link.commands.split(" ")))
                && (link == Link.REPLICATION || target.rules().hasAllChannels());
    }

    private static String value(@Nullable Directive line) {
        return line == null ? "" : line.argument(line.line().arguments().size() - 1);
    }

    private static String user(String name) {
        return name.equals("default") ? "" : name;
    }
}

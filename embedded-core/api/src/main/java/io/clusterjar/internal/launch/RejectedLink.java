package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ImportedFiles.Origins;
import io.clusterjar.internal.launch.LinkVerifier.RejectedLinkException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why one server cannot use another, with the lines of the user's files and a remedy, and without secrets.
 *
 * @param master the name of the monitored master, or empty for a replica's link
 * @param auth the {@code AUTH} command, or an empty list
 * @param loginError the reply to it, or null
 */
record RejectedLink(
        Kind kind,
        ManagedNode from,
        ManagedNode to,
        String master,
        List<String> auth,
        @Nullable String loginError) {
    enum Kind {
        REPLICATION(
                " cannot replicate from ",
                "masteruser",
                "masterauth",
                "Set masteruser and masterauth to a user with +psync +replconf +ping, and do not rename these"
                        + " commands"),
        MONITORING(
                " cannot monitor ",
                "auth-user",
                "auth-pass",
                "Set sentinelConfig(\"auth-user\", ..) and sentinelConfig(\"auth-pass\", ..) to a user with the"
                        + " permissions that Sentinel needs, and do not disable its commands"),
        PEER(
                " cannot monitor ",
                "sentinel-user",
                "sentinel-pass",
                "Set sentinelConfig(\"sentinel-user\", ..) and sentinelConfig(\"sentinel-pass\", ..) to a user of the"
                        + " sentinels, and rename PING and AUTH on the sentinels as on the nodes");

        private final String verb;
        private final String user;
        private final String password;
        private final String adviceWithoutFile;

        Kind(String verb, String user, String password, String adviceWithoutFile) {
            this.verb = verb;
            this.user = user;
            this.password = password;
            this.adviceWithoutFile = adviceWithoutFile;
        }
    }

    /**
     * Returns the exception for a rejected request.
     *
     * @param request the request, with the original name of its command
     */
    RejectedLinkException exception(String error, String... request) {
        boolean isLogin = loginError != null && (error.equals(loginError) || !isAboutName(error));
        String command = isLogin ? "AUTH" : request[0];
        String cause = isLogin ? Objects.requireNonNull(loginError) : error;
        StringBuilder text = new StringBuilder(from.name() + kind.verb + to.name() + ", which replies \"");
        if (isLogin && !error.equals(loginError)) {
            text.append(withOriginalName(cause, "AUTH")).append("\", then \"");
        }
        text.append(withOriginalName(error, isLogin ? "AUTH" : command)).append("\". ");
        List<String> lines = isAboutName(cause) ? renameLines(command) : loginLines();
        if (!lines.isEmpty()) {
            text.append("Real servers fail in the same way with ")
                    .append(String.join(" and ", lines))
                    .append(". ");
        }
        String file = origins(from).configFiles();
        text.append(file.isEmpty() ? kind.adviceWithoutFile : advice(file, cause, command, request));
        return new RejectedLinkException(text.toString());
    }

    private static boolean isAboutName(String error) {
        return error.startsWith("ERR unknown") || error.startsWith("ERR wrong number");
    }

    /** The new name of a command is a secret. */
    private static String withOriginalName(String error, String command) {
        return error.startsWith("ERR unknown command") ? "ERR unknown command '" + command + "'" : error;
    }

    private String advice(String file, String cause, String command, String... request) {
        if (isAboutName(cause)) {
            return kind == Kind.REPLICATION
                    ? "Do not rename or disable " + command + ": replicas need it"
                    : "Sentinel needs " + command + ". Keep the command, or add its new name to " + file
                            + " with sentinel rename-command";
        }
        String option = (kind == Kind.REPLICATION ? "config" : "sentinelConfig") + "(\"" + kind.password + "\", ..)";
        if (loginError != null && loginError.contains("without any password configured")) {
            String advice = to.name() + " has no password. Remove " + directive(kind.password) + ", or ";
            if (!origins(to).aclFile().isEmpty() || !lines(to, "user default").isEmpty()) {
                return advice + "give user default one. Redis ignores requirepass beside that line or an ACL file";
            }
            return advice + "add requirepass. If production passes the password elsewhere, state it with "
                    + (kind == Kind.PEER ? "sentinelConfig(\"requirepass\", ..)" : "password(..)");
        } else if (loginError != null) {
            return "Correct " + directive(kind.user) + " or " + directive(kind.password) + " in " + file
                    + ". If production passes another password elsewhere, state it with " + option;
        }
        String grant = "Allow user " + user() + " to run " + String.join(" ", request);
        if (!auth.isEmpty()) {
            return grant + ", or name another user with " + directive(kind.user) + " in " + file;
        }
        return (cause.startsWith("NOPERM") ? grant + ", or add " : "Add ") + directive(kind.password) + " to " + file
                + ", and " + directive(kind.user) + " for a user other than default."
                + " If production passes the password elsewhere, state it with " + option;
    }

    private String directive(String name) {
        return kind == Kind.REPLICATION ? name : "sentinel " + name;
    }

    private String user() {
        return auth.size() > 2 ? auth.get(1) : "default";
    }

    private List<String> loginLines() {
        String suffix = kind == Kind.MONITORING ? " " + master : "";
        List<String> lines = new ArrayList<>(lines(to, "user " + user()));
        if (user().equals("default")) {
            lines.addAll(lines(to, "requirepass"));
        }
        lines.addAll(lines(from, directive(kind.user) + suffix, directive(kind.password) + suffix));
        return lines;
    }

    private List<String> renameLines(String command) {
        String name = command.toLowerCase(Locale.ROOT);
        List<String> lines = new ArrayList<>(lines(to, "rename-command " + name));
        lines.addAll(lines(from, "sentinel rename-command " + master + " " + name));
        return lines;
    }

    private static List<String> lines(ManagedNode server, String... subjects) {
        return Stream.of(subjects)
                .map(origins(server).lines()::get)
                .filter(Objects::nonNull)
                .toList();
    }

    private static Origins origins(ManagedNode server) {
        return server.definition().config().imported().origins();
    }
}

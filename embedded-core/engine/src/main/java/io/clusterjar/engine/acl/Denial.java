package io.clusterjar.engine.acl;

/**
 * An ACL denial.
 *
 * @param user the current user name or, for a failed authentication, the requested one
 * @param object the command name, key, channel or database
 */
public record Denial(String user, Reason reason, String object) {
    /** The missing permission. If selectors fail for different reasons, the one declared last is reported. */
    public enum Reason {
        DATABASE("database", "no permission"),
        COMMAND("command", "no permission to execute the command or subcommand"),
        KEY("key", "no permission to touch the specified keys"),
        AUTH("auth", "no permission"),
        CHANNEL("channel", "no permission to access one of the channels used as arguments");

        private final String label;
        private final String execText;

        Reason(String label, String execText) {
            this.label = label;
            this.execText = execText;
        }

        /** Returns the name used by {@code ACL LOG}. */
        public String label() {
            return label;
        }
    }

    /** The context reported by {@code ACL LOG}. */
    public enum Context {
        TOPLEVEL,
        MULTI,
        LUA
    }

    /** Returns the client's error text without its code. It does not reveal the key or channel. */
    public String text() {
        return switch (reason) {
            case DATABASE -> "No permissions to access database";
            case KEY -> "No permissions to access a key";
            case CHANNEL -> "No permissions to access a channel";
            default -> fullText();
        };
    }

    /** Returns the verbose text used by {@code ACL DRYRUN}. */
    public String fullText() {
        if (reason == Reason.DATABASE) {
            return "User " + user + " has no permissions to access database " + object;
        }
        return "User " + user + " has no permissions to "
                + (reason == Reason.COMMAND
                        ? "run the '" + object + "' command"
                        : "access the '" + object + "' " + reason.label);
    }

    /** Returns the error text, without its code, for a command that was allowed when queued but not at {@code EXEC}. */
    public String textForTransaction() {
        return "ACLs rules changed between the moment the transaction was accumulated and the EXEC call. "
                + "This command is no longer allowed for the following reason: " + reason.execText;
    }
}

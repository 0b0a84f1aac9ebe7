package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;
import java.util.Locale;

/**
 * A client error whose message becomes the error reply. It has no stack trace, because it is expected and must be cheap
 * to throw. A module can extend it to pass details to its own handlers.
 */
public class CommandError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an error. The text starts with the error code, as in {@code "ERR syntax error"}. */
    public CommandError(String text) {
        super(text, null, false, false);
    }

    /** Returns the error reply without the leading {@code -}. */
    public final String text() {
        return String.valueOf(getMessage());
    }

    public static CommandError outOfMemory() {
        return new CommandError("OOM command not allowed when used memory > 'maxmemory'.");
    }

    public static CommandError syntax() {
        return new CommandError("ERR syntax error");
    }

    /** Returns the error for a wrong number of arguments, with the name as given. */
    public static CommandError wrongArity(String command) {
        return new CommandError("ERR wrong number of arguments for '" + command + "' command");
    }

    /** Returns the error for a wrong number of arguments, with the request's name in lower case. */
    public static CommandError wrongArity(Args args) {
        return wrongArity(args.text(0).toLowerCase(Locale.ROOT));
    }

    public static CommandError wrongSubcommand(Args args) {
        return new CommandError("ERR unknown subcommand or wrong number of arguments for '" + args.text(1) + "'. Try "
                + args.text(0).toUpperCase(Locale.ROOT) + " HELP.");
    }

    public static CommandError wrongType() {
        return new CommandError("WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    public static CommandError notAnInteger() {
        return new CommandError("ERR value is not an integer or out of range");
    }

    public static CommandError notAFloat() {
        return new CommandError("ERR value is not a valid float");
    }
}

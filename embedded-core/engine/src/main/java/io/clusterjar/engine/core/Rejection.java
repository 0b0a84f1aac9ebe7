package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The reason why a request does not run, with its error reply. */
public final class Rejection {
    /** Postpones the request instead of rejecting it. */
    static final Rejection POSTPONED = new Rejection("", false, null);

    private static final int SHOWN_NAME_LIMIT = 128;
    private static final int SHOWN_ARGS_LIMIT = 128;

    private final String error;
    private final boolean redirect;
    private final @Nullable Denial denial;

    private Rejection(String error, boolean redirect, @Nullable Denial denial) {
        this.error = error;
        this.redirect = redirect;
        this.denial = denial;
    }

    /** Creates a rejection. The error text starts with its code. */
    public static Rejection of(String error) {
        return new Rejection(error, false, null);
    }

    static Rejection of(Denial denial) {
        return new Rejection("NOPERM " + denial.text(), false, denial);
    }

    /** Creates a cluster redirect or error, which {@code EXEC} returns without an {@code EXECABORT} prefix. */
    public static Rejection redirect(String error) {
        return new Rejection(error, true, null);
    }

    /**
     * Postpones the request until {@link NestedCalls#retry}, or returns {@code otherwise} if the caller cannot block.
     */
    public static Rejection postpone(Request request, Rejection otherwise) {
        return request.caller().canBlock() ? POSTPONED : otherwise;
    }

    /** Returns the error reply without its leading {@code -}. */
    public String text() {
        return error;
    }

    boolean isRedirect() {
        return redirect;
    }

    /** Returns the ACL denial, or null for other reasons. */
    public @Nullable Denial denial() {
        return denial;
    }

    /** Returns the error reply, wrapped in {@code EXECABORT} for {@code EXEC}. */
    String textFor(boolean exec) {
        if (!exec || redirect) {
            return error;
        }
        // Redis includes the code of its shared errors, but not the generic ERR prefix.
        return "EXECABORT Transaction discarded because of: " + (error.startsWith("ERR ") ? error.substring(4) : error);
    }

    static Rejection arity(Command command) {
        return of("ERR wrong number of arguments for '" + command.name() + "' command");
    }

    static Rejection protectedCommand(Command command) {
        boolean module = command.has(CommandFlag.MODULES);
        return of("ERR " + (module ? "MODULE" : "DEBUG") + " command not allowed. If the "
                + (module ? "enable-module-command" : "enable-debug-command")
                + " option is set to \"local\", you can run it from a local connection, otherwise you need to set this "
                + "option in the configuration file, and then restart the server.");
    }

    /** Rejects an unknown command, or an unknown subcommand if {@code container} is set. */
    static Rejection unknown(Args args, boolean container, ServerProfile profile) {
        if (container) {
            return of("ERR unknown subcommand '" + truncate(args.text(1), SHOWN_NAME_LIMIT) + "'. Try "
                    + args.text(0).toUpperCase(Locale.ROOT) + " HELP.");
        }
        if (args.count() == 1 && profile.has(KeyFeature.SHORT_UNKNOWN_COMMAND_ERROR)) {
            return of("ERR unknown command '" + truncate(args.text(0), SHOWN_NAME_LIMIT) + "'");
        }
        StringBuilder shown = new StringBuilder();
        for (int i = 1; i < args.count() && shown.length() < SHOWN_ARGS_LIMIT; i++) {
            String arg = truncate(args.text(i), SHOWN_ARGS_LIMIT - shown.length());
            shown.append('\'').append(arg).append("' ");
        }
        return of("ERR unknown command '" + truncate(args.text(0), SHOWN_NAME_LIMIT) + "', with args beginning with: "
                + shown);
    }

    /** Truncates like C's {@code %.Ns}, which stops at a NUL byte. */
    private static String truncate(String text, int limit) {
        int end = text.indexOf(0) < 0 ? text.length() : text.indexOf(0);
        return text.substring(0, Math.min(end, limit));
    }
}

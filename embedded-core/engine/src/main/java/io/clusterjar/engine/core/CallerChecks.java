package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.profile.KeyFeature;
import org.jspecify.annotations.Nullable;

/**
 * The checks on a caller's identity, permissions and connection state. Except for protected commands, they are skipped
 * for {@linkplain Caller#isPlain() plain} clients.
 */
final class CallerChecks implements CommandCheck {
    static final Rejection NOAUTH = Rejection.of("NOAUTH Authentication required.");
    private static final Rejection NO_MULTI = Rejection.of("ERR Command not allowed inside a transaction");
    private static final Rejection NO_KEYS = Rejection.of("ERR Replica can't interact with the keyspace");
    private static final Stage[] STAGES = {
        Stage.CONNECTION,
        Stage.PROTECTED_COMMANDS,
        Stage.AUTHENTICATION,
        Stage.TRANSACTION,
        Stage.PERMISSIONS,
        Stage.SUBSCRIPTION,
        Stage.REPLICA_LINK
    };

    private final Settings settings;
    private final AccessControl access;
    private final CommandTable commands;
    private final Stage stage;

    private CallerChecks(Settings settings, AccessControl access, CommandTable commands, Stage stage) {
        this.settings = settings;
        this.access = access;
        this.commands = commands;
        this.stage = stage;
    }

    static void addTo(CommandChecks checks, Settings settings, AccessControl access, CommandTable commands) {
        for (Stage stage : STAGES) {
            checks.set(stage, new CallerChecks(settings, access, commands, stage));
        }
    }

    @Override
    public int flagMask() {
        return stage == Stage.PROTECTED_COMMANDS ? CommandFlag.PROTECTED : Request.SPECIAL_CALLER;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        return switch (stage) {
            case CONNECTION -> checkPersistentConnection(request);
            case PROTECTED_COMMANDS -> checkProtectedCommand(request);
            case AUTHENTICATION -> checkAuthentication(request);
            case TRANSACTION -> checkTransaction(request);
            case PERMISSIONS -> checkPermissions(request);
            case SUBSCRIPTION -> checkSubscription(request);
            case REPLICA_LINK -> checkReplicaLink(request);
            default -> throw new AssertionError(stage);
        };
    }

    /** Rejects commands that need connection state, because an in-process caller has only one request. */
    private static @Nullable Rejection checkPersistentConnection(Request request) {
        if (request.caller().kind() != Caller.Kind.IN_PROCESS) {
            return null;
        }
        boolean needsConnection = switch (request.command().trait) {
            case MULTI, EXEC, DISCARD, WATCH, ASKING, SUBSCRIBING -> true;
            default -> request.command().has(CommandFlag.STREAMS);
        };
        return needsConnection
                ? Rejection.of("ERR '" + request.command().name() + "' requires a persistent connection")
                : null;
    }

    private @Nullable Rejection checkProtectedCommand(Request request) {
        boolean modules = request.command().has(CommandFlag.MODULES);
        boolean allowed = request.caller().kind() == Caller.Kind.IN_PROCESS
                || allows(modules ? settings.moduleCommand : settings.debugCommand, request.client());
        return allowed ? null : Rejection.protectedCommand(request.command());
    }

    /** Evaluates a parameter whose value is {@code no}, {@code yes} or {@code local}. */
    static boolean allows(String setting, Connection client) {
        return setting.equals("yes") || (setting.equals("local") && client.isLocal());
    }

    private @Nullable Rejection checkAuthentication(Request request) {
        return !request.session().authenticated()
                        && access.requiresAuth()
                        && !request.command().has(CommandFlag.NO_AUTH)
                ? NOAUTH
                : null;
    }

    private @Nullable Rejection checkTransaction(Request request) {
        if (!request.session().inTransaction() || !request.command().has(CommandFlag.NO_MULTI)) {
            return null;
        }
        return settings.profile().has(KeyFeature.TRANSACTION_ERROR_NAMES_COMMAND)
                ? Rejection.of("ERR Command '" + request.command().name() + "' not allowed inside a transaction")
                : NO_MULTI;
    }

    private @Nullable Rejection checkPermissions(Request request) {
        if (!request.caller().isRestricted()) {
            return null;
        }
        Session session = request.session();
        int database = session.transaction.nextDatabase(session.database());
        Denial denial = session.user().checkPermissions(request.command(), request.args(), database);
        Command publicForm = denial == null ? publicFormOf(request.command()) : null;
        if (publicForm != null) {
            denial = session.user().checkPermissions(publicForm, request.args(), database);
        }
        return denial == null ? null : Rejection.of(denial);
    }

    /** Returns the command that an internal one stands for, such as {@code FT.DICTADD} for {@code _FT.DICTADD}. */
    private @Nullable Command publicFormOf(Command command) {
        return command.name().startsWith("_")
                ? commands.findOriginal(command.name().substring(1))
                : null;
    }

    private static @Nullable Rejection checkSubscription(Request request) {
        Connection client = request.client();
        if (client.subscriptions() == 0 || client.protocolVersion() != 2) {
            return null;
        }
        CommandTrait trait = request.command().trait;
        return switch (trait) {
            case SUBSCRIBING, PING, QUIT, RESET -> null;
            default ->
                Rejection.of("ERR Can't execute '" + request.command().name()
                        + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / "
                        + "RESET are allowed in this context");
        };
    }

    private static @Nullable Rejection checkReplicaLink(Request request) {
        return request.caller().isReplicaOrMonitor()
                        && request.hasAny(CommandFlag.WRITE | CommandFlag.MAY_REPLICATE | CommandFlag.READONLY)
                ? NO_KEYS
                : null;
    }
}

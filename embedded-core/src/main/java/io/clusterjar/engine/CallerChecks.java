package io.clusterjar.engine;

import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.CommandTrait;
import io.clusterjar.engine.acl.Denial;
import org.jspecify.annotations.Nullable;

/**
 * The checks on a caller's identity, permissions and connection state. Except for protected commands, they are skipped
 * for {@linkplain Caller#isPlain() plain} clients.
 */
final class CallerChecks implements Check {
    static final Refusal NOAUTH = Refusal.of("NOAUTH Authentication required.");
    private static final Refusal NO_MULTI = Refusal.of("ERR Command not allowed inside a transaction");
    private static final Refusal NO_KEYS = Refusal.of("ERR Replica can't interact with the keyspace");
    private static final Stage[] STAGES = {
        Stage.CONNECTION,
        Stage.GUARDED_COMMANDS,
        Stage.AUTHENTICATION,
        Stage.TRANSACTION,
        Stage.PERMISSIONS,
        Stage.SUBSCRIPTION,
        Stage.REPLICA_LINK
    };

    private final Settings settings;
    private final Access access;
    private final Stage stage;

    private CallerChecks(Settings settings, Access access, Stage stage) {
        this.settings = settings;
        this.access = access;
        this.stage = stage;
    }

    static void addTo(Gate gate, Settings settings, Access access) {
        for (Stage stage : STAGES) {
            gate.set(stage, new CallerChecks(settings, access, stage));
        }
    }

    @Override
    public int concerns() {
        return stage == Stage.GUARDED_COMMANDS ? CommandFlag.PROTECTED : Request.SPECIAL_CALLER;
    }

    @Override
    public @Nullable Refusal judge(Request request) {
        return switch (stage) {
            case CONNECTION -> lasting(request);
            case GUARDED_COMMANDS -> guarded(request);
            case AUTHENTICATION -> authenticated(request);
            case TRANSACTION -> inTransaction(request);
            case PERMISSIONS -> permitted(request);
            case SUBSCRIPTION -> subscribed(request);
            case REPLICA_LINK -> fromReplica(request);
            default -> throw new AssertionError(stage);
        };
    }

    /** Rejects commands that need connection state, because an in-process caller has only one request. */
    private static @Nullable Refusal lasting(Request request) {
        if (request.caller().kind() != Caller.Kind.GUEST) {
            return null;
        }
        boolean forMore =
                switch (request.command().trait) {
                    case MULTI, EXEC, DISCARD, WATCH, ASKING, SUBSCRIBING -> true;
                    default -> request.command().has(CommandFlag.STREAMS);
                };
        return forMore ? Refusal.of("ERR '" + request.command().name() + "' requires a persistent connection") : null;
    }

    private @Nullable Refusal guarded(Request request) {
        boolean modules = request.command().has(CommandFlag.MODULES);
        boolean allowed = request.caller().kind() == Caller.Kind.GUEST
                || allows(modules ? settings.moduleCommand : settings.debugCommand, request.client());
        return allowed ? null : Refusal.guarded(request.command());
    }

    /** Evaluates a parameter whose value is {@code no}, {@code yes} or {@code local}. */
    static boolean allows(String said, Connection client) {
        return said.equals("yes") || (said.equals("local") && client.isLocal());
    }

    private @Nullable Refusal authenticated(Request request) {
        return !request.session().authenticated()
                        && access.isGuarded()
                        && !request.command().has(CommandFlag.NO_AUTH)
                ? NOAUTH
                : null;
    }

    private static @Nullable Refusal inTransaction(Request request) {
        return request.session().inTransaction() && request.command().has(CommandFlag.NO_MULTI) ? NO_MULTI : null;
    }

    private static @Nullable Refusal permitted(Request request) {
        if (!request.caller().isRestricted()) {
            return null;
        }
        Denial denial = request.session().user().judge(request.command(), request.args());
        return denial == null ? null : Refusal.of(denial);
    }

    private static @Nullable Refusal subscribed(Request request) {
        Connection client = request.client();
        if (client.subscriptions() == 0 || client.protocolVersion() != 2) {
            return null;
        }
        CommandTrait trait = request.command().trait;
        return switch (trait) {
            case SUBSCRIBING, PING, QUIT, RESET -> null;
            default ->
                Refusal.of("ERR Can't execute '" + request.command().name()
                        + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / "
                        + "RESET are allowed in this context");
        };
    }

    private static @Nullable Refusal fromReplica(Request request) {
        return request.caller().looksOn()
                        && request.hasAny(CommandFlag.WRITE | CommandFlag.MAY_REPLICATE | CommandFlag.READONLY)
                ? NO_KEYS
                : null;
    }
}

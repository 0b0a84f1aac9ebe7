package io.clusterjar.engine.connection;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.CallListeners;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.core.ServerMode;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.engine.util.Bytes;

/**
 * The handlers of {@code PING}, {@code ECHO}, {@code SELECT}, {@code QUIT}, {@code RESET}, {@code HELLO} and
 * {@code AUTH}.
 */
public final class ConnectionCommands implements CommandGroup {

    private final NodeEnvironment env;
    private final NodeRole role;
    private final AccessControl access;
    private final CallListeners callListeners;
    private final PubSub pubSub;
    private final Tracking tracking;

    public ConnectionCommands(
            NodeEnvironment env,
            NodeRole role,
            AccessControl access,
            CallListeners callListeners,
            PubSub pubSub,
            Tracking tracking) {
        this.env = env;
        this.role = role;
        this.access = access;
        this.callListeners = callListeners;
        this.pubSub = pubSub;
        this.tracking = tracking;
    }

    @Override
    public CommandDefinition[] definitions() {
        return ConnectionCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((ConnectionCommand) definition) {
            case PING -> ping(call);
            case ECHO ->
                call.reply()
                        .bulk(
                                call.args().buffer(),
                                call.args().offset(1),
                                call.args().length(1));
            case SELECT -> select(call);
            case QUIT -> quit(call);
            case RESET -> reset(call);
            case HELLO -> hello(call);
            case AUTH -> auth(call);
        };
    }

    private static CallOutcome ping(Call call) {
        Args args = call.args();
        if (args.count() > 2) {
            throw new CommandError("ERR wrong number of arguments for 'ping' command");
        }
        Connection client = EngineCall.of(call).connection();
        Reply reply = call.reply();
        if (client.subscriptions() > 0 && client.protocolVersion() == 2) {
            reply.array(2);
            reply.bulk("pong");
            return args.count() == 1 ? reply.bulk("") : reply.bulk(args.buffer(), args.offset(1), args.length(1));
        }
        return args.count() == 1 ? reply.status("PONG") : reply.bulk(args.buffer(), args.offset(1), args.length(1));
    }

    private static CallOutcome select(Call call) {
        EngineCall engineCall = EngineCall.of(call);
        int index = NumericArgs.parseInt(call.args(), 1);
        if (call.clusterEnabled() && index != 0 && !call.profile().has(ClusterFeature.DATABASES)) {
            throw new CommandError("ERR SELECT is not allowed in cluster mode");
        }
        call.db(index);
        engineCall.session().setDatabase(index);
        return call.reply().ok();
    }

    private static CallOutcome quit(Call call) {
        EngineCall.of(call).connection().closeAfterReply();
        return call.reply().ok();
    }

    private CallOutcome reset(Call call) {
        EngineCall engineCall = EngineCall.of(call);
        Connection client = engineCall.connection();
        if (client.kind() != Caller.Kind.CLIENT) {
            throw new CommandError("ERR can only reset normal connections");
        }
        pubSub.removeClient(client);
        tracking.disable(client);
        client.reset();
        return call.reply().status("RESET");
    }

    // ---- authentication

    private CallOutcome hello(Call call) {
        EngineCall engineCall = EngineCall.of(call);
        Connection client = engineCall.connection();
        Args args = call.args();
        int version = 0;
        if (args.count() > 1) {
            long requested = NumericArgs.parseLong(args, 1, "ERR Protocol version is not an integer or out of range");
            if (requested < 2 || requested > 3) {
                throw new CommandError("NOPROTO unsupported protocol version");
            }
            version = (int) requested;
        }
        String user = null;
        byte[] password = null;
        String name = null;
        for (int i = 2; i < args.count(); i++) {
            if (args.is(i, "auth") && i + 2 < args.count()) {
                user = args.text(i + 1);
                password = args.copy(i + 2);
                i += 2;
            } else if (args.is(i, "setname") && i + 1 < args.count()) {
                name = args.text(i + 1);
                ClientCommands.checkName(name);
                i++;
            } else {
                throw new CommandError("ERR Syntax error in HELLO option '" + args.text(i) + "'");
            }
        }
        if (user != null && password != null) {
            authenticate(engineCall, user, password);
        }
        if (!client.session().authenticated()) {
            throw new CommandError(
                    "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO "
                            + "<proto> AUTH <user> <pass> option can be used to authenticate the client and select "
                            + "the RESP protocol version at the same time");
        }
        if (name != null) {
            client.session().setName(name);
        }
        if (version != 0) {
            client.setProtocolVersion(version);
        }
        return describe(engineCall);
    }

    private CallOutcome describe(EngineCall call) {
        Connection client = call.connection();
        Reply reply = call.reply();
        boolean hasRole = env.mode() != ServerMode.SENTINEL;
        String zone = call.config().text(ConfigKey.AVAILABILITY_ZONE);
        reply.map((hasRole ? 7 : 6) + (zone.isEmpty() ? 0 : 1));
        reply.field("server", ServerIdentity.name(call.config()));
        reply.field("version", ServerIdentity.version(call.config()));
        reply.field("proto", client.protocolVersion());
        reply.field("id", client.id());
        reply.field("mode", env.mode().toString());
        if (hasRole) {
            reply.field("role", role.isReplica() ? "replica" : "master");
        }
        reply.bulk("modules");
        ServerIdentity.writeModules(reply, call.config());
        if (!zone.isEmpty()) {
            reply.field("availability_zone", Bytes.utf8(zone));
        }
        return reply.done();
    }

    private CallOutcome auth(Call call) {
        EngineCall engineCall = EngineCall.of(call);
        Args args = call.args();
        if (args.count() > 3) {
            throw CommandError.syntax();
        }
        if (engineCall.session().isAdministrative()) {
            return call.reply().ok(); // a reshard sends AUTH as redis-cli does, but keeps its superuser
        }
        if (args.count() == 2 && access.users().defaultUser().isNoPass()) {
            throw new CommandError(AccessControl.NO_PASSWORD_CONFIGURED);
        }
        authenticate(engineCall, args.count() == 2 ? Users.DEFAULT : args.text(1), args.copy(args.count() - 1));
        return call.reply().ok();
    }

    private void authenticate(EngineCall call, String name, byte[] password) {
        User user = access.users().authenticate(name, password);
        if (user == null) {
            Denial.Context context = call.session().inTransaction() ? Denial.Context.MULTI : Denial.Context.TOPLEVEL;
            Denial denial = new Denial(name, Denial.Reason.AUTH, call.args().text(0));
            callListeners.notifyDenied(call.connection(), context, denial);
            throw new CommandError(AccessControl.WRONGPASS);
        }
        call.connection().authenticate(user);
    }
}

package io.clusterjar.engine.connection;

import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** The filters and execution of {@code CLIENT KILL}. */
final class KillCommand {
    private @Nullable String address;
    private @Nullable String localAddress;
    private @Nullable String user;
    private @Nullable ClientType type;
    private long id;
    private boolean skipMe = true;

    private KillCommand() {}

    static CallOutcome run(AccessControl access, Connections connections, EngineCall call) {
        KillCommand kill = new KillCommand();
        Args args = call.args();
        boolean oldForm = args.count() == 3;
        if (oldForm) {
            kill.address = args.text(2);
            kill.skipMe = false;
        } else {
            kill.parse(args, access.users());
        }
        int killed = 0;
        for (Connection client : new ArrayList<>(connections.all())) {
            if (kill.matches(client, call.connection())) {
                killed++;
                if (client == call.connection()) {
                    client.closeAfterReply();
                } else {
                    client.kill();
                }
            }
        }
        if (!oldForm) {
            return call.reply().integer(killed);
        }
        if (killed == 0) {
            throw new CommandError("ERR No such client");
        }
        return call.reply().ok();
    }

    private void parse(Args args, Users users) {
        for (int i = 2; i < args.count(); i += 2) {
            if (i + 1 == args.count()) {
                throw CommandError.syntax();
            }
            if (args.is(i, "id")) {
                id = NumericArgs.parseLong(args, i + 1, 1, Long.MAX_VALUE, "ERR client-id should be greater than 0");
            } else if (args.is(i, "type")) {
                type = ClientType.parse(args.text(i + 1));
            } else if (args.is(i, "addr")) {
                address = args.text(i + 1);
            } else if (args.is(i, "laddr")) {
                localAddress = args.text(i + 1);
            } else if (args.is(i, "user")) {
                user = args.text(i + 1);
                if (users.find(user) == null) {
                    throw new CommandError("ERR No such user '" + user + "'");
                }
            } else if (args.is(i, "skipme") && args.is(i + 1, "yes")) {
                skipMe = true;
            } else if (args.is(i, "skipme") && args.is(i + 1, "no")) {
                skipMe = false;
            } else {
                throw CommandError.syntax();
            }
        }
    }

    private boolean matches(Connection client, Connection caller) {
        return (address == null || address.equals(client.remoteAddress()))
                && (localAddress == null || localAddress.equals(client.localAddress()))
                && (type == null || type == ClientType.of(client))
                && (id == 0 || id == client.id())
                && (user == null || hasUser(user, client))
                && !(skipMe && client == caller);
    }

    /** The master link has no user. */
    private static boolean hasUser(String user, Connection client) {
        return client.kind() != Caller.Kind.MASTER
                && user.equals(client.session().user().name());
    }
}

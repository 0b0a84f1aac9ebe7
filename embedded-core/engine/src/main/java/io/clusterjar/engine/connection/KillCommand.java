package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.EngineCall;
import java.util.List;

/** The handler of {@code CLIENT KILL}. */
final class KillCommand {
    private KillCommand() {}

    static CallOutcome run(AccessControl access, Connections connections, EngineCall call) {
        boolean oldForm = call.args().count() == 3;
        ClientFilter filter = oldForm ? ClientFilter.ofAddress(call) : ClientFilter.parse(call, access.users(), true);
        List<Connection> killed = filter.select(connections);
        for (Connection client : killed) {
            if (client == call.connection()) {
                client.closeAfterReply();
            } else {
                client.kill();
            }
        }
        if (!oldForm) {
            return call.reply().integer(killed.size());
        }
        if (killed.isEmpty()) {
            throw new CommandError("ERR No such client");
        }
        return call.reply().ok();
    }
}

package io.clusterjar.engine.site.upstream;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.protocol.Args;
import java.util.List;
import java.util.Objects;

/**
 * Keeps a client without a login from directing the configured {@code masterauth} to a server of its own. Confined to
 * the node's thread.
 */
public final class UpstreamLogin {
    private final String password;
    private final String upstream;

    private UpstreamLogin(ServerConfig config) {
        password = config.text(ConfigKey.MASTERAUTH);
        upstream = config.text(ConfigKey.REPLICAOF);
    }

    public static void protect(Engine engine) {
        UpstreamLogin login = new UpstreamLogin(engine.env().config());
        if (!login.password.isEmpty() && !login.upstream.isEmpty()) {
            for (String name : List.of("replicaof", "slaveof", "failover")) {
                Objects.requireNonNull(engine.commands().findOriginal(name)).setPrecondition(login::check);
            }
        }
    }

    private void check(EngineCall call) {
        Args args = call.args();
        String target = args.count() == 3 ? args.text(1) + " " + args.text(2) : "";
        if (isAnonymous(call)
                && call.config().text(ConfigKey.MASTERAUTH).equals(password)
                && !target.equalsIgnoreCase(upstream)
                && !target.equalsIgnoreCase("no one")) {
            throw new CommandError("ERR An edge machine refuses this command without a login, because it would send"
                    + " the central server's password to another server. Set a password, or change masterauth first");
        }
    }

    private static boolean isAnonymous(EngineCall call) {
        Stream stream = call.connection().stream();
        return stream != null
                && !(stream instanceof DirectStream)
                && call.session().user().isNoPass()
                && !(call.config().number(ConfigKey.PORT) == 0
                        && call.config().text(ConfigKey.TLS_AUTH_CLIENTS).equals("yes"));
    }
}

package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.core.Session;
import io.clusterjar.engine.port.net.Address;
import org.jspecify.annotations.Nullable;

/**
 * The {@code -REDIRECT} replies of a replica outside cluster mode, for clients that have sent
 * {@code CLIENT CAPA redirect}. Reads are redirected too, unless the client has sent {@code READONLY}.
 */
public final class MasterRedirects implements CommandCheck {
    private final Replication replication;

    public MasterRedirects(Replication replication) {
        this.replication = replication;
    }

    @Override
    public int flagMask() {
        return replication.isReplica() ? CommandFlag.READONLY | CommandFlag.WRITE : NONE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        Address master = replication.master();
        if (master == null
                || request.caller().isNested()
                || !applies(request.session(), request.hasAny(CommandFlag.WRITE))) {
            return null;
        }
        Rejection redirect = Rejection.redirect(error(request.client(), master));
        // Until FAILOVER has completed, the target would redirect the client back.
        return replication.isDemotedForFailover() ? Rejection.postpone(request, redirect) : redirect;
    }

    private static boolean applies(Session session, boolean writes) {
        return session.followsRedirects() && (writes || !session.readOnly());
    }

    static String error(Connection client, Address master) {
        Address address = client.translate(master);
        return "REDIRECT " + address.host() + ":" + address.port();
    }
}

package io.clusterjar.edge.internal.client;

import io.clusterjar.internal.client.Reply;
import java.io.IOException;

/** Ends the route of a script that was executed, and whose error looks like a redirect or a reason to retry. */
final class ScriptErrorException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Reply reply;

    ScriptErrorException(Reply reply) {
        super(reply.readableText());
        this.reply = reply;
    }

    Reply reply() {
        return reply;
    }
}

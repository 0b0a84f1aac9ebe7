package io.clusterjar.engine.site.request;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Clients that are blocked until their request has a result. Confined to the node's thread. */
public final class Waiters {
    private final BlockedClients blockedClients;
    private final Map<Connection, Supplier<@Nullable String>> waiting = new LinkedHashMap<>();

    public Waiters(BlockedClients blockedClients) {
        this.blockedClients = blockedClients;
    }

    /**
     * Replies with the result, as soon as it is not null.
     *
     * @param obstacle the error to reply with after the timeout
     */
    public CallOutcome await(
            EngineCall call, long timeoutMs, Supplier<@Nullable String> result, Supplier<String> obstacle) {
        String now = result.get();
        if (now != null) {
            return call.reply().status(now);
        } else if (!call.mayBlock()) {
            throw new CommandError(obstacle.get());
        }
        Connection client = call.connection();
        waiting.put(client, result);
        return call.park(timeoutMs, () -> client.out().error(obstacle.get()), () -> waiting.remove(client));
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Replies to the clients that now have a result. */
    public void check() {
        if (waiting.isEmpty()) {
            return;
        }
        for (Connection client : List.copyOf(waiting.keySet())) {
            Supplier<@Nullable String> condition = waiting.get(client);
            String result = condition == null ? null : condition.get();
            if (result != null) {
                blockedClients.resume(client, reply -> reply.status(result));
            }
        }
    }

    public void failAll(String error) {
        for (Connection client : List.copyOf(waiting.keySet())) {
            if (waiting.containsKey(client)) {
                blockedClients.resume(client, reply -> reply.error(error));
            }
        }
    }
}

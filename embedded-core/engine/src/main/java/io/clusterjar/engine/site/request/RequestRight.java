package io.clusterjar.engine.site.request;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.Objects;

/**
 * The permission that a private request needs in addition to {@code REPLCONF}. ACL rules cannot name a request, so each
 * right is the permission to run a command of similar power.
 */
public enum RequestRight {
    /** For requests that change no state. */
    READ("replconf"),
    /** For requests between the copies of a shard. */
    REPLICA("psync"),
    /** For requests that change roles or members. */
    DRIVER("cluster|reset"),
    /** For requests that read or write every key. */
    ALL("acl|setuser");

    private final String commandName;

    RequestRight(String commandName) {
        this.commandName = commandName;
    }

    /** Returns the right for a request. One that is not listed here needs that of a driver. */
    public static RequestRight of(SiteRequest request) {
        return switch (request) {
            case STATUS, EVENTS, CONFIRM, OUTCOME -> READ;
            case FOLLOW -> REPLICA;
            default -> DRIVER;
        };
    }

    public boolean isHeld(Engine engine, EngineCall call) {
        if (this == READ || !call.caller().isRestricted()) {
            return true;
        }
        Command command = Objects.requireNonNull(engine.commands().findOriginal(commandName));
        Args example = Args.of(
                Arrays.stream(commandName.split("\\|")).map(Bytes::latin1).toArray(byte[][]::new));
        return call.session().user().checkPermissions(command, example) == null;
    }

    /** Throws {@code NOPERM} unless the caller has this right. */
    public void require(Engine engine, EngineCall call) {
        if (!isHeld(engine, call)) {
            throw new CommandError("NOPERM This request needs the rights of a node, including +" + commandName);
        }
    }
}

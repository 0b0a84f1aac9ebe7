package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages between embedded nodes: {@code CLUSTER SYNCSLOTS CLUSTERJAR-1 verb id args...}. Real servers use other
 * messages, so each side rejects the other's first request.
 */
enum SyncSlots {
    /** Target to source, in Redis' dialect: {@code target ranges}. The source connects back with {@link #BEGIN}. */
    REQUEST(2),
    /** Source to target, as are the following: {@code source ranges server-name}. */
    BEGIN(3),
    /** {@code database}. */
    SELECT(1),
    /** {@code key expiry-time dump-payload}; the time is 0 for a key without a TTL. */
    PUT(3),
    /** {@code key}. */
    DEL(1),
    /** {@code phase}: reports the source's phase, and serves as a heartbeat. */
    PHASE(1),
    /** {@code lease-ms current-epoch}: allows the target to claim the slots. The reply is its new config epoch. */
    GRANT(2),
    /** Target to its replicas, repeated during the import: {@code ranges}. */
    IMPORTING(1),
    /** Target to its replicas: {@code config-epoch}, which is 0 if the import was aborted. */
    ENDED(1);

    static final int VERB_INDEX = 3;
    static final int ID_INDEX = 4;
    static final int FIRST_ARG_INDEX = 5;

    /** The target's reply after it has aborted the import. */
    static final String UNKNOWN_TASK = "ERR No such slot import is in progress";

    private static final String PROTOCOL = "CLUSTERJAR-1";

    private final int argCount;

    SyncSlots(int argCount) {
        this.argCount = argCount;
    }

    /** Returns the verb of a well-formed message, or null. */
    static @Nullable SyncSlots of(Args args) {
        if (args.count() >= FIRST_ARG_INDEX && args.text(2).equals(PROTOCOL) && NodeIds.isValid(args.text(ID_INDEX))) {
            String name = args.text(VERB_INDEX);
            for (SyncSlots verb : values()) {
                if (verb.name().equals(name) && args.count() == FIRST_ARG_INDEX + verb.argCount) {
                    return verb;
                }
            }
        }
        return null;
    }

    /** Builds a message. Arguments other than byte arrays are sent as text. */
    byte[][] message(String id, Object... args) {
        List<Object> words = new ArrayList<>(List.of("CLUSTER", "SYNCSLOTS", PROTOCOL, name(), id));
        words.addAll(List.of(args));
        return words.stream()
                .map(word -> word instanceof byte[] bytes ? bytes : Bytes.latin1(word.toString()))
                .toArray(byte[][]::new);
    }
}

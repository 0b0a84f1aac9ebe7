package io.clusterjar.engine.site.request;

import io.clusterjar.engine.site.rules.CopyStatus;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The requests between the nodes, drivers and clients of an edge site. Each is one option of {@code REPLCONF}, which
 * needs administrative rights, and which other servers reject with {@link #UNSUPPORTED}.
 */
public enum SiteRequest {
    /** Returns a {@link CopyStatus}. */
    STATUS,
    /** {@code ID PROMISE POSITION}: asks a master to accept a replica, and returns its position once it serves. */
    FOLLOW,
    /**
     * {@code TIMEOUT_MS}: waits until a majority of the copies has fsynced what the connection's previous command wrote
     * or read, and has acknowledged this master since.
     */
    CONFIRM,
    /** Returns {@code OK} if the connection's previous request was executed, and else {@link #NOT_EXECUTED}. */
    OUTCOME,
    /** Returns an {@code EventBacklog}. */
    EVENTS,
    /** Removes and returns the batches of events that this node's masters have delivered. */
    DELIVERED,
    /** Lets a node take over with the data that it has, even after a restart or without a position. */
    RELEASE,
    /** {@code IDS}: names the members whose disks are gone. */
    LOST,
    /** {@code IDS}: names the nodes that most of the site cannot reach. Valid for two node timeouts. */
    ABSENT,
    /** {@code BALLOT IDS}: replaces the members, unless that term has ended. */
    MEMBERS,
    /** {@code EPOCH}: gives a master that serves a config epoch above this one and all that it knows. */
    RAISE,
    /** {@code NODE_ID}: gives a replica another master. Unlike {@code CLUSTER REPLICATE}, it keeps its position. */
    REJOIN,
    /** Replaces a replica's connection to its master. */
    RECONNECT,
    /** {@code TOKEN IDS}: executes a {@code Renaming}. The IDs are the new short IDs of the nodes that stay. */
    RENAME,
    /** {@code NODE_ID}: removes the {@code DamageMarker} of that node. */
    DISMISS;

    public static final String UNSUPPORTED = "ERR Unrecognized REPLCONF option";
    /** The error code of {@link #CONFIRM} and {@link #OUTCOME} after a rejected request. */
    public static final String NOT_EXECUTED = "NOTEXECUTED";

    public static final String OPTION = "clusterjar-site";

    /** Returns the command. An argument contains no space. */
    public List<String> command(Object... arguments) {
        return List.of(
                "REPLCONF",
                OPTION,
                name() + Arrays.stream(arguments).map(each -> " " + each).collect(Collectors.joining()));
    }
}

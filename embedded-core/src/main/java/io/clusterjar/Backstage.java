package io.clusterjar;

import io.clusterjar.client.JavaReply;
import io.clusterjar.client.Words;
import io.clusterjar.node.NodeInside;
import io.clusterjar.runtime.ViewPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The way behind the scenes, for the rooms above: simulation and checkers. What is reached here may change with any
 * version; tests of applications have no need of it.
 *
 * @since 0.1.0
 */
public final class Backstage {
    private Backstage() {}

    /**
     * What a deployment stands on.
     *
     * @param type of a room that is not exported: the deployment's {@code Launcher}
     */
    public static <T> T of(RedisDeployment deployment, Class<T> type) {
        Objects.requireNonNull(deployment, "deployment");
        Objects.requireNonNull(type, "type");
        return type.cast(deployment.launcher());
    }

    /**
     * What a node stands on.
     *
     * @param type of a room that is not exported: the {@code Member} that the node lives at
     */
    public static <T> T of(ClusterNode node, Class<T> type) {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(type, "type");
        return type.cast(node.member());
    }

    /**
     * Runs a command like {@link ClusterNode#execute}, but under its original name, even if {@code rename-command} has
     * renamed or disabled it. Integrations and checkers use this for their own commands.
     *
     * @throws RedisErrorException if the node replies with an error
     * @throws IllegalStateException if the node is not running
     * @since 0.1.0
     */
    public static @Nullable Object administer(ClusterNode node, String... words) {
        Objects.requireNonNull(node, "node");
        Words.check("words", words);
        RedisDeployment deployment = node.deployment();
        deployment.checkOpen();
        byte[] reply = Behind.ask(() -> deployment.launcher().lives().administer(node.member(), words));
        return JavaReply.decode(reply, RedisErrorException::new);
    }

    /**
     * Returns true if the node is running and no lasting network cut separates it from a client.
     *
     * @param view the view of the client, or null for a client that uses the node's own address
     * @since 0.1.0
     */
    public static boolean isReachable(ServerNode node, @Nullable ClientView view) {
        Objects.requireNonNull(node, "node");
        RedisDeployment deployment = node.deployment();
        String client = view == null ? ViewPorts.DEFAULT_ENDPOINT : deployment.endpointName(view);
        return node.isRunning() && !deployment.network().separates(client, node.name());
    }

    /** Whether a node is down though no fault in force ended it. */
    public static boolean endedByItself(ServerNode node) {
        Objects.requireNonNull(node, "node");
        return node.state() == NodeState.DOWN
                && node.deployment().nodeFaults().find(NodeFault.Kind.CRASH, node) == null;
    }

    /** Whether a node is down because of what was planned for requests, and nobody has started it since. */
    public static boolean hasKilled(RequestFault fault, ClusterNode node) {
        Objects.requireNonNull(fault, "fault");
        Objects.requireNonNull(node, "node");
        return fault instanceof PlannedFault planned && planned.set().hasKilled(node.member());
    }

    /** How many faults of the network have begun since the start, {@link RedisDeployment#reset} or not. */
    public static long faultsBegun(RedisDeployment deployment) {
        Objects.requireNonNull(deployment, "deployment");
        return deployment.launcher().recorder().faultsBegun();
    }

    /** Whether a node of a cluster, which is up, knows one of that id. */
    public static boolean knows(ClusterNode node, String id) {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(node, "node");
        return node.deployment().query(() -> node.member().node().inside().knows(id));
    }

    /** Whether a running master owns a slot that holds keys and is not on the move. */
    public static boolean mayLeave(ClusterNode master, int slot) {
        Objects.requireNonNull(master, "master");
        NodeInside inside = master.member().node().inside();
        return master.member().owns(slot)
                && inside.keysIn(slot) > 0
                && !inside.openSlots().get(slot);
    }

    /** The {@code MIGRATE} that hands keys to a node, with the password that nodes tell each other. */
    public static byte[][] migration(ClusterNode target, List<byte[]> keys) {
        Objects.requireNonNull(keys, "keys");
        Objects.requireNonNull(target, "target");
        return SlotMover.migration(target, keys);
    }

    /** The value that a node's parameter has after each start. */
    public static String firstParameter(ClusterNode node, String name) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(node, "node");
        return node.member().firstParameter(name);
    }

    /**
     * What a whole run was told by a system property, or else by the environment variable of that name, in capitals and
     * with {@code _} for other signs: build tools that keep properties from tests hand that on.
     */
    public static Optional<String> setting(String property) {
        Objects.requireNonNull(property, "property");
        return Optional.ofNullable(Setting.find(property));
    }

    /** Whether a deployment that was not told its engine runs on servers that are not its own. */
    public static boolean isExternalByDefault() {
        return EngineChoice.NONE.now() == NodeEngine.EXTERNAL;
    }

    /** Whether the system property {@value Timeline#DIRECTORY_PROPERTY} lets what failed leave files. */
    public static boolean wantsReports() {
        return Timeline.wantedDirectory().isPresent();
    }

    /**
     * Writes the timeline of something that failed where such files belong: into the directory that the system property
     * {@value Timeline#DIRECTORY_PROPERTY} names, else {@link Timeline#reportDirectory}.
     *
     * @param folder in that directory, by custom the name of a class
     * @param file without an extension; characters that are not for file names are replaced
     * @return the files
     * @throws java.io.UncheckedIOException when they cannot be written
     */
    public static List<String> writeReport(Timeline timeline, String folder, String file) {
        Objects.requireNonNull(file, "file");
        Objects.requireNonNull(folder, "folder");
        Objects.requireNonNull(timeline, "timeline");
        Path base = Timeline.wantedDirectory()
                .orElseGet(Timeline::reportDirectory)
                .resolve(Timeline.fileName(folder))
                .resolve(Timeline.fileName(file));
        String page = timeline.writeTo(base).toAbsolutePath().toString();
        return List.of(page, page.replaceFirst("\\.html$", ".jsonl"));
    }

    /** The running master of a slot, if there is one. */
    public static Optional<ClusterNode> findMasterOfSlot(RedisDeployment deployment, int slot) {
        Objects.requireNonNull(deployment, "deployment");
        ClusterNode owner = deployment.query(() -> deployment.masterOfSlotOrNull(slot));
        return Optional.ofNullable(owner);
    }
}

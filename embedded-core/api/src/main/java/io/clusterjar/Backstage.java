package io.clusterjar;

import io.clusterjar.internal.TimelineReports;
import io.clusterjar.internal.fault.DefaultRequestFault;
import io.clusterjar.internal.reshard.SlotMigration;
import io.clusterjar.internal.settings.EngineOptions;
import io.clusterjar.internal.settings.SystemSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Access to the internals of a deployment.
 *
 * @since 0.1.0
 * @deprecated This class was never intended for application tests. Use the methods of {@link RedisDeployment},
 *     {@link ClusterNode} and {@link Timeline}.
 */
@Deprecated(since = "0.1.0")
public final class Backstage {
    private Backstage() {}

    /**
     * Returns the internal launcher of a deployment.
     *
     * @param type the internal {@code Launcher} class
     */
    public static <T> T of(RedisDeployment deployment, Class<T> type) {
        Objects.requireNonNull(deployment, "deployment");
        Objects.requireNonNull(type, "type");
        return type.cast(deployment.internal().launcher());
    }

    /**
     * Returns the internal state of a node.
     *
     * @param type the internal {@code ManagedNode} class
     */
    public static <T> T of(ClusterNode node, Class<T> type) {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(type, "type");
        return type.cast(node.managedNode());
    }

    /** Returns true if the node is down and no active crash fault stopped it. */
    public static boolean endedByItself(ServerNode node) {
        Objects.requireNonNull(node, "node");
        return node.server().isDownWithoutFault();
    }

    /** Returns true if the request fault crashed the node and the node has not been restarted since. */
    public static boolean hasKilled(RequestFault fault, ClusterNode node) {
        Objects.requireNonNull(fault, "fault");
        Objects.requireNonNull(node, "node");
        return fault instanceof DefaultRequestFault injected && injected.rule().hasKilled(node.managedNode());
    }

    /**
     * Returns the number of network faults injected since the start. {@link RedisDeployment#reset} does not clear it.
     */
    public static long faultsBegun(RedisDeployment deployment) {
        Objects.requireNonNull(deployment, "deployment");
        return deployment.internal().networkFaultCount();
    }

    /** Returns true if a running cluster node knows the node with the given ID. */
    public static boolean knows(ClusterNode node, String id) {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(node, "node");
        return node.server().knows(id);
    }

    /** Returns true if a running master owns the slot, and the slot contains keys and is not being migrated. */
    public static boolean mayLeave(ClusterNode master, int slot) {
        Objects.requireNonNull(master, "master");
        return new SlotMigration(slot).canStartAt(master.server());
    }

    /** Returns the {@code MIGRATE} command that moves keys to the target, including the credentials for replication. */
    public static byte[][] migration(ClusterNode target, List<byte[]> keys) {
        Objects.requireNonNull(keys, "keys");
        Objects.requireNonNull(target, "target");
        return SlotMigration.migrateCommand(target.server(), keys);
    }

    /** Returns the value that a configuration parameter has whenever the node starts. */
    public static String firstParameter(ClusterNode node, String name) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(node, "node");
        return node.managedNode().initialParameter(name);
    }

    /**
     * Returns the value of a system property, or else of the corresponding environment variable. The variable's name is
     * in upper case, with {@code _} for each character other than a letter or digit.
     */
    public static Optional<String> setting(String property) {
        Objects.requireNonNull(property, "property");
        return Optional.ofNullable(SystemSettings.find(property));
    }

    /** Returns true if the default engine is {@link NodeEngine#EXTERNAL}. */
    public static boolean isExternalByDefault() {
        return EngineOptions.DEFAULT.resolve() == NodeEngine.EXTERNAL;
    }

    /** Returns false if the system property {@value Timeline#DIRECTORY_PROPERTY} disables failure reports. */
    public static boolean wantsReports() {
        return TimelineReports.isEnabled();
    }

    /**
     * Writes the timeline of a failed test to the directory in the system property
     * {@value Timeline#DIRECTORY_PROPERTY}, or else to {@link Timeline#reportDirectory}.
     *
     * @param folder the subdirectory, usually the name of the test class
     * @param file the file name without extension; invalid characters are replaced
     * @return the paths of the HTML and JSON Lines files
     * @throws java.io.UncheckedIOException if the files cannot be written
     */
    public static List<String> writeReport(Timeline timeline, String folder, String file) {
        Objects.requireNonNull(file, "file");
        Objects.requireNonNull(folder, "folder");
        Objects.requireNonNull(timeline, "timeline");
        return TimelineReports.filesOf(timeline.writeTo(TimelineReports.baseOf(folder, file)));
    }

    /** Returns the running master of a slot, or empty if there is none. */
    public static Optional<ClusterNode> findMasterOfSlot(RedisDeployment deployment, int slot) {
        Objects.requireNonNull(deployment, "deployment");
        return deployment.internal().findMasterOfSlot(slot).map(deployment::nodeHandle);
    }
}

package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.DeploymentRecord.SavedRole;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Persists a {@link DeploymentRecord} after every change, because the JVM may exit at any time.
 *
 * <p>{@code deployment.conf} holds the topology's description, and a second line with the node indexes if nodes were
 * added or removed. If nodes do not persist their own roles, {@code node-1.conf} and so on hold them. Each role file is
 * written by the thread that runs its node, so nodes never wait for each other.
 */
final class DeploymentFiles {
    private static final String DEPLOYMENT_FILE = "deployment.conf";
    private static final String PRESENT = "present ";

    private final Disk disk;
    private final NodeRoster roster;
    private final DeploymentLayout layout;
    private final DeploymentRecord previous;
    /** The current content of {@code deployment.conf}. */
    private String written = "";
    /** True once the files describe this deployment instead of the previous one. */
    private boolean started;

    /** Reads the previous record. Takes ownership of {@code disk}. */
    DeploymentFiles(Disk disk, NodeRoster roster, DeploymentLayout layout) {
        this.disk = disk;
        this.roster = roster;
        this.layout = layout;
        try {
            String content = read(DEPLOYMENT_FILE);
            written = content == null ? "" : content;
            String[] lines = written.split("\n");
            previous = new DeploymentRecord(
                    disk.path(), lines[0], lines.length > 1 ? readPresent(lines[1]) : List.of(), readRoles());
        } catch (RuntimeException e) {
            disk.close();
            throw e;
        }
    }

    private static List<Integer> readPresent(String line) {
        return Arrays.stream(line.substring(PRESENT.length()).split(" "))
                .map(Integer::valueOf)
                .toList();
    }

    private List<SavedRole> readRoles() {
        List<SavedRole> roles = new ArrayList<>();
        for (String text = read(nameOf(0)); text != null; text = read(nameOf(roles.size()))) {
            roles.add(SavedRole.parse(text));
        }
        return roles;
    }

    private static String nameOf(int index) {
        return NodeDefinition.nameOf(index) + ".conf";
    }

    private @Nullable String read(String name) {
        byte[] content = disk.read(name);
        return content == null ? null : new String(content, StandardCharsets.UTF_8).strip();
    }

    private void write(String name, String text) {
        disk.replace(name, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the record found at start-up. */
    DeploymentRecord previous() {
        return previous;
    }

    /** Deletes obsolete role files and writes the membership. Called once all nodes have started. */
    void start() {
        started = true;
        int former = previous.roles().size();
        for (int i = layout.persistsRoles() ? roster.present().size() : 0; i < former; i++) {
            disk.delete(nameOf(i));
        }
        saveMembership();
    }

    /** Rewrites {@code deployment.conf} if the membership has changed. */
    void saveMembership() {
        String text = layout.description();
        if (!layout.persistsRoles() && !roster.isUnchanged()) {
            text += roster.present().stream()
                    .map(managedNode -> Integer.toString(managedNode.index()))
                    .collect(Collectors.joining(" ", "\n" + PRESENT, ""));
        }
        if (!text.equals(written)) {
            write(DEPLOYMENT_FILE, text);
            written = text;
        }
    }

    /** Records that a node is down. */
    void onNodeDown(ManagedNode managedNode) {
        SavedRole role = managedNode.startRole().saved();
        if (role != null) {
            saveRole(managedNode, new SavedRole(role.master(), role.demoted(), true, role.address()));
        }
    }

    private void saveRole(ManagedNode managedNode, SavedRole role) {
        // The first call of a record's equals takes a new JVM 20 ms.
        if (!role.toString().equals(String.valueOf(savedRole(managedNode)))) {
            write(nameOf(managedNode.index()), role.toString());
        }
        managedNode.startRole().setSaved(role);
    }

    /**
     * Returns the role in the node's file. Skipping an identical write matters, because it takes longer than a node's
     * start.
     */
    private @Nullable SavedRole savedRole(ManagedNode managedNode) {
        SavedRole saved = managedNode.startRole().saved();
        boolean fromPrevious = saved == null
                && !started
                && managedNode.index() < previous.roles().size();
        return fromPrevious ? previous.roles().get(managedNode.index()) : saved;
    }

    void close() {
        disk.close();
    }

    /** Adds role persistence to {@code monitor}, if the topology needs it. */
    StateMonitor decorate(ManagedNode managedNode, RedisNode node, StateMonitor monitor) {
        return layout.persistsRoles() ? new RoleFileMonitor(managedNode, node, monitor) : monitor;
    }

    private final class RoleFileMonitor implements StateMonitor {
        private final ManagedNode managedNode;
        private final RedisNode node;
        private final StateMonitor inner;
        private @Nullable Address master;
        private boolean demoted;

        RoleFileMonitor(ManagedNode managedNode, RedisNode node, StateMonitor inner) {
            this.managedNode = managedNode;
            this.node = node;
            this.inner = inner;
        }

        @Override
        public void recordChanges() {
            inner.recordChanges();
            if (!Objects.equals(node.view().master(), master) || node.view().isDemotedForFailover() != demoted) {
                save();
            }
        }

        @Override
        public void recordState() {
            inner.recordState();
            save();
        }

        private void save() {
            master = node.view().master();
            demoted = node.view().isDemotedForFailover();
            String savedAddress =
                    layout.persistsAddresses() ? managedNode.address().toString() : "";
            saveRole(managedNode, new SavedRole(nameOf(master), demoted, false, savedAddress));
        }

        private @Nullable String nameOf(@Nullable Address address) {
            for (ManagedNode managedNode : roster.present()) {
                if (managedNode.isAt(address)) {
                    return managedNode.name();
                }
            }
            return roster.present().stream()
                    .filter(managedNode -> managedNode.addresses().wasAt(address))
                    .map(ManagedNode::name)
                    .findFirst()
                    .orElse(address == null ? null : address.toString());
        }
    }
}

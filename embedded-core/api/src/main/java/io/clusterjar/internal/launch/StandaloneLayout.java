package io.clusterjar.internal.launch;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.DeploymentRecord.SavedRole;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The topology of standalone masters with replicas. The masters come first, followed by each master's replicas in turn.
 *
 * @param replicas the number of replicas per master
 */
public record StandaloneLayout(int masters, int replicas) implements DeploymentLayout {
    private static final String KIND = "a standalone master";

    @Override
    public List<Integer> shards() {
        return IntStream.range(0, masters * (1 + replicas))
                .mapToObj(this::groupOf)
                .toList();
    }

    @Override
    public String description() {
        return (masters == 1 ? KIND : masters + " standalone masters") + " with " + replicas
                + (replicas == 1 ? " replica" : " replicas");
    }

    @Override
    public boolean persistsRoles() {
        return true;
    }

    @Override
    public void form(List<ManagedNode> nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i)
                    .replicateFrom(
                            i < masters
                                    ? null
                                    : nodes.get(groupOf(i)).addresses().announced());
        }
    }

    @Override
    public void join(List<ManagedNode> present, ManagedNode added, @Nullable ManagedNode master) {
        added.replicateFrom(master == null ? null : master.addresses().announced());
    }

    /** Returns the index of the initial master of the node at {@code index}. */
    public int groupOf(int index) {
        return index < masters || replicas == 0 ? index : (index - masters) / replicas;
    }

    @Override
    public void requireCompatible(DeploymentRecord previous) {
        if (previous.isEmpty()) {
            return;
        }
        if (masters > 1
                ? !previous.description().equals(description())
                : !previous.description().startsWith(KIND)) {
            throw previous.mismatch(description());
        }
        int primary = lastMaster(withoutCycles(previous.roles()));
        if (masters == 1 && primary > replicas) {
            throw previous.mismatch(
                    description() + ", which excludes the current master " + NodeDefinition.nameOf(primary));
        }
    }

    /**
     * Restores each node's master. New replicas, and a master that was down while another was running, replicate from
     * the running master.
     */
    @Override
    public boolean restore(List<ManagedNode> nodes, DeploymentRecord previous) {
        if (previous.isEmpty()) {
            form(nodes);
            return true;
        }
        List<SavedRole> roles = withoutCycles(previous.roles());
        if (masters > 1) {
            for (int i = 0; i < nodes.size(); i++) {
                nodes.get(i).replicateFrom(masterOf(i, roles, nodes));
            }
            return true;
        }
        int primary = lastMaster(roles);
        for (int i = 0; i < nodes.size(); i++) {
            SavedRole role = i < roles.size() ? roles.get(i) : new SavedRole(null, true);
            boolean isMaster =
                    role.master() == null && (!role.down() || roles.get(primary).down() && i < roles.size());
            nodes.get(i).replicateFrom(isMaster ? null : master(role, nodes, nodes.get(primary)));
        }
        return true;
    }

    /**
     * Breaks replication cycles, which remain if the deployment ended during {@code FAILOVER}. The old master is
     * preferred, because only it is certain to have all the data.
     */
    private static List<SavedRole> withoutCycles(List<SavedRole> previous) {
        List<SavedRole> roles = new ArrayList<>(previous);
        breakCycles(roles, SavedRole::demoted);
        breakCycles(roles, role -> !role.down()); // the flag may be missing if the node was restarted meanwhile
        breakCycles(roles, _ -> true);
        return roles;
    }

    /** Promotes the first eligible node of each cycle. */
    private static void breakCycles(List<SavedRole> roles, Predicate<SavedRole> eligible) {
        for (int i = 0; i < roles.size(); i++) {
            if (eligible.test(roles.get(i)) && isInCycle(i, roles)) {
                roles.set(i, new SavedRole(null, roles.get(i).down()));
            }
        }
    }

    private static boolean isInCycle(int index, List<SavedRole> roles) {
        int at = index;
        for (int steps = 0; steps < roles.size() && at >= 0; steps++) {
            String master = roles.get(at).master();
            at = roles.size() - 1;
            while (at >= 0 && !NodeDefinition.nameOf(at).equals(master)) {
                at--;
            }
            if (at == index) {
                return true;
            }
        }
        return false;
    }

    /** Returns the master of the node at {@code index} in a deployment with several masters, or null if it is one. */
    private @Nullable Address masterOf(int index, List<SavedRole> roles, List<ManagedNode> nodes) {
        SavedRole role = index < roles.size() ? roles.get(index) : new SavedRole(null, false);
        if (role.master() != null) {
            return master(role, nodes, nodes.get(groupOf(index)));
        }
        for (int i = 0; role.down() && i < roles.size(); i++) {
            if (groupOf(i) == groupOf(index)
                    && roles.get(i).master() == null
                    && !roles.get(i).down()) {
                return nodes.get(i).addresses().announced();
            }
        }
        return null;
    }

    /** Returns the first master that was running, or else the first that was down. */
    private static int lastMaster(List<SavedRole> roles) {
        return SavedRole.lastMaster(
                IntStream.range(0, Math.max(1, roles.size())).boxed().toList(), roles);
    }

    private static Address master(SavedRole role, List<ManagedNode> nodes, ManagedNode primary) {
        String name = role.master();
        for (ManagedNode node : nodes) {
            if (node.name().equals(name)) {
                return node.addresses().announced();
            }
        }
        int colon = name == null ? -1 : name.lastIndexOf(':');
        return name == null || colon < 0
                ? primary.addresses().announced() // the node is new or was replaced, or its master no longer exists
                : new Address(name.substring(0, colon), Integer.parseInt(name.substring(colon + 1)));
    }
}

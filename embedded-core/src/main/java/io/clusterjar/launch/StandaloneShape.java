package io.clusterjar.launch;

import io.clusterjar.launch.DeploymentRecord.Part;
import io.clusterjar.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The topology of standalone masters with replicas. The masters come first, followed by each master's replicas in turn.
 *
 * @param replicas the number of replicas per master
 */
public record StandaloneShape(int masters, int replicas) implements Formation {
    private static final String KIND = "a standalone master";

    @Override
    public String title() {
        return (masters == 1 ? KIND : masters + " standalone masters") + " with " + replicas
                + (replicas == 1 ? " replica" : " replicas");
    }

    @Override
    public boolean mustRememberRoles() {
        return true;
    }

    @Override
    public void form(List<Member> members) {
        for (int i = 0; i < members.size(); i++) {
            members.get(i).follow(i < masters ? null : members.get(groupOf(i)).address());
        }
    }

    @Override
    public void join(List<Member> present, Member newcomer, @Nullable Member master) {
        newcomer.follow(master == null ? null : master.address());
    }

    /** Returns the index of the initial master of the node at {@code index}. */
    public int groupOf(int index) {
        return index < masters || replicas == 0 ? index : (index - masters) / replicas;
    }

    @Override
    public void requireFits(DeploymentRecord before) {
        if (before.isEmpty()) {
            return;
        }
        if (masters > 1 ? !before.title().equals(title()) : !before.title().startsWith(KIND)) {
            throw before.refusal(title());
        }
        int leader = leader(withLeaders(before.parts()));
        if (masters == 1 && leader > replicas) {
            throw before.refusal(title() + ", which excludes the current master " + Place.nameOf(leader));
        }
    }

    /**
     * Restores each node's master. New replicas, and a master that was down while another was running, replicate from
     * the running master.
     */
    @Override
    public boolean formAgain(List<Member> members, DeploymentRecord before) {
        if (before.isEmpty()) {
            form(members);
            return true;
        }
        List<Part> parts = withLeaders(before.parts());
        if (masters > 1) {
            for (int i = 0; i < members.size(); i++) {
                members.get(i).follow(followed(i, parts, members));
            }
            return true;
        }
        int leader = leader(parts);
        for (int i = 0; i < members.size(); i++) {
            Part part = i < parts.size() ? parts.get(i) : new Part(null, true);
            boolean leads =
                    part.master() == null && (!part.down() || parts.get(leader).down() && i < parts.size());
            members.get(i).follow(leads ? null : master(part, members, members.get(leader)));
        }
        return true;
    }

    /**
     * Breaks replication cycles, which remain if the deployment ended during {@code FAILOVER}. The old master is
     * preferred, because only it is certain to have all the data.
     */
    private static List<Part> withLeaders(List<Part> before) {
        List<Part> parts = new ArrayList<>(before);
        lead(parts, Part::steppedBack);
        lead(parts, part -> !part.down()); // the flag may be missing if the node was restarted meanwhile
        lead(parts, part -> true);
        return parts;
    }

    /** Promotes the first eligible node of each cycle. */
    private static void lead(List<Part> parts, Predicate<Part> wanted) {
        for (int i = 0; i < parts.size(); i++) {
            if (wanted.test(parts.get(i)) && followsItself(i, parts)) {
                parts.set(i, new Part(null, parts.get(i).down()));
            }
        }
    }

    private static boolean followsItself(int index, List<Part> parts) {
        int at = index;
        for (int steps = 0; steps < parts.size() && at >= 0; steps++) {
            String master = parts.get(at).master();
            at = parts.size() - 1;
            while (at >= 0 && !Place.nameOf(at).equals(master)) {
                at--;
            }
            if (at == index) {
                return true;
            }
        }
        return false;
    }

    /** Returns the master of the node at {@code index} in a deployment with several masters, or null if it is one. */
    private @Nullable Address followed(int index, List<Part> parts, List<Member> members) {
        Part part = index < parts.size() ? parts.get(index) : new Part(null, false);
        if (part.master() != null) {
            return master(part, members, members.get(groupOf(index)));
        }
        for (int i = 0; part.down() && i < parts.size(); i++) {
            if (groupOf(i) == groupOf(index)
                    && parts.get(i).master() == null
                    && !parts.get(i).down()) {
                return members.get(i).address();
            }
        }
        return null;
    }

    /** Returns the first master that was running, or else the first that was down. */
    private static int leader(List<Part> parts) {
        int down = 0;
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (parts.get(i).master() == null && parts.get(i).down()) {
                down = i;
            }
        }
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).master() == null && !parts.get(i).down()) {
                return i;
            }
        }
        return down;
    }

    private static Address master(Part part, List<Member> members, Member leader) {
        String name = part.master();
        for (Member member : members) {
            if (member.name().equals(name)) {
                return member.address();
            }
        }
        int colon = name == null ? -1 : name.lastIndexOf(':');
        return name == null || colon < 0
                ? leader.address() // the node is new or was replaced, or its master no longer exists
                : new Address(name.substring(0, colon), Integer.parseInt(name.substring(colon + 1)));
    }
}

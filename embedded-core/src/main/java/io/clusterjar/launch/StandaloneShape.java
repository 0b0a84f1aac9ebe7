package io.clusterjar.launch;

import io.clusterjar.launch.DeploymentRecord.Part;
import io.clusterjar.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Masters without a cluster, each with its replicas: the masters first, then the replicas of the first, and so on.
 *
 * @param masters how many, mostly one
 * @param replicas how many each has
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

    /** Which of the first masters the node at {@code index} began with. */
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
     * Every node follows whom it followed. A master that was down when another was there follows that one, and so do
     * replicas that are new.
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
     * Where nodes follow each other in a circle, the deployment ended during a FAILOVER: the old master had given its
     * part away, and the new one had not taken it. The old one leads, for only it has all data for certain.
     */
    private static List<Part> withLeaders(List<Part> before) {
        List<Part> parts = new ArrayList<>(before);
        lead(parts, Part::steppedBack);
        lead(parts, part -> !part.down()); // it may be that nobody says so: it was started again meanwhile
        lead(parts, part -> true);
        return parts;
    }

    /** Of each circle the first that is {@code wanted} is a master. */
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

    /** Whom the node at {@code index} follows where there are several masters; null for one of them. */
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

    /** The first master that was there; when none was, the first that was down. */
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
                ? leader.address() // it is new, was replaced, or its master is left out
                : new Address(name.substring(0, colon), Integer.parseInt(name.substring(colon + 1)));
    }
}

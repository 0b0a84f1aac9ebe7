package io.clusterjar.launch;

import io.clusterjar.launch.DeploymentRecord.Part;
import io.clusterjar.net.Address;
import io.clusterjar.node.RedisNode;
import io.clusterjar.persistence.Disk;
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
    private static final String TITLE = "deployment.conf";
    private static final String PRESENT = "present ";

    private final Disk disk;
    private final Roster roster;
    private final Formation formation;
    private final DeploymentRecord before;
    /** The current content of {@code deployment.conf}. */
    private String written = "";
    /** True once the files describe this deployment instead of the previous one. */
    private boolean begun;

    /** Reads the previous record. Takes ownership of {@code disk}. */
    DeploymentFiles(Disk disk, Roster roster, Formation formation) {
        this.disk = disk;
        this.roster = roster;
        this.formation = formation;
        try {
            String content = read(TITLE);
            written = content == null ? "" : content;
            String[] lines = written.split("\n");
            before = new DeploymentRecord(
                    disk.path(), lines[0], lines.length > 1 ? readPresent(lines[1]) : List.of(), readParts());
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

    private List<Part> readParts() {
        List<Part> parts = new ArrayList<>();
        for (String text = read(nameOf(0)); text != null; text = read(nameOf(parts.size()))) {
            parts.add(Part.read(text));
        }
        return parts;
    }

    private static String nameOf(int index) {
        return Place.nameOf(index) + ".conf";
    }

    private @Nullable String read(String name) {
        byte[] content = disk.read(name);
        return content == null ? null : new String(content, StandardCharsets.UTF_8).strip();
    }

    private void write(String name, String text) {
        disk.replace(name, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the record found at start-up. */
    DeploymentRecord before() {
        return before;
    }

    /** Deletes obsolete role files and writes the membership. Called once all nodes have started. */
    void begin() {
        begun = true;
        int former = before.parts().size();
        for (int i = formation.mustRememberRoles() ? roster.present().size() : 0; i < former; i++) {
            disk.delete(nameOf(i));
        }
        noteWhoIsThere();
    }

    /** Rewrites {@code deployment.conf} if the membership has changed. */
    void noteWhoIsThere() {
        String text = formation.title();
        if (!formation.mustRememberRoles() && !roster.isAsAtFirst()) {
            text += roster.present().stream()
                    .map(member -> Integer.toString(member.index()))
                    .collect(Collectors.joining(" ", "\n" + PRESENT, ""));
        }
        if (!text.equals(written)) {
            write(TITLE, text);
            written = text;
        }
    }

    /** Records that a node is down. */
    void ended(Member member) {
        Part part = member.notedPart();
        if (part != null) {
            part(member, new Part(part.master(), part.steppedBack(), true, part.address()));
        }
    }

    private void part(Member member, Part part) {
        if (!part.equals(written(member))) {
            write(nameOf(member.index()), part.toString());
        }
        member.notedPart(part);
    }

    /**
     * Returns the role in the node's file. Skipping an identical write matters, because it takes longer than a node's
     * start.
     */
    private @Nullable Part written(Member member) {
        Part noted = member.notedPart();
        boolean asBefore =
                noted == null && !begun && member.index() < before.parts().size();
        return asBefore ? before.parts().get(member.index()) : noted;
    }

    void close() {
        disk.close();
    }

    /** Adds role persistence to {@code monitor}, if the topology needs it. */
    Watch watch(Member member, RedisNode node, Watch watch) {
        return formation.mustRememberRoles() ? new PartWatch(member, node, watch) : watch;
    }

    private final class PartWatch implements Watch {
        private final Member member;
        private final RedisNode node;
        private final Watch inner;
        private @Nullable Address master;
        private boolean steppedBack;

        PartWatch(Member member, RedisNode node, Watch inner) {
            this.member = member;
            this.node = node;
            this.inner = inner;
        }

        @Override
        public void look() {
            inner.look();
            if (!Objects.equals(node.master(), master) || node.hasSteppedBack() != steppedBack) {
                tell();
            }
        }

        @Override
        public void tellAll() {
            inner.tellAll();
            tell();
        }

        private void tell() {
            master = node.master();
            steppedBack = node.hasSteppedBack();
            String place = formation.mustRememberAddresses() ? member.address().toString() : "";
            part(member, new Part(nameOf(master), steppedBack, false, place));
        }

        private @Nullable String nameOf(@Nullable Address address) {
            for (Member member : roster.present()) {
                if (member.isAt(address)) {
                    return member.name();
                }
            }
            return address == null ? null : address.toString();
        }
    }
}

package io.clusterjar.edge.internal.cluster;

import io.clusterjar.StartFailedException;
import io.clusterjar.edge.internal.machine.DataDirectory;
import io.clusterjar.edge.internal.machine.MachineSettings;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the number of replicas from the directory of a site's machine. That number is fixed once a node of the directory
 * has met another or has slots. Used by the starting thread.
 */
public final class SiteDirectory {
    private static final int MAX_READ_BYTES = 64 * 1024;
    private static final Pattern RECORDED_NODES = Pattern.compile("^([1-9]\\d?) nodes? that make a cluster");
    /** The name of {@code nodes.conf} is configurable, so its first line identifies it. */
    private static final Pattern NODE_TABLE = Pattern.compile("[0-9a-f]{40} \\S+@\\d");

    private static final Pattern NODE_NAME = Pattern.compile("nodename=([\\w-]+)");
    /** The table of a master without slots that knows no other node. */
    private static final Pattern LONE_NODE = Pattern.compile("\\S+ \\S+ myself,master .* connected\nvars .*\n");

    private final MachineSettings settings;

    public SiteDirectory(MachineSettings settings) {
        this.settings = settings;
    }

    /** Returns the number of replicas for a machine whose options set none. */
    public int replicas(List<Address> peers, int machines) {
        try {
            Integer stored = recordedReplicas();
            stored = stored != null ? stored : replicasOfNodes();
            return stored == null || (stored > ClusterSettings.mostReplicas(peers, machines) && lastJoinedNode() == 0)
                    ? ClusterSettings.defaultReplicas(peers, machines)
                    : stored;
        } catch (IOException | UncheckedIOException e) {
            throw startFailed(e);
        }
    }

    /** Lets a directory that has joined no site open with another number of replicas, and refuses that for any other. */
    void prepareFor(int replicas) {
        try {
            Integer recorded = recordedReplicas();
            if (recorded == null || recorded == replicas) {
                return;
            }
            try (Disk locked = new FileDisk(settings.directory())) {
                if (lastJoinedNode() > 0) {
                    throw new IllegalArgumentException("replicas=" + replicas + " is not possible for directory="
                            + settings.directory() + ", whose site has " + recorded + ". Leave the option out. To"
                            + " change the number, restore a backup into a new site");
                }
                locked.delete(DataDirectory.RECORD);
            }
        } catch (IOException | UncheckedIOException e) {
            throw startFailed(e);
        }
    }

    private StartFailedException startFailed(Exception cause) {
        return new StartFailedException(settings.name() + " cannot start: " + cause, cause);
    }

    private @Nullable Integer recordedReplicas() throws IOException {
        Matcher record = RECORDED_NODES.matcher(read(settings.directory().resolve(DataDirectory.RECORD)));
        return record.find() ? Integer.parseInt(record.group(1)) - 1 : null;
    }

    /** Replaces a lost record. The names in any node table have the number, even if a node's directory is lost too. */
    private @Nullable Integer replicasOfNodes() throws IOException {
        int last = lastJoinedNode();
        for (int node = 1; node <= last; node++) {
            for (Path file : filesOf(node)) {
                Matcher names = NODE_NAME.matcher(readNodeTable(file));
                Marker marker = names.find() ? Marker.parse(names.group(1)) : null;
                if (marker != null) {
                    return marker.nodeCount() - 1;
                }
            }
        }
        return last == 0 ? null : last - 1;
    }

    /** Returns the highest number of a node that may have taken part in a site, or 0. */
    private int lastJoinedNode() throws IOException {
        int node = ClusterSettings.MAX_MACHINES;
        while (node > 0 && !mayHaveJoined(node)) {
            node--;
        }
        return node;
    }

    private boolean mayHaveJoined(int node) throws IOException {
        List<Path> files = filesOf(node);
        boolean hasTable = false;
        for (Path file : files) {
            String table = readNodeTable(file);
            if (!table.isEmpty() && !LONE_NODE.matcher(table).matches()) {
                return true;
            }
            hasTable |= !table.isEmpty();
        }
        return !hasTable && !files.isEmpty();
    }

    /** Omits the lock, because closing any descriptor of that file would release it. */
    private List<Path> filesOf(int node) throws IOException {
        Path directory = settings.directory().resolve("node-" + node);
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !file.endsWith(FileDisk.LOCK_NAME))
                    .sorted()
                    .toList();
        }
    }

    /** Returns an empty string for any other file. */
    private static String readNodeTable(Path file) throws IOException {
        String text = read(file);
        return NODE_TABLE.matcher(text).lookingAt() ? text : "";
    }

    private static String read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_READ_BYTES), StandardCharsets.ISO_8859_1);
        }
    }
}

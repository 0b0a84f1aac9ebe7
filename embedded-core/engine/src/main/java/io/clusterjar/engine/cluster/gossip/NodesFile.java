package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.slot.Slots;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parser and formatter for {@code nodes.conf}: one line per node, followed by the epochs. */
public final class NodesFile {
    private static final int MIN_FIELDS = 8;
    private static final int ESTIMATED_LINE_CHARS = 200;
    private static final String FORBIDDEN = "!#$%&()*+:;<>?@[]^{|}~";

    private final ClusterState state;
    private final String file;
    private final ServerProfile profile;
    private final long nowMs;
    private int lineNumber;
    private int offsetBytes;
    private @Nullable KnownNode self;
    private final List<KnownNode> withoutShard = new ArrayList<>();

    private NodesFile(ClusterState state, String file, ServerProfile profile, long nowMs) {
        this.profile = profile;
        this.state = state;
        this.file = file;
        this.nowMs = nowMs;
    }

    public static byte[] write(ClusterState state) {
        return write(state, state.lastVoteEpoch);
    }

    /** Formats the file with a different {@code lastVoteEpoch}. */
    public static byte[] write(ClusterState state, long lastVoteEpoch) {
        List<KnownNode> nodes = state.nodes();
        StringBuilder text = new StringBuilder((nodes.size() + 1) * ESTIMATED_LINE_CHARS);
        for (KnownNode node : nodes) {
            if (!node.inHandshake()) {
                NodeLine.appendSaved(text, state, node);
                text.append('\n');
            }
        }
        text.append("vars currentEpoch ").append(state.currentEpoch);
        text.append(" lastVoteEpoch ").append(lastVoteEpoch).append('\n');
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Formats this node's view as the file of a joining node, without the joining node's own line. */
    public static String writeForNewNode(ClusterState state) {
        StringBuilder text = new StringBuilder((state.nodes().size() + 1) * ESTIMATED_LINE_CHARS);
        for (KnownNode node : state.nodes()) {
            if (!node.inHandshake()) {
                NodeLine.appendSavedForPeer(text, node);
                text.append('\n');
            }
        }
        text.append("vars currentEpoch ").append(state.currentEpoch).append(" lastVoteEpoch 0\n");
        return text.toString();
    }

    /** Parses one node line and adds the node to {@code state}. */
    public static KnownNode add(ClusterState state, String line, long nowMs) {
        String[] fields = line.split(" ");
        new NodesFile(state, "", ServerProfile.REDIS_7_2, nowMs).readLine(fields);
        return Objects.requireNonNull(state.lookup(fields[0]));
    }

    /**
     * Parses the file.
     *
     * @param file the name to use in error messages
     * @throws NodesFileException if the content is invalid; the message gives the file, line and byte offset
     */
    public static ClusterState read(byte[] content, String file, long nowMs, ClusterState.SlotListener listener) {
        return read(content, file, ServerProfile.REDIS_7_2, nowMs, listener);
    }

    /** Parses a file that may have the auxiliary fields of a later version. */
    public static ClusterState read(
            byte[] content, String file, ServerProfile profile, long nowMs, ClusterState.SlotListener listener) {
        ClusterState state = new ClusterState("?".repeat(NodeIds.LENGTH), "?".repeat(NodeIds.LENGTH), nowMs, listener);
        new NodesFile(state, file, profile, nowMs).read(content);
        return state;
    }

    private void read(byte[] content) {
        int at = 0;
        while (at < content.length) {
            int end = at;
            while (end < content.length && content[end] != '\n') {
                end++;
            }
            lineNumber++;
            offsetBytes = at;
            String line = new String(content, at, end - at, StandardCharsets.ISO_8859_1).strip();
            if (!line.isEmpty()) {
                // splitting on one space avoids a regular expression
                readLine(line.split(line.contains("  ") ? " +" : " "));
            }
            at = end + 1;
        }
        if (self == null) {
            throw parseError("no node is flagged myself");
        }
        finish(self);
    }

    private void finish(KnownNode myself) {
        state.setMyself(myself);
        for (KnownNode node : state.nodes()) {
            if (node.shardId().isEmpty()) {
                node.shardId(node.id()); // a stable placeholder until the node announces its shard
            }
        }
        for (KnownNode node : withoutShard) {
            if (node.master() != null) {
                node.shardId(node.master().shardId());
            }
        }
        state.currentEpoch = Math.max(state.currentEpoch, state.maxEpoch());
        state.takeDeferred();
    }

    private void readLine(String[] fields) {
        if (fields[0].equals("vars")) {
            readVars(fields);
            return;
        }
        if (fields.length < MIN_FIELDS) {
            throw parseError("expected at least " + MIN_FIELDS + " fields, found " + fields.length);
        }
        KnownNode node = nodeOf(fields[0]);
        readAddress(node, fields[1]);
        int flags = 0;
        for (String flag : fields[2].split(",")) {
            flags |= flagOf(node, flag);
        }
        node.restoreFlags(flags, nowMs);
        if (!fields[3].startsWith("-")) {
            KnownNode master = nodeOf(fields[3]);
            if (!node.isReplica()) {
                throw parseError("a node flagged master also has a master ID");
            }
            master.addReplica(node);
        }
        long pingedMs = number(fields[4]) == 0 ? 0 : nowMs;
        node.onPong(number(fields[5]) == 0 ? 0 : nowMs);
        node.setPingSentMs(pingedMs);
        node.configEpoch(node.isReplica() ? 0 : number(fields[6]));
        for (int i = MIN_FIELDS; i < fields.length; i++) {
            readSlots(node, fields[i]);
        }
    }

    private void readVars(String[] fields) {
        for (int i = 1; i < fields.length; i += 2) {
            if (i + 1 == fields.length) {
                throw parseError("vars has a name without a value");
            }
            if (fields[i].equals("currentEpoch")) {
                state.currentEpoch = number(fields[i + 1]);
            } else if (fields[i].equals("lastVoteEpoch")) {
                state.lastVoteEpoch = number(fields[i + 1]);
            }
        }
    }

    private KnownNode nodeOf(String id) {
        if (!NodeIds.isValid(id)) {
            throw parseError("invalid node ID: " + id);
        }
        KnownNode node = state.lookup(id);
        return node == null ? state.create(id, "", 0, nowMs) : node;
    }

    private void readAddress(KnownNode node, String field) {
        String[] parts = field.split(",", -1);
        String address = parts[0];
        int busAt = address.lastIndexOf('@');
        String client = busAt < 0 ? address : address.substring(0, busAt);
        int colon = client.lastIndexOf(':');
        if (colon < 0) {
            throw parseError("invalid address: " + field);
        }
        node.ip(client.substring(0, colon));
        int port = port(client.substring(colon + 1));
        node.ports(port, 0, busAt < 0 ? defaultBusPort(port) : port(address.substring(busAt + 1)));
        if (parts.length > 1) {
            node.setNames(parts[1], node.nodename());
        }
        boolean shard = false;
        for (int i = 2; i < parts.length; i++) {
            shard |= readAux(node, parts[i]);
        }
        if (!shard) {
            withoutShard.add(node);
        }
    }

    /** Returns the default bus port for old files that omit it, or 0 if that would be out of range. */
    private static int defaultBusPort(int port) {
        return port + Address.BUS_PORT_OFFSET <= Address.MAX_PORT ? port + Address.BUS_PORT_OFFSET : 0;
    }

    private boolean readAux(KnownNode node, String aux) {
        int equals = aux.indexOf('=');
        String name = equals < 0 ? aux : aux.substring(0, equals);
        String value = equals < 0 ? "" : aux.substring(equals + 1);
        ClientDetails details = node.clientDetails().withField(name, value, profile, this::port);
        if (details != null) {
            node.setClientDetails(details);
            return false;
        }
        for (int i = 0; i < value.length(); i++) {
            if (FORBIDDEN.indexOf(value.charAt(i)) >= 0) {
                throw parseError("character not allowed in " + aux);
            }
        }
        switch (name) {
            case "shard-id" -> {
                if (!NodeIds.isValid(value)) {
                    throw parseError("invalid shard ID: " + value);
                }
                node.shardId(value);
                return true;
            }
            case "nodename" -> node.setNames(node.hostname(), value);
            case "tcp-port" -> node.ports(port(value), node.tlsPort(), node.busPort());
            case "tls-port" -> node.ports(node.port(), port(value), node.busPort());
            default -> throw parseError("unknown field " + aux);
        }
        return false;
    }

    private int flagOf(KnownNode node, String flag) {
        return switch (flag) {
            case "myself" -> {
                if (self != null) {
                    throw parseError("a second node is flagged myself");
                }
                self = node;
                yield NodeFlag.MYSELF;
            }
            case "master" -> NodeFlag.MASTER;
            case "slave" -> NodeFlag.REPLICA;
            case "fail?" -> NodeFlag.PFAIL;
            case "fail" -> NodeFlag.FAIL;
            case "handshake" -> NodeFlag.HANDSHAKE;
            case "noaddr" -> NodeFlag.NOADDR;
            case "nofailover" -> NodeFlag.NOFAILOVER;
            case "noflags" -> 0;
            default -> throw parseError("unknown flag " + flag);
        };
    }

    private void readSlots(KnownNode node, String field) {
        if (field.startsWith("[")) {
            int arrow = field.indexOf("->-");
            boolean migrating = arrow > 0;
            if (!migrating) {
                arrow = field.indexOf("-<-");
            }
            if (arrow < 0 || !field.endsWith("]")) {
                throw parseError("invalid migrating or importing slot: " + field);
            }
            int slot = slot(field.substring(1, arrow));
            KnownNode other = nodeOf(field.substring(arrow + 3, field.length() - 1));
            if (migrating) {
                state.migratingTo(slot, other);
            } else {
                state.importingFrom(slot, other);
            }
            return;
        }
        int dash = field.indexOf('-');
        int first = slot(dash < 0 ? field : field.substring(0, dash));
        int last = dash < 0 ? first : slot(field.substring(dash + 1));
        state.assignSlots(first, last, node);
    }

    private int slot(String text) {
        long slot = number(text);
        if (slot < 0 || slot >= Slots.COUNT) {
            throw parseError("invalid slot: " + text);
        }
        return (int) slot;
    }

    private int port(String text) {
        long port = number(text);
        if (port < 0 || port > 65535) {
            throw parseError("invalid port: " + text);
        }
        return (int) port;
    }

    private long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw parseError("invalid number: " + text);
        }
    }

    private NodesFileException parseError(String reason) {
        return new NodesFileException(file, lineNumber, offsetBytes, reason);
    }
}

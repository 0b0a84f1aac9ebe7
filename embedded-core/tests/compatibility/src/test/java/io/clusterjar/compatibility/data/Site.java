package io.clusterjar.compatibility.data;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three edge machines and a spare one, on free loopback ports. The site listens on the ports of a
 * machine until it starts, so the other machines cannot connect to a foreign server.
 */
final class Site implements AutoCloseable {
    private static final int MACHINES = 3;
    private static final int SPARE = MACHINES;
    private static final int BUS_OFFSET = 10_000;

    /** The client port and the bus port in {@code nodes.conf}, which its checksum does not cover. */
    private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:|@)\\d+");

    private static final String PORT_FILE = "first-port.txt";

    private final Path directory;
    private final int nodesPerMachine;
    private final UnaryOperator<EdgeRedisBuilder> options;
    private final Map<Integer, ServerSocket> reserved = new HashMap<>();
    private final List<EdgeRedis> machines = new ArrayList<>();

    private int firstPort;

    Site(Path directory) {
        this(directory, 1, builder -> builder);
    }

    Site(Path directory, int replicas, UnaryOperator<EdgeRedisBuilder> options) {
        this.directory = directory;
        this.nodesPerMachine = replicas + 1;
        this.options = options;
    }

    /** Starts the machines. If they have run before, it first replaces their ports in their files. */
    List<EdgeRedis> start() throws IOException {
        firstPort = reservePorts();
        Path portFile = directory.resolve(PORT_FILE);
        if (Files.exists(portFile)) {
            shiftPorts(firstPort - Integer.parseInt(Files.readString(portFile)));
        }
        Files.writeString(portFile, Integer.toString(firstPort));
        for (int machine = 0; machine < MACHINES; machine++) {
            machines.add(start(machine, MACHINES));
        }
        return List.copyOf(machines);
    }

    /** Moves the directory of each stopped node out of its machine's, and leaves a symbolic link. */
    void linkNodeDirectories() throws IOException {
        int count = 0;
        for (Path file : filesNamed("nodes.conf")) {
            Path target = directory.resolve("linked-" + count++);
            Files.move(file.getParent(), target);
            Files.createSymbolicLink(file.getParent(), target);
        }
    }

    /** Adds the spare machine and removes it again, which moves slots out of every shard and into it. */
    void growAndShrink() throws IOException {
        try (EdgeRedis spare = start(SPARE, MACHINES + 1)) {
            machines.get(0).addMachine(peer(SPARE));
            EdgeHandles.deployment(spare)
                    .await()
                    .until("the spare machine is ready", () -> spare.health().isReady());
            machines.get(0).removeMachine(peer(SPARE));
        }
        try (Stream<Path> files = Files.walk(directory.resolve(name(SPARE)))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private EdgeRedis start(int machine, int peers) throws IOException {
        for (int node = port(machine); node < port(machine + 1); node++) {
            reserved.remove(node).close();
            reserved.remove(node + BUS_OFFSET).close();
        }
        Path own = directory.resolve(name(machine));
        EdgeRedisBuilder builder = options.apply(EdgeRedis.builder(own))
                .name(name(machine))
                .port(port(machine))
                .peers(IntStream.range(0, peers).mapToObj(this::peer).toArray(String[]::new));
        // A stored directory has to supply its number of replicas.
        return (Files.exists(own) ? builder : builder.replicas(nodesPerMachine - 1)).start();
    }

    private static String name(int machine) {
        return "machine-" + (machine + 1);
    }

    private int port(int machine) {
        return firstPort + machine * nodesPerMachine;
    }

    private String peer(int machine) {
        return "127.0.0.1:" + port(machine);
    }

    /** Returns the ID that each node has in its own {@code nodes.conf}. */
    List<String> storedNodeIds() throws IOException {
        List<String> ids = new ArrayList<>();
        for (Path file : filesNamed("nodes.conf")) {
            Files.readAllLines(file).stream()
                    .filter(line -> line.contains("myself"))
                    .forEach(line -> ids.add(line.substring(0, line.indexOf(' '))));
        }
        return ids;
    }

    private void shiftPorts(int offset) throws IOException {
        for (Path file : filesNamed("nodes.conf", "home")) {
            Files.writeString(
                    file,
                    PORT.matcher(Files.readString(file))
                            .replaceAll(port -> Integer.toString(Integer.parseInt(port.group()) + offset)));
        }
    }

    private List<Path> filesNamed(String... names) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> Stream.of(names).anyMatch(file::endsWith))
                    .toList();
        }
    }

    private int reservePorts() throws IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        int first = FreePorts.consecutive((MACHINES + 1) * nodesPerMachine);
        for (int port = first; port < first + (MACHINES + 1) * nodesPerMachine; port++) {
            reserved.put(port, new ServerSocket(port, 0, loopback));
            reserved.put(port + BUS_OFFSET, new ServerSocket(port + BUS_OFFSET, 0, loopback));
        }
        return first;
    }

    private void releasePorts() throws IOException {
        for (ServerSocket socket : reserved.values()) {
            socket.close();
        }
        reserved.clear();
    }

    @Override
    public void close() throws IOException {
        machines.forEach(EdgeRedis::close);
        releasePorts();
    }
}

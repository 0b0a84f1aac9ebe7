package io.clusterjar.compatibility.data;

import static io.clusterjar.compatibility.data.EdgeFixture.HASH_TAGS;
import static io.clusterjar.compatibility.data.EdgeFixture.STREAM;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.compatibility.data.EdgeFixture.Ending;
import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.engine.site.backup.ReservedKeys;
import io.clusterjar.engine.site.backup.RestoreNote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the edge fixtures of a release. Run it with that release's jars on the class path; see CONTRIBUTING.md. */
final class EdgeFixtureWriter {
    private static final Dataset DATASET = new Dataset(ServerVersion.REDIS_7_2);

    private final Path release;
    private final EdgeFixture fixture;
    private final Ending ending;
    private final Path data;

    private EdgeFixtureWriter(Path release, EdgeFixture fixture, Ending ending, Path data) {
        this.release = release;
        this.fixture = fixture;
        this.ending = ending;
        this.data = data;
    }

    /**
     * Writes all fixtures.
     *
     * @param args the new directory; a child JVM also gets a fixture's name, its ending and its data directory
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path release = Path.of(args[0]);
        if (args.length > 1) {
            new EdgeFixtureWriter(release, EdgeFixture.valueOf(args[1]), Ending.valueOf(args[2]), Path.of(args[3]))
                    .write();
            return;
        }
        Files.createDirectory(release);
        for (EdgeFixture fixture : EdgeFixture.values()) {
            for (Ending ending : Ending.values()) {
                Archives.create(
                        fixture.archive(release, ending),
                        EdgeFixtureWriter.class,
                        args[0],
                        fixture.name(),
                        ending.name());
            }
        }
    }

    private void write() throws IOException, InterruptedException {
        switch (fixture) {
            case MACHINE, CHRONICLE -> writeMachine();
            case RESTORED -> writeRestored();
            case REPLICA -> writeReplica();
            case OUTBOX -> writeOutbox();
            case SITE -> writeSite();
            case RESIZED -> writeResizedSite();
            case LINKED -> writeLinkedSite();
            case UNFINISHED -> writeUnfinishedRestore();
        }
    }

    /** Leaves a base file, or a checkpoint from the first start, and commands that follow it. */
    private void writeMachine() throws IOException {
        try (EdgeRedis edge = fixture.machine(data).start()) {
            writeBase(tag -> node(edge));
            if (fixture == EdgeFixture.MACHINE) {
                edge.client().execute("BGREWRITEAOF");
                EdgeHandles.deployment(edge)
                        .await()
                        .until(
                                "the AOF is rewritten",
                                () -> String.valueOf(edge.client().execute("INFO", "persistence"))
                                        .contains("aof_rewrite_in_progress:0"));
            }
        }
        try (EdgeRedis edge = fixture.machine(data).start()) {
            writeTail(tag -> node(edge));
            if (fixture == EdgeFixture.MACHINE && ending == Ending.CLOSED) {
                edge.backup(release.resolve(EdgeFixture.BACKUP));
            }
            end(edge);
        }
    }

    private void writeRestored() throws IOException {
        Path backup = data.resolve(EdgeFixture.BACKUP);
        try (EdgeRedis edge = fixture.machine(data).start()) {
            writeBase(tag -> node(edge));
            edge.backup(backup);
            edge.client().set(HASH_TAGS.get(0) + ":replaced", "must not return");
        }
        try (EdgeRedis edge = fixture.machine(data).restoreReplacing(backup).start()) {
            writeTail(tag -> node(edge));
            Path record = data.resolve(EdgeFixture.MACHINE_DIRECTORY).resolve("node-1/restored-from");
            Files.writeString(record, Files.readString(record).replace(backup.toString(), "/backups/backup.rdb"));
            end(edge);
        }
    }

    /** Sets the note itself, because a real restore would store the paths of this computer. */
    private void writeUnfinishedRestore() throws IOException {
        try (EdgeRedis edge = fixture.machine(data).start()) {
            RestoreNote note = new RestoreNote(
                    "/backups/new.rdb", "/backups/old.rdb", "127.0.0.1:6379", List.of("/backups/interim.rdb"));
            edge.client().set(ReservedKeys.UNFINISHED_RESTORE, new String(note.toBytes(), StandardCharsets.UTF_8));
            writeBase(tag -> node(edge));
            writeTail(tag -> node(edge));
            end(edge);
        }
    }

    private void writeReplica() throws IOException {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            ClusterNode master = central.initialMaster();
            writeBase(tag -> master);
            try (EdgeRedis edge = fixture.machine(data)
                    .replicaOf(EdgeFixture.upstream(central))
                    .start()) {
                Path record = data.resolve(EdgeFixture.MACHINE_DIRECTORY).resolve("node-1/last-sync");
                central.await().until("last-sync is saved", () -> Files.exists(record));
                writeTail(tag -> master);
                awaitReplicaFsync(master, HASH_TAGS.get(0));
                end(edge);
            }
        }
    }

    /** Leaves the events of two senders queued. The central server loses its replica, so it cannot confirm them. */
    private void writeOutbox() throws IOException, InterruptedException {
        try (EmbeddedRedis central = EdgeFixture.startCentral(data);
                EmbeddedRedis replica = EmbeddedRedis.builder().start()) {
            ClusterNode master = central.initialMaster();
            replica.initialMaster().execute("REPLICAOF", "127.0.0.1", Integer.toString(master.port()));
            int confirmed = EdgeFixture.CONFIRMED_EVENTS;
            int ofLastSender = (confirmed + EdgeFixture.EVENTS) / 2;
            EdgeRedisBuilder builder = fixture.machine(data)
                    .outbox(EdgeFixture.upstream(central), STREAM)
                    .outboxWaitForReplicas(1);
            try (EdgeRedis edge = builder.start()) {
                writeBase(tag -> node(edge));
                addEvents(edge, 0, confirmed);
                if (!edge.outbox().awaitDelivery(Duration.ofMinutes(1))) {
                    throw new IllegalStateException(
                            "The outbox did not deliver: " + edge.health().reasons());
                }
                replica.initialMaster().execute("REPLICAOF", "NO", "ONE");
                addEvents(edge, confirmed, confirmed + 1);
                central.await().until("the event arrives", () -> (Long) master.execute("XLEN", STREAM) > confirmed);
                addEvents(edge, confirmed + 1, ofLastSender);
            }
            master.execute("SAVE");
            try (EdgeRedis edge = builder.start()) {
                writeTail(tag -> node(edge));
                addEvents(edge, ofLastSender, EdgeFixture.EVENTS);
                end(edge);
            }
        }
    }

    /** A closed site has handed its masters over, so its machines have different views of the roles. */
    private void writeSite() throws IOException {
        try (Site site = new Site(data)) {
            List<EdgeRedis> machines = site.start();
            awaitHealth(machines);
            writeBase(tag -> masterOf(tag, machines));
            writeTail(tag -> masterOf(tag, machines));
            HASH_TAGS.forEach(tag -> awaitReplicaFsync(masterOf(tag, machines), tag));
            end(machines.get(0));
        }
    }

    private void writeLinkedSite() throws IOException {
        try (Site site = new Site(data)) {
            List<EdgeRedis> machines = site.start();
            awaitHealth(machines);
            writeBase(tag -> masterOf(tag, machines));
        }
        try (Site site = new Site(data)) {
            site.linkNodeDirectories();
            List<EdgeRedis> machines = site.start();
            awaitHealth(machines);
            writeTail(tag -> masterOf(tag, machines));
            HASH_TAGS.forEach(tag -> awaitReplicaFsync(masterOf(tag, machines), tag));
            try (Stream<Path> files = Files.walk(data)) {
                for (Path file : files.filter(each -> each.toString().endsWith(".pending"))
                        .toList()) {
                    Files.writeString(file, Files.readString(file).replace(data.toString(), "/data"));
                }
            }
            end(machines.get(0));
        }
    }

    private static void awaitHealth(List<EdgeRedis> machines) {
        RedisDeployment any = EdgeHandles.deployment(machines.get(0));
        any.await()
                .until(
                        "the site is healthy",
                        () -> machines.stream()
                                .allMatch(machine -> machine.health().reasons().isEmpty()));
    }

    /** Queues half of the events before the resize, so that some move with their slots. */
    private void writeResizedSite() throws IOException {
        try (ServerSocket offline = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
                Site site = new Site(
                        data, 2, builder -> builder.outbox(Upstream.at("127.0.0.1", offline.getLocalPort()), STREAM))) {
            List<EdgeRedis> machines = site.start();
            EdgeClient client = machines.get(0).client().waitingForMajority().withTimeout(Duration.ofMinutes(1));
            sell(client, 0, EdgeFixture.EVENTS / 2);
            writeBase(tag -> masterOf(tag, machines));
            site.growAndShrink();
            writeTail(tag -> masterOf(tag, machines));
            sell(client, EdgeFixture.EVENTS / 2, EdgeFixture.EVENTS);
            HASH_TAGS.forEach(tag -> awaitReplicaFsync(masterOf(tag, machines), tag));
            end(machines.get(0));
        }
    }

    private static void sell(EdgeClient client, int from, int to) {
        IntStream.range(from, to)
                .forEach(n -> client.withEvent(Map.of("n", Integer.toString(n))).incr("sold:" + n));
    }

    /** Records the contents, and halts the JVM if the fixture is of a killed process. */
    private void end(EdgeRedis edge) throws IOException {
        String contents = String.join("\n", Contents.of(edge.client(), HASH_TAGS)) + "\n";
        Path file = EdgeFixture.contents(release);
        if (Files.exists(file) && !Files.readString(file).equals(contents)) {
            throw new IllegalStateException(fixture + " has other keys than " + file + ":\n" + contents);
        }
        Files.writeString(file, contents);
        if (ending == Ending.KILLED) {
            Runtime.getRuntime().halt(0);
        }
    }

    private static void writeBase(Function<String, ClusterNode> masterOfTag) {
        String tag = HASH_TAGS.get(0);
        try (LocalClient client = masterOfTag.apply(tag).client()) {
            DATASET.write(client, tag);
        }
    }

    private static void writeTail(Function<String, ClusterNode> masterOfTag) {
        for (String tag : HASH_TAGS) {
            try (LocalClient client = masterOfTag.apply(tag).client()) {
                if (tag.equals(HASH_TAGS.get(0))) {
                    DATASET.modify(client, tag);
                } else {
                    DATASET.write(client, tag);
                }
            }
        }
    }

    private static void addEvents(EdgeRedis edge, int from, int to) {
        IntStream.range(from, to).forEach(n -> edge.outbox().add(Map.of("n", Integer.toString(n))));
    }

    /** Waits until the replica's AOF has all earlier writes. {@code WAITAOF} needs a write on its own connection. */
    private static void awaitReplicaFsync(ClusterNode master, String tag) {
        try (LocalClient client = master.client()) {
            client.set(tag + ":last", "");
            client.del(tag + ":last");
            client.execute("WAITAOF", "0", "1", "0");
        }
    }

    private static ClusterNode node(EdgeRedis edge) {
        return EdgeHandles.deployment(edge).node(0);
    }

    private static ClusterNode masterOf(String tag, List<EdgeRedis> machines) {
        int slot = ((Long) machines.get(0).client().execute("CLUSTER", "KEYSLOT", tag)).intValue();
        return machines.stream()
                .flatMap(machine -> EdgeHandles.deployment(machine).nodes().stream())
                .filter(node -> node.isMaster() && node.slots().stream().anyMatch(range -> range.contains(slot)))
                .findFirst()
                .orElseThrow();
    }
}

package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.Plane;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.transfer.LiveBackup;
import io.clusterjar.edge.internal.transfer.LiveRestore;
import io.clusterjar.edge.internal.transfer.NodeCalls;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.ReservedKeys;
import io.clusterjar.engine.site.TransferRequest;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and restores of a site in virtual time, with faults between their requests. */
@Tag("slow")
class TransferSimulationTest {
    private static final int ITEMS = 200;
    private static final String OUTBOX_KEY = "clusterjar:outbox:{a}";
    private static final String MARKER = ReservedKeys.UNFINISHED_RESTORE;

    /** Ends the caller as a kill does: it sends nothing more, and its connections stay open. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @TempDir
    Path directory;

    private SimulatedSite site;
    private final ChainedWrites chain = new ChainedWrites((key, value) -> execute("SET", key, value));
    private final List<NodeAccess> accesses = new ArrayList<>();
    /** Runs before each request, with its name. */
    private BiConsumer<Address, String> beforeRequest = (node, request) -> {};

    private void start(int machines) {
        site = new SimulatedSite(1, machines, 3, 1, ServerVersion.REDIS_7_2);
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(3);
        fill("old");
    }

    @AfterEach
    void close() {
        accesses.forEach(NodeAccess::close);
        site.close();
    }

    private void fill(String value) {
        IntStream.range(0, ITEMS).forEach(item -> execute("SET", "item:" + item, value));
    }

    private Address masterOf(String key) {
        return Handles.server(site.cluster.masterOf(key)).clientAddress();
    }

    /** Runs a command on the master of its key, and repeats it while the site is changing. */
    private String execute(String... command) {
        String last = "";
        for (int attempt = 0; attempt < 600; attempt++, site.run(100)) {
            try (NodeAccess access = new SiteAccess(Handles.server(site.cluster.masterOf(command[1])))) {
                Reply reply =
                        access.call(masterOf(command[1]), Duration.ofSeconds(10), NodeAccess.utf8(List.of(command)));
                if (!reply.isError()) {
                    return reply.type() == Reply.Type.NIL ? null : reply.text();
                }
                last = reply.text();
            } catch (IOException | IllegalStateException e) {
                last = e.toString();
            }
        }
        throw new AssertionError(last + "\n" + site.describe());
    }

    private List<String> items() {
        return IntStream.range(0, ITEMS)
                .mapToObj(item -> execute("GET", "item:" + item))
                .toList();
    }

    /** Returns the connections of a caller on machine 0. */
    private NodeCalls caller() {
        NodeAccess access = new SiteAccess(site.servers(0).get(0));
        accesses.add(access);
        List<Address> seeds =
                site.servers(0).stream().map(Server::clientAddress).toList();
        return new NodeCalls() {
            private boolean killed;

            @Override
            public List<Address> seeds() {
                return seeds;
            }

            @Override
            public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
                if (killed) {
                    throw new Killed();
                }
                killed = true;
                beforeRequest.accept(node, Bytes.text(command[Math.min(2, command.length - 1)]));
                killed = false;
                return access.call(node, timeout, command);
            }

            @Override
            public long nowMs() {
                return access.nowMs();
            }

            @Override
            public void sleep(long durationMs) throws InterruptedException {
                access.sleep(durationMs);
            }
        };
    }

    /** Runs an action before the given occurrence of a request, counted from 1. */
    private void before(String request, int occurrence, Consumer<Address> action) {
        AtomicInteger count = new AtomicInteger();
        beforeRequest = (node, name) -> {
            if (name.equals(request) && count.incrementAndGet() == occurrence) {
                action.accept(node);
            }
        };
    }

    private static void kill(Address node) {
        throw new Killed();
    }

    private Path file() {
        return directory.resolve("site.rdb");
    }

    private Path oldData() {
        return directory.resolve("old.rdb");
    }

    private void backUp() {
        LiveBackup.write(caller(), file(), false);
    }

    private LiveRestore.Result restore() {
        return LiveRestore.run(caller(), file(), oldData());
    }

    /** Returns the string keys of a file, and its functions with an empty value. Fails if a key occurs twice. */
    private static Map<String, String> contentOf(Path file) throws IOException {
        Map<String, String> content = new HashMap<>();
        RdbReader.readAll(
                Files.readAllBytes(file),
                new RdbVisitor() {
                    @Override
                    public void function(byte[] source) {
                        content.put(Bytes.text(source), "");
                    }

                    @Override
                    public void entry(int db, byte[] key, Value value, long expireAtMs, int idle, int frequency) {
                        assertThat(content.put(Bytes.text(key), Bytes.text(((StringValue) value).toBytes())))
                                .isNull();
                    }
                },
                EncodingLimits.of(new ServerConfig()));
        return content;
    }

    /** Checks a backup that began after the given number of chained writes. */
    private void assertIsAStateThatExisted(long acknowledged) throws IOException {
        Map<String, String> content = contentOf(file());
        assertThat(ChainedWrites.assertExisted(content::get)).isGreaterThanOrEqualTo(acknowledged);
        content.keySet().removeIf(key -> key.startsWith("chain:"));
        assertThat(content).hasSize(ITEMS).allSatisfy((key, value) -> assertThat(key)
                .startsWith("item:"));
    }

    private void writeRounds(int rounds) {
        IntStream.range(0, rounds * ChainedWrites.KEYS).forEach(write -> chain.write());
    }

    private void startWriter() {
        site.startThread("writer", () -> {
            while (true) {
                chain.write();
                site.run(5);
            }
        });
    }

    private ClusterNode nodeAt(Address address) {
        return site.cluster.nodes().stream()
                .filter(node -> node.port() == address.port())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldHaveAStateThatExistedWhenEachRequestIsSlow() throws IOException {
        start(3);
        startWriter();
        beforeRequest = (node, request) -> site.run(request.equals("SNAPSHOT") ? 300 : 20);
        for (int i = 0; i < 3; i++) {
            long acknowledged = chain.writes();
            backUp();
            assertIsAStateThatExisted(acknowledged);
        }
        assertThat(chain.writes()).isGreaterThan(10L * ChainedWrites.KEYS);
    }

    @Test
    void shouldStartAgainWhenAPauseEndsBeforeItsSnapshot() throws IOException {
        start(3);
        before("SNAPSHOT", 2, node -> writeRounds(2));

        backUp();

        assertIsAStateThatExisted(2L * ChainedWrites.KEYS);
    }

    @Test
    void shouldGiveUpAndKeepTheOldFileWhenEveryPauseEndsEarly() throws IOException {
        start(3);
        Files.writeString(file(), "previous");
        AtomicInteger attempts = new AtomicInteger();
        beforeRequest = (node, request) -> {
            if (request.equals("SNAPSHOT")) {
                attempts.incrementAndGet();
                site.run(TransferRequest.PAUSE_LIMIT_MS + 1);
            }
        };

        assertThatThrownBy(this::backUp).hasMessageContaining("The pause of writes has ended");

        assertThat(attempts).hasValue(5);
        assertThat(file()).hasContent("previous");
    }

    @Test
    void shouldResumeWritesAndAllowTheNextBackupWhenTheCallerIsKilled() throws IOException {
        start(3);
        before("SNAPSHOT", 1, TransferSimulationTest::kill);
        assertThatThrownBy(this::backUp).isInstanceOf(Killed.class);
        long startMs = site.nowMs();

        writeRounds(1);

        assertThat(site.nowMs() - startMs).isBetween(1000L, TransferRequest.PAUSE_LIMIT_MS + 500);
        backUp();
        assertThat(site.nowMs() - startMs).isBetween(25_000L, TransferRequest.IDLE_LIMIT_MS + 2000);
        assertIsAStateThatExisted(ChainedWrites.KEYS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PAUSE", "SNAPSHOT", "READ"})
    void shouldStartAgainWhenAMachineCrashes(String request) throws IOException {
        start(3);
        writeRounds(1);
        site.run(1000);
        before(request, 1, node -> site.crash(1, CrashMode.PROCESS));

        backUp();

        assertThat(site.isUp(1)).isFalse();
        assertIsAStateThatExisted(ChainedWrites.KEYS);
    }

    @Test
    void shouldNotUseAMasterThatHasBeenReplacedWithoutKnowingIt() throws IOException {
        start(3);
        ClusterNode stale = site.nodes(0).stream()
                .filter(site.cluster.masters()::contains)
                .findFirst()
                .orElseThrow();
        ClusterNode successor = site.cluster.replicasOf(stale).get(0);
        String key = IntStream.range(0, ITEMS)
                .mapToObj(item -> "item:" + item)
                .filter(item -> site.cluster.masterOf(item).equals(stale))
                .findFirst()
                .orElseThrow();
        before("PAUSE", 1, node -> {
            site.cluster
                    .network()
                    .linksOf(stale)
                    .on(Plane.BUS, Plane.REPLICATION)
                    .cut(CutMode.HOLD);
            successor.execute("CLUSTER", "FAILOVER", "TAKEOVER");
            site.run(300);
            successor.execute("SET", key, "new");
            assertThat(stale.execute("GET", key)).isEqualTo("old");
            site.startThread("heal", () -> {
                site.run(3000);
                site.cluster.network().heal();
            });
        });

        backUp();

        assertThat(contentOf(file())).containsEntry(key, "new");
    }

    @Test
    void shouldFailWhenAShardHasNoMaster() {
        start(3);
        site.crash(1, CrashMode.PROCESS);
        site.crash(2, CrashMode.PROCESS);
        long startMs = site.nowMs();

        assertThatThrownBy(this::backUp).isInstanceOf(ClusterjarException.class).hasMessageContaining("has no master");

        assertThat(site.nowMs() - startMs).isBetween(29_000L, 32_000L);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldHaveEachKeyOnceAndNoStateOfTheSiteWhenAMachineIsBeingAdded() throws IOException {
        start(4);
        execute("SET", OUTBOX_KEY, "event");
        site.start(3, false);
        startWriter();
        AtomicBoolean resized = new AtomicBoolean();
        site.startThread("resize", () -> {
            site.resize(0, 3, true);
            resized.set(true);
        });
        Set<String> stages = new TreeSet<>();
        site.beforeCall = (node, command) -> {
            String request = command.length < 3 ? "" : Bytes.text(command[2]).split(" ", 2)[0];
            if (List.of("FREEZE", "IMPORT", "ACCEPT", "HAND", "RELEASE", "FINISH")
                            .contains(request)
                    && Bytes.text(command[1]).equals("clusterjar-slots")
                    && stages.add(request)) {
                long acknowledged = chain.writes();
                backUp();
                assertIsAStateThatExisted(acknowledged);
            }
        };
        for (int seconds = 0; seconds < 300 && !resized.get(); seconds++) {
            site.run(1000);
        }
        assertThat(resized).isTrue();
        assertThat(stages).hasSize(6);

        restore();

        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", OUTBOX_KEY)).isEqualTo("event");
        assertThat(site.cluster.masters())
                .allSatisfy(master -> assertThat(site.status(master)).startsWith("ACTIVE"));
        site.awaitPlacement(4);
    }

    /** Leaves a backup with the value {@code old}, and a site with the value {@code new} and one more key. */
    private void startWithNewerData() {
        start(3);
        backUp();
        fill("new");
        execute("SET", "later", "new");
        execute("SET", OUTBOX_KEY, "event");
    }

    private void assertIsRestored() throws IOException {
        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", "later")).isNull();
        assertThat(execute("GET", MARKER)).isNull();
        assertThat(execute("GET", OUTBOX_KEY)).isEqualTo("event");
        assertThat(contentOf(oldData()).values()).hasSize(ITEMS + 1).containsOnly("new");
    }

    @Test
    void shouldKeepTheRestoredDataWhenThePowerFailsAtOnce() throws IOException {
        site = new SimulatedSite(1, 3, 3, 1, false, builder -> builder.config("appendfsync", "no"));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(3);
        fill("old");
        backUp();
        fill("new");

        restore();
        IntStream.range(0, 3).forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));

        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", MARKER)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HOLD", "CLEAR", "WRITE"})
    void shouldFinishTheRestoreWhenAMachineRestarts(String request) throws IOException {
        startWithNewerData();
        site.run(1000);
        before(request, 2, node -> {
            site.crash(1, CrashMode.PROCESS);
            site.start(1, false);
        });

        assertThat(restore().oldData()).isEqualTo(oldData());

        assertIsRestored();
    }

    @Test
    void shouldRejectClientsDuringARestoreAndRefuseBackupsWhenItWasKilled() throws IOException {
        startWithNewerData();
        before("WRITE", 2, node -> {
            assertThatThrownBy(() -> site.cluster.masterOf("later").execute("GET", "later"))
                    .hasMessageContaining("LOADING A backup is being restored");
            site.run(10_000);
            assertThat(site.health(0).reasons().toString()).contains("a restore");
            kill(node);
        });
        assertThatThrownBy(this::restore).isInstanceOf(Killed.class);

        assertThat(execute("GET", MARKER)).contains(file().toString(), oldData().toString());
        assertThatThrownBy(this::backUp).hasMessageContaining("a restore has not finished");
        assertThatThrownBy(() -> LiveRestore.run(caller(), file(), null))
                .hasMessageContaining("the data of a restore that has not finished");
        assertThatThrownBy(this::restore).hasMessageContaining("already exists");

        LiveRestore.run(caller(), file(), directory.resolve("partial.rdb"));
        assertIsRestored();
    }

    @Test
    void shouldChangeNothingWhenAShardCannotConfirmWrites() {
        startWithNewerData();
        site.run(1000);
        site.crash(1, CrashMode.PROCESS);
        site.run(20_000);

        assertThatThrownBy(this::restore).hasMessageContainingAll("cannot confirm writes", "The data is unchanged");

        assertThat(items()).containsOnly("new");
    }

    @Test
    void shouldNameTheOldDataWhenTheSiteFailsForGoodDuringARestore() throws IOException {
        startWithNewerData();
        before("WRITE", 2, node -> {
            site.crash(1, CrashMode.PROCESS);
            site.crash(2, CrashMode.PROCESS);
        });

        assertThatThrownBy(this::restore)
                .hasMessageContainingAll("MAY BE INCOMPLETE", oldData().toString());

        assertThat(contentOf(oldData()).values()).hasSize(ITEMS + 1).containsOnly("new");
    }
}

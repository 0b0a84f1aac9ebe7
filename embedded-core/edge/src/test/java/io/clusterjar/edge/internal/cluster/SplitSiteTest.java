package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.edge.internal.transfer.LiveBackup;
import io.clusterjar.edge.internal.transfer.LiveRestore;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.simulation.plan.FaultSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of machines is accepted although they are only cut off. Runs in virtual time. */
@Tag("slow")
class SplitSiteTest {
    private static final List<String> KEYS = SiteWorkload.KEYS;
    private static final long SEED = Long.getLong("clusterjar.test.seed", 1);

    @TempDir
    Path directory;

    private ServerVersion version = ServerVersion.REDIS_7_2;
    private SimulatedSite site;
    /** The first machines, which accept the loss. */
    private List<Integer> cutOff;

    private List<Integer> others;
    private Fault partition;

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @TieredSource(
            value = "3, 1, 2, false",
            addsLong = {"3, 1, 1, true", "3, 1, 0, true", "2, 1, 1, false", "5, 2, 2, true", "5, 2, 1, false"})
    void shouldKeepTheDataOfBothSidesUntilOneIsGivenUp(int machines, int cut, int replicas, boolean confirms) {
        split(machines, cut, replicas, confirms);
        assertThat(site.health(0).toString()).contains("may only be cut off", "accept-data-loss");
        write(others, "theirs");
        site.acceptDataLoss(0);
        write(cutOff, "ours");
        Map<String, String> theirs = read(others);
        Map<String, String> ours = read(cutOff);
        List<Long> keyCounts = keyCountsOfOthers();

        meet();

        assertThat(read(others)).as(site::describe).isEqualTo(theirs);
        assertThat(read(cutOff)).as(site::describe).isEqualTo(ours);
        assertThat(keyCountsOfOthers()).isEqualTo(keyCounts);
        assertThat(site.health(0).isReady() && 2 * cut < machines).isFalse();

        Map<String, String> saved = backUp(0);
        assertThat(saved).containsAllEntriesOf(ours).isNotEmpty();
        giveUp(cutOff, others.get(0));
        assertThat(read(all())).containsAllEntriesOf(theirs);
    }

    @ParameterizedTest
    @TieredSource(value = "true", addsLong = "false")
    void shouldKeepConfirmingOnTheMajorityThroughPowerCuts(boolean beforeTheyMeet) {
        split(3, 1, 2, true);
        assertThat(write(others, "new")).isEqualTo(KEYS);
        site.acceptDataLoss(0);
        if (!beforeTheyMeet) {
            meet();
        }

        cutPower(all());
        meet();

        await(() -> read(others).size() == KEYS.size());
        assertThat(read(others).values()).containsOnly("new");
        assertThat(write(others, "newer")).isEqualTo(KEYS);
        assertThat(others).allMatch(machine -> site.health(machine).isReady());
        assertThat(backUp(0))
                .containsOnlyKeys(KEYS)
                .allSatisfy((key, value) -> assertThat(value).isEqualTo("old"));
    }

    @Test
    @Tag("long")
    void shouldKeepTheCutOffSideWhenTheOthersAreGivenUp() {
        split(3, 1, 2, false);
        write(others, "theirs");
        site.acceptDataLoss(0);
        write(cutOff, "ours");
        meet();

        assertThat(backUp(1).values()).containsOnly("theirs");
        giveUp(others, 0);

        assertThat(read(all())).containsOnlyKeys(KEYS);
        assertThat(read(all()).values()).containsOnly("ours");
    }

    @Test
    @Tag("long")
    void shouldRestoreTheBackupOfTheSideThatWasGivenUp() {
        split(3, 1, 2, true);
        write(others, "new");
        site.acceptDataLoss(0);
        meet();
        backUp(0);
        giveUp(cutOff, 1);

        transfer(1, calls -> LiveRestore.run(calls, directory.resolve("side.rdb"), directory.resolve("old.rdb")));

        assertThat(read(all()).values()).hasSameSizeAs(KEYS).containsOnly("old");
    }

    @ParameterizedTest
    @TieredSource(value = "2, 1, REDIS_7_2", addsLong = "3, 2, VALKEY_9_1")
    void shouldKeepBothSidesWhenEachHasAcceptedTheLossOfTheOther(int machines, int replicas, ServerVersion server) {
        version = server;
        split(machines, 1, replicas, false);
        site.acceptDataLoss(0);
        site.acceptDataLoss(1);
        write(cutOff, "ours");
        write(others, "theirs");

        meet();

        assertThatThrownBy(() -> site.acceptDataLoss(0)).hasMessageContaining("have different data");
        assertThat(read(cutOff).values()).hasSameSizeAs(KEYS).containsOnly("ours");
        assertThat(read(others).values()).hasSameSizeAs(KEYS).containsOnly("theirs");
        giveUp(cutOff, 1);
        assertThat(read(all()).values()).hasSameSizeAs(KEYS).containsOnly("theirs");
    }

    @Test
    @Tag("long")
    void shouldKeepTheSidesApartWhenOnlyOneLinkReturns() {
        split(3, 1, 2, true);
        write(others, "new");
        site.acceptDataLoss(0);

        var _ = site.cluster.network().partition(site.nodes(0), site.nodes(2));
        partition.close();
        site.run(20_000);

        assertThat(List.of(0, 1)).allMatch(this::reportsSplit);
        assertThat(read(others).values()).hasSameSizeAs(KEYS).containsOnly("new");
    }

    @ParameterizedTest
    @TieredSource(
            value = "3, 1, 1",
            addsLong = {"5, 2, 3", "5, 2, 4"})
    void shouldFinishAnInterruptedAcceptanceWhenItIsRepeated(int machines, int cut, int renamedNodes) {
        split(machines, cut, 2, false);
        long keys = KEYS.stream().filter(this::isStoredOnCutOffSide).count();
        interruptAcceptance(renamedNodes);
        await(() -> site.health(0).toString().contains("repeat it"));

        site.acceptDataLoss(0);

        assertThat(read(cutOff).values()).hasSize((int) keys).containsOnly("old");
        meet();
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {1, 3})
    void shouldKeepTheMajorityWhenItMeetsAnInterruptedAcceptance(int renamedNodes) {
        split(3, 1, 2, true);
        write(others, "new");
        interruptAcceptance(renamedNodes);

        meet();

        assertThatThrownBy(() -> site.acceptDataLoss(0)).hasMessageContaining("have different data");
        giveUp(cutOff, 1);
        assertThat(read(all()).values()).hasSameSizeAs(KEYS).containsOnly("new");
    }

    @Test
    @Tag("long")
    void shouldNotGiveUpANodeThatCannotStoreItsNewId() {
        split(3, 1, 2, false);
        Fault full = site.cluster.inject(FaultSpec.parse("disk node-2 kind=FULL"));

        assertThatThrownBy(() -> site.acceptDataLoss(0)).hasMessageContaining("only some nodes of 127.0.0.1:7000");

        full.close();
        cutPower(cutOff);
        site.run(10_000);
        site.acceptDataLoss(0);
        assertThat(read(cutOff).values()).hasSameSizeAs(KEYS).containsOnly("old");
    }

    @Test
    @Tag("long")
    void shouldContinueFromTheNewestCopyThatIsLeft() {
        form(5, 2, 2, false);
        Fault lag = site.cluster.network().partition(site.nodes(0), nodes(List.of(1, 2, 3, 4)));
        site.run(20_000);
        assertThat(write(others, "new")).isEqualTo(KEYS);
        site.run(2000);
        List<String> left = KEYS.stream()
                .filter(key -> site.nodes(1).stream().anyMatch(node -> isCopyOf(key, node)))
                .toList();
        all().forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
        lag.close();
        cutOff.forEach(machine -> site.start(machine, false));
        site.run(10_000);

        site.acceptDataLoss(0);

        assertThat(left).isNotEmpty().allSatisfy(key -> assertThat(read(cutOff)).containsEntry(key, "new"));
    }

    private void form(int machines, int cut, int replicas, boolean confirms) {
        site = new SimulatedSite(
                SEED,
                machines,
                machines,
                replicas,
                false,
                builder -> Handles.settings(builder.version(version).config("appendfsync", "always"))
                        .addCompletion(resolved -> SiteSettings.confirmReplies(resolved.config(), confirms)));
        cutOff = IntStream.range(0, cut).boxed().toList();
        others = IntStream.range(cut, machines).boxed().toList();
        all().forEach(machine -> site.start(machine, false));
        site.awaitPlacement(machines);
        await(() -> all().stream().allMatch(site::isClean));
        assertThat(write(all(), "old")).isEqualTo(KEYS);
        site.run(1000);
    }

    private void split(int machines, int cut, int replicas, boolean confirms) {
        form(machines, cut, replicas, confirms);
        partition = site.cluster.network().partition(nodes(cutOff), nodes(others));
        site.run(20_000);
    }

    /** Repairs the network, and leaves time for any harm. */
    private void meet() {
        partition.close();
        site.run(20_000);
        assertThat(all()).as(site::describe).allMatch(this::reportsSplit);
    }

    private boolean reportsSplit(int machine) {
        return site.health(machine).reasonCodes().contains("SITE_SPLIT");
    }

    /** Follows the remedy that health names. */
    private void giveUp(List<Integer> side, int caller) {
        assertThat(site.health(caller).toString()).contains("edge backup", "empty directories", "edge add-machine");
        side.forEach(machine -> site.crash(machine, CrashMode.PROCESS));
        side.forEach(machine -> site.start(machine, true));
        side.forEach(machine -> site.resize(caller, machine, true));
        site.awaitPlacement(site.machines());
        await(() -> all().stream().allMatch(site::isClean));
    }

    /** Cuts the power of the caller's side once a number of its nodes have new IDs. */
    private void interruptAcceptance(int renamedNodes) {
        List<String> ids = nodes(cutOff).stream().map(ClusterNode::id).toList();
        Thread caller = Thread.currentThread();
        site.beforeCall = (node, command) -> {
            if (Thread.currentThread().equals(caller)
                    && nodes(cutOff).stream()
                                    .filter(it -> !ids.contains(it.id()))
                                    .count()
                            == renamedNodes) {
                throw new TransferFixture.Killed();
            }
        };
        assertThatThrownBy(() -> site.acceptDataLossWithDelays(0)).isInstanceOf(TransferFixture.Killed.class);
        site.beforeCall = (node, command) -> {};
        cutPower(cutOff);
        site.run(10_000);
    }

    private void cutPower(List<Integer> machines) {
        machines.forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
        machines.forEach(machine -> site.start(machine, false));
    }

    /** Returns the keys whose writes a master of the side has acknowledged. */
    private List<String> write(List<Integer> side, String value) {
        return KEYS.stream()
                .filter(key -> call(side, "SET", key, value) != null)
                .toList();
    }

    /** Returns the values that the masters of a side serve. */
    private Map<String, String> read(List<Integer> side) {
        Map<String, String> values = new TreeMap<>();
        for (String key : KEYS) {
            Reply reply = call(side, "GET", key);
            if (reply != null && reply.type() != Reply.Type.NIL) {
                values.put(key, reply.text());
            }
        }
        return values;
    }

    /** Sends a command to the side's first node, and follows a redirect to any machine that this node reaches. */
    private Reply call(List<Integer> side, String... command) {
        Server first = site.servers(side.get(0)).get(0);
        byte[][] words = NodeAccess.utf8(List.of(command));
        try (NodeAccess access = new SiteAccess(first)) {
            Reply reply = access.call(first.clientAddress(), Duration.ofSeconds(1), words);
            if (reply.isError() && reply.text().startsWith("MOVED")) {
                int port = Integer.parseInt(reply.text().substring(reply.text().lastIndexOf(':') + 1));
                reply = access.call(first.clientAddress().withPort(port), Duration.ofSeconds(1), words);
            }
            return reply.isError() ? null : reply;
        } catch (IOException unreachableOrUnconfirmed) {
            return null;
        }
    }

    private Map<String, String> backUp(int machine) {
        Path file = directory.resolve("side.rdb");
        transfer(machine, calls -> LiveBackup.write(calls, file, false));
        try {
            return TransferFixture.contentOf(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void transfer(int machine, Consumer<TransferCalls> transfer) {
        Server first = site.servers(machine).get(0);
        try (NodeAccess access = new SiteAccess(first)) {
            transfer.accept(new TransferCalls(access, List.of(first.clientAddress()), () -> false));
        }
    }

    private boolean isStoredOnCutOffSide(String key) {
        return nodes(cutOff).stream().anyMatch(node -> isCopyOf(key, node));
    }

    private static boolean isCopyOf(String key, ClusterNode node) {
        return ((List<?>) node.execute("KEYS", key)).size() == 1;
    }

    private List<Long> keyCountsOfOthers() {
        return nodes(others).stream().map(ClusterNode::keyCount).toList();
    }

    private List<Integer> all() {
        return IntStream.range(0, site.machines()).boxed().toList();
    }

    private List<ClusterNode> nodes(List<Integer> machines) {
        return machines.stream()
                .flatMap(machine -> site.nodes(machine).stream())
                .toList();
    }

    private void await(BooleanSupplier condition) {
        for (int second = 0; second < 120 && !condition.getAsBoolean(); second++) {
            site.run(1000);
        }
        assertThat(condition.getAsBoolean()).as(site::describe).isTrue();
    }
}

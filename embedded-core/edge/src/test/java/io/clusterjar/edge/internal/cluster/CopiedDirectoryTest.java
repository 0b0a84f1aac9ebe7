package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.OperationalState;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.simulation.plan.FaultSpec;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last machine of a site starts with a copy of the first machine's directory. Runs in virtual time. */
@Tag("slow")
class CopiedDirectoryTest {
    private static final int ORIGINAL = 0;
    private static final int OTHER = 1;
    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final String IS_COPY = "has a copy of the directory of 127.0.0.1:7000";
    private static final String IS_CONTESTED = "either can be the original";

    private SimulatedSite site;
    private int copy;
    private int writes;

    /** Forms a site of three. With four machines, the copy is a new one. */
    private void formAndCopy(int machines) {
        site = new SimulatedSite(1, machines, 3, 2, false, builder -> builder.config("cluster-node-timeout", "2000"));
        copy = machines - 1;
        start(0, 1, 2);
        await(() -> IntStream.range(0, 3).allMatch(site::isClean));
        assertConfirmsAndHasEveryWrite();
        if (site.isUp(copy)) {
            crash(copy);
        }
        for (int node = 0; node < 3; node++) {
            Disk from = disk(site.servers(ORIGINAL).get(node));
            Disk to = disk(site.servers(copy).get(node));
            to.list().forEach(to::delete);
            from.list().forEach(name -> to.replace(name, from.read(name)));
        }
        assertConfirmsAndHasEveryWrite();
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldReadVersionOneOfTheHomeFile() {
        formAndCopy(3);
        Server node = site.servers(copy).get(0);
        disk(node).replace("home", Bytes.latin1("1 10.0.0.7:6379\n"));

        site.nodes(copy).get(0).restart();

        assertThat(node.managedNode().redisNode().admission().presence().home()).isEqualTo("10.0.0.7:6379");
    }

    @Test
    void shouldCountTheCopyAsMissingThroughAPowerCutUntilItIsEmptied() {
        formAndCopy(3);
        start(copy);
        awaitReason(IS_COPY, ORIGINAL, OTHER, copy);
        assertThat(site.health(copy).isReady()).isFalse();
        assertConfirmsAndHasEveryWrite();

        crash(ORIGINAL, OTHER, copy);
        start(copy, OTHER, ORIGINAL);
        awaitReason(IS_COPY, ORIGINAL, OTHER, copy);
        assertConfirmsAndHasEveryWrite();

        crash(copy);
        site.start(copy, true);
        site.awaitPlacement(3);
        assertConfirmsAndHasEveryWrite();
    }

    @Test
    @Tag("long")
    void shouldFailOverWithoutTheCopyWhenTheOriginalCrashes() {
        formAndCopy(4);
        start(copy);
        awaitReason(IS_COPY, copy);

        crash(ORIGINAL);
        site.run(10_000);

        assertConfirmsAndHasEveryWrite();
        assertThat(takesPart(copy)).isFalse();
    }

    @Test
    @Tag("long")
    void shouldWithdrawTheCopyFirstWhenTheOriginalBootsLate() {
        formAndCopy(3);
        crash(ORIGINAL);
        start(copy);
        assertConfirmsAndHasEveryWrite();
        assertThat(takesPart(copy)).as("it looks like a machine that has moved").isTrue();

        start(ORIGINAL);

        awaitReason(IS_COPY, ORIGINAL, OTHER, copy);
        assertConfirmsAndHasEveryWrite();
    }

    @Test
    @Tag("long")
    void shouldKeepTheCopyOutWhenOnlyAnotherMachineReachesTheOriginal() {
        formAndCopy(3);
        Fault partition = inject("partition " + names(ORIGINAL) + " " + names(copy));
        start(copy);

        awaitReason(IS_CONTESTED, OTHER, copy);
        assertConfirmsAndHasEveryWrite();
        partition.close();
        awaitReason(IS_COPY, ORIGINAL, OTHER, copy);
    }

    @Test
    @Tag("long")
    void shouldWithdrawTheCopyWhenAnIsolatedOriginalReturns() {
        formAndCopy(3);
        Fault partition = inject("partition " + names(ORIGINAL) + " rest");
        start(copy);
        site.run(20_000);
        assertThat(takesPart(copy))
                .as("no machine can know that the original runs")
                .isTrue();

        partition.close();
        site.run(5000);

        awaitReason(IS_COPY, ORIGINAL, OTHER, copy);
        assertConfirmsAndHasEveryWrite();
    }

    @Test
    void shouldAdmitNeitherUntilOneStopsWhenBothHaveNewAddresses() {
        formAndCopy(3);
        crash(ORIGINAL, OTHER);
        var _ = inject("address " + names(ORIGINAL) + " swapWith=" + names(OTHER));
        start(ORIGINAL, OTHER, copy);

        awaitReason(IS_CONTESTED, ORIGINAL, OTHER, copy);
        assertThat(takesPart(ORIGINAL) || takesPart(copy)).isFalse();
        assertThatThrownBy(() -> site.acceptDataLoss(OTHER)).hasMessageContaining(IS_CONTESTED);

        crash(copy);
        assertConfirmsAndHasEveryWrite();
    }

    private void assertConfirmsAndHasEveryWrite() {
        writes++;
        for (String key : KEYS) {
            await(() -> site.cluster.nodes().stream().anyMatch(node -> confirms(node, key)));
        }
    }

    private boolean confirms(ClusterNode node, String key) {
        Server server = Handles.server(node);
        try (NodeAccess access = new SiteAccess(server)) {
            access.require(server.clientAddress(), "SADD", key, Integer.toString(writes));
            access.require(
                    server.clientAddress(), SiteRequest.CONFIRM.command(500).toArray(String[]::new));
            Reply count = access.require(server.clientAddress(), "SCARD", key);
            assertThat(count.text()).as(site::describe).isEqualTo(Integer.toString(writes));
            return true;
        } catch (IOException rejected) {
            return false;
        }
    }

    private void awaitReason(String text, int... machines) {
        await(() -> IntStream.of(machines)
                .allMatch(machine -> site.health(machine).toString().contains(text)));
    }

    /** Also checks that two nodes with one ID never take part at the same time. */
    private void await(BooleanSupplier condition) {
        long deadlineMs = site.nowMs() + 90_000;
        while (!condition.getAsBoolean()) {
            assertThat(site.nowMs()).as(site::describe).isLessThan(deadlineMs);
            site.run(200);
            assertThat(site.cluster.nodes().stream()
                            .filter(CopiedDirectoryTest::hasLoaded)
                            .map(ClusterNode::id))
                    .doesNotHaveDuplicates();
        }
    }

    private boolean takesPart(int machine) {
        return site.nodes(machine).stream().anyMatch(CopiedDirectoryTest::hasLoaded);
    }

    private static boolean hasLoaded(ClusterNode node) {
        return node.isRunning() && !OperationalState.of(Handles.server(node)).loading();
    }

    private void start(int... machines) {
        IntStream.of(machines).forEach(machine -> site.start(machine, false));
    }

    private void crash(int... machines) {
        IntStream.of(machines).forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
    }

    private Fault inject(String fault) {
        return site.cluster.inject(FaultSpec.parse(fault));
    }

    private String names(int machine) {
        return site.nodes(machine).stream().map(ClusterNode::name).collect(Collectors.joining(","));
    }

    private static Disk disk(Server node) {
        return node.deployment().launcher().machineFaults().files(node.managedNode());
    }
}

package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Fault;
import io.clusterjar.RedisModule;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.testing.Precondition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faults of disks, heaps, addresses and names, as a user injects them into a site. */
@Tag("slow")
class EdgeSiteFaultsTest {
    private final List<String> events = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private EdgeSite start() {
        return EdgeSite.start(EdgeRedis.builder(directory)
                .listener(event -> events.add(event.message()))
                .port(6379)
                .peers("till-1:6379", "till-2:6379", "till-3:6379"));
    }

    private static Fault inject(EdgeSite site, String text) {
        return site.deployment().inject(FaultSpec.parse(text));
    }

    /** Search registers its commands in upper case. */
    @Test
    void shouldNotConfirmTheWriteOfAModuleWithoutAReplica() {
        try (EdgeSite site = EdgeSite.start(EdgeRedis.builder(directory)
                .modules(RedisModule.SEARCH)
                .port(6379)
                .peers("till-1:6379", "till-2:6379", "till-3:6379"))) {
            EdgeClient client = site.machine(0).client().waitingForMajority().withTimeout(Duration.ofSeconds(1));
            inject(site, "partition node-1,node-2,node-3 rest planes=replication");

            assertThat(SentWrite.failureOf(() -> client.execute("FT.SUGADD", "b", "word", "1")))
                    .isInstanceOf(UnconfirmedWriteException.class);
        }
    }

    @Test
    void shouldReportAPeerWhenItsNameDoesNotResolve() {
        try (EdgeSite site = start()) {
            Fault dns = inject(site, "dns node-1,node-2,node-3 name=node-7 fail=true");

            site.restart(0); // with an empty name cache
            site.deployment()
                    .await()
                    .until(
                            "an event reports the name",
                            () -> events.stream().anyMatch(text -> text.contains("node-7 does not resolve")));

            dns.close();
            site.awaitPlacement();
        }
    }

    @Test
    void shouldStayReadyAndReportANameWhileItsLastAnswerIsUsed() {
        try (EdgeSite site = start()) {
            Fault dns = inject(site, "dns node-1 name=node-7 fail=true");

            site.deployment()
                    .await()
                    .untilAsserted(
                            () -> assertThat(site.machine(0).health().reasons())
                                    .containsExactly(
                                            "the name node-7 does not resolve; its last known address 127.0.0.1 is still used"));
            assertThat(site.machine(0).health().isReady()).isTrue();

            dns.close();
            site.deployment()
                    .await()
                    .untilAsserted(
                            () -> assertThat(site.machine(0).health().reasons()).isEmpty());
        }
    }

    @Test
    void shouldRejectWritesAndNotBeReadyWhenTheHeapIsFull() {
        try (EdgeSite site = start()) {
            Fault heap = inject(site, "full-heap all");

            assertThatThrownBy(() -> site.machine(0).client().set("stock", "7")).hasMessageContaining("OOM");
            site.deployment()
                    .await()
                    .untilAsserted(() ->
                            assertThat(site.machine(0).health().reasons()).anyMatch(reason -> reason.contains("heap")));
            assertThat(site.machine(0).health().isReady()).isFalse();

            heap.close();
            site.machine(0).client().set("stock", "7");
        }
    }

    @Test
    void shouldRecoverFromItsPeersWhenAMachineHasDamagedFiles() {
        try (EdgeSite site = start()) {
            site.machine(0).client().waitingForMajority().set("stock", "7");

            site.machine(1).close();
            inject(site, "damage-file node-4 mode=missing");
            inject(site, "lose-disk node-5,node-6");
            site.restart(1);

            site.awaitPlacement();
            assertThat(site.machine(1).client().get("stock")).isEqualTo("7");
        }
    }

    @Test
    void shouldFindAMachineByItsNameWhenItsHostChanges() {
        Precondition.require(SourceAddresses.isLocal("127.0.0.2"), "this machine has only one loopback address");
        try (EdgeSite site = start()) {
            site.machine(0).client().waitingForMajority().set("stock", "7");

            inject(site, "address node-4,node-5,node-6 host=127.0.0.2");

            site.awaitPlacement();
            assertThat(site.nodes(1)).allMatch(node -> node.host().equals("127.0.0.2"));
            assertThat(site.machine(1).client().get("stock")).isEqualTo("7");
        }
    }
}

package io.clusterjar.junit5;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.StableEndpoint;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.LossReport;
import io.clusterjar.check.WriteLedger;
import io.clusterjar.simulation.Probe;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.client.NotReachedException;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import io.clusterjar.simulation.plan.FaultMix;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The managed failover in virtual time. {@code -Dclusterjar.test.seeds=1..1000} widens the simulation. */
@SuppressWarnings("try") // faults are scopes
class ManagedFailoverTest {
    private static final Duration LAG = Duration.ofSeconds(2);
    private static final Duration DETECTION = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final LossContract CONTRACT = LossContract.of(DETECTION);

    private static EmbeddedRedisBuilder managed() {
        return EmbeddedRedis.builder().replicas(2).stableEndpoints(LAG).managedFailover(DETECTION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "power", "pause", "isolate"})
    void shouldPromoteAndLaterDemoteWhenTheMasterIsUnavailable(String kind) {
        try (EmbeddedRedis redis = managed().startStepped(1)) {
            ClusterNode old = redis.node(0);
            old.execute("SET", "k", "v");
            redis.await().replicated();
            Fault fault = switch (kind) {
                case "crash" -> old.crash();
                case "power" -> old.crash(CrashMode.POWER_LOSS);
                case "pause" -> old.pause();
                default -> redis.network().isolate(old);
            };

            redis.clock().advance(DETECTION.minusMillis(1));
            assertThat(redis.replicas()).hasSize(2);
            redis.clock().advance(POLL);
            assertThat(redis.findMasterOf("k")).contains(redis.node(1));

            fault.close();
            redis.await().converged();
            assertThat(redis.replicasOf(redis.node(1))).containsExactly(old, redis.node(2));
            assertThat(old.execute("GET", "k")).isEqualTo("v");

            redis.node(1).restart();
            assertThat(redis.node(1).isMaster()).isTrue();
        }
    }

    @Test
    void shouldKeepTheMasterWhenOutagesAreShortOrOnlyReplicasAreCutOff() {
        try (EmbeddedRedis redis = managed().startStepped(1)) {
            for (int i = 0; i < 3; i++) {
                redis.node(0).pause(DETECTION.minusSeconds(1));
                redis.clock().advance(DETECTION);
            }
            redis.network().partition(List.of(redis.node(0)), redis.replicas());
            redis.clock().advance(Duration.ofMinutes(1));

            assertThat(redis.masters()).containsExactly(redis.node(0));
        }
    }

    @Test
    void shouldPromoteTheFreshestEligibleReplicaWhenThereIsAChoice() {
        try (EmbeddedRedis redis = managed().replicas(3).startStepped(1)) {
            redis.network().partition(redis.node(0), redis.node(1));
            redis.node(2).execute("CONFIG", "SET", "replica-priority", "0");
            redis.node(0).execute("SET", "k", "v");
            redis.clock().advance(POLL);
            redis.node(0).crash();

            assertThat(redis.await().masterOf("k").isKnown()).isSameAs(redis.node(3));
        }
    }

    @Test
    void shouldNotPromoteAReplicaWhenItRestartedEmpty() {
        try (EmbeddedRedis redis = managed().replicas(1).startStepped(1)) {
            redis.node(0).crash();
            redis.node(1).restartWithoutData();
            redis.clock().advance(Duration.ofMinutes(1));

            assertThat(redis.masters()).isEmpty();
            assertThatThrownBy(redis::failover).hasMessageContaining("the master node-1 is unavailable");
        }
    }

    @Test
    void shouldLoseNothingWhenAPlannedFailoverWaitsForTheReplica() {
        try (EmbeddedRedis redis = managed().startStepped(1)) {
            redis.network().link(redis.node(0), redis.node(1)).latency(Duration.ofSeconds(1));
            redis.node(0).execute("SET", "k", "v");

            assertThat(redis.failover(redis.node(1)).execute("GET", "k")).isEqualTo("v");
            assertThat(redis.replicasOf(redis.node(1))).hasSize(2);
        }
    }

    @Test
    void shouldAbortAndResumeWritesWhenTheReplicaDoesNotCatchUp() {
        try (EmbeddedRedis redis = managed().startStepped(1);
                LocalClient client = redis.client()) {
            redis.network().partition(redis.node(0), redis.node(1));
            client.execute("SET", "k", "v");

            assertThatThrownBy(() -> redis.failover(redis.node(1)))
                    .hasMessage("The failover to node-2 was aborted: node-2 did not catch up within 10s");
            assertThatThrownBy(() -> redis.failover(redis.node(0))).hasMessageContaining("node-1 is not an available");
            var before = redis.clock().now();
            client.execute("SET", "k", "w");
            assertThat(redis.clock().now()).isBefore(before.plusSeconds(1));
        }
    }

    @Test
    void shouldAcceptTheResultWhenAClientSendsFailover() {
        try (EmbeddedRedis redis = managed().startStepped(1)) {
            redis.node(0)
                    .execute(
                            "FAILOVER",
                            "TO",
                            redis.node(2).host(),
                            "" + redis.node(2).port());
            redis.await().node(redis.node(2)).isMaster();
            redis.clock().advance(LAG.plus(POLL));

            assertThat(redis.primaryEndpoint().nodes()).containsExactly(redis.node(2));
            assertThat(redis.replicasOf(redis.node(2))).hasSize(2);
        }
    }

    @Test
    void shouldRouteVirtualSocketsWhenTheEndpointMoves() throws IOException {
        try (EmbeddedRedis redis = managed().startStepped(1)) {
            assertThat(set(redis, redis.primaryEndpoint())).isEqualTo('+');
            assertThat(set(redis, redis.readerEndpoint())).isEqualTo('-');
            redis.node(0).crash();
            redis.await().masterOf("k").isKnown();
            assertThatThrownBy(() -> set(redis, redis.primaryEndpoint())).isInstanceOf(ConnectException.class);

            redis.clock().advance(LAG);
            assertThat(set(redis, redis.primaryEndpoint())).isEqualTo('+');
        }
    }

    /** Returns the first character of the reply to a write. */
    private static char set(EmbeddedRedis redis, StableEndpoint endpoint) throws IOException {
        try (Socket socket = redis.clientView("app").socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()));
            socket.getOutputStream().write("SET k v\r\n".getBytes(US_ASCII));
            return (char) socket.getInputStream().read();
        }
    }

    @Test
    void shouldExcuseOnlyWritesBeforeTheDemotionWhenTheMasterWasIsolated() {
        try (EmbeddedRedis redis = managed().startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(redis, CONTRACT);
            ClusterNode old = redis.node(0);
            try (Fault cut = redis.network().isolate(old)) {
                redis.clock().advance(Duration.ofMinutes(2));
                ledger.set("late", "v", () -> old.execute("SET", "late", "v"));
            }
            redis.await().converged();
            redis.clock().advance(POLL);
            redis.failover(old);
            ledger.set("deleted", "v", () -> old.execute("SET", "deleted", "v"));
            old.execute("DEL", "deleted");

            LossReport report = ledger.report();

            assertThat(report.lost()).hasSize(2);
            assertThat(report.inexcusable())
                    .extracting(loss -> loss.write().key())
                    .containsExactly("deleted");
        }
    }

    @Test
    @Tag("slow")
    void shouldConvergeAndExcuseAllLossesWhenSimulated() {
        List<Invariant> invariants = new ArrayList<>(Invariants.all());
        invariants.add(Invariants.lostWritesAreExcused(CONTRACT));
        Simulation simulation = Simulation.of(managed())
                .faults(FaultMix.standard().weight(FaultMix.Kind.ADDRESS, 3).weight(FaultMix.Kind.LOADING, 3))
                .invariants(invariants)
                .probes(Probe.reached("master-replaced"), Probe.reached("master-demoted"))
                .workload(run -> {
                    SimulatedClient client = run.client("app").recordIn(run.history());
                    run.thread("writer", () -> {
                        for (int i = 0; !run.isOver(); i++) {
                            try {
                                client.sadd("members", "m" + i);
                            } catch (NotReachedException | UnknownOutcomeException | RedisErrorException e) {
                                run.reached("write-failed"); // the history has the outcome
                            }
                            run.sleep(POLL);
                        }
                    });
                })
                .seeds(System.getProperty("clusterjar.test.seeds", "1..8"));

        simulation.run().assertPassed();

        assertThat(simulation.runSeed(7).replayLine())
                .isEqualTo(simulation.runSeed(7).replayLine());
    }
}

package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.ReshardProgress;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.SlotRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replies that clients get at each step of a slot migration. */
class ReshardStepsTest {
    private static final String A = "{cart:42}:a";
    private static final String B = "{cart:42}:b";
    private static final String MISSING = "{cart:42}:c";

    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .masters(3)
            .replicas(1)
            .password("schl\u00fcssel") // MIGRATE must send a non-ASCII password as UTF-8, like any client.
            .startStepped(1);
    private final ClusterNode source = cluster.masterOf(A);
    private final ClusterNode target = other(source);
    private final ClusterNode third = cluster.masters().stream()
            .filter(node -> node != source && node != target)
            .findFirst()
            .orElseThrow();
    private final int slot = EmbeddedCluster.slotOf(A);
    private final String askTarget = "ASK " + slot + " " + target.address();
    private final String movedToSource = "MOVED " + slot + " " + source.address();

    private ClusterNode other(ClusterNode master) {
        return cluster.masters().stream()
                .filter(node -> node != master)
                .findFirst()
                .orElseThrow();
    }

    @BeforeEach
    void fill() {
        try (LocalClient client = cluster.client()) {
            client.set(A, "1");
            client.set(B, "2");
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String reply(ClusterNode node, String... args) {
        try {
            return String.valueOf(node.execute(args));
        } catch (RedisErrorException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String replyAfterAsking(ClusterNode node, String... args) {
        try (LocalClient client = node.client()) {
            client.execute("ASKING");
            return String.valueOf(client.execute(args));
        } catch (RedisErrorException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void shouldRedirectOnlyMissingKeysWhenTheSlotIsOpen() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.OPENED)) {
            assertThat(reply(source, "GET", A)).isEqualTo("1");
            assertThat(reply(source, "GET", MISSING)).isEqualTo(askTarget);
            assertThat(reply(source, "MGET", A, MISSING)).startsWith("TRYAGAIN");
            assertThat(reply(target, "GET", A)).isEqualTo(movedToSource);
            assertThat(replyAfterAsking(target, "GET", A)).isEqualTo("null");
            assertThat(held.keysMoved()).isZero();
        }
        assertThat(cluster.masterOf(A)).isSameAs(target);
    }

    @Test
    void shouldReplyTryAgainWhenHalfOfTheKeysHaveMoved() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.HALF_MOVED)) {
            assertThat(held.keysMoved()).isEqualTo(1);
            assertThat(reply(source, "GET", A)).isEqualTo(askTarget);
            assertThat(reply(source, "GET", B)).isEqualTo("2");
            assertThat(reply(source, "MGET", A, B)).startsWith("TRYAGAIN");
            assertThat(replyAfterAsking(target, "GET", A)).isEqualTo("1");
            assertThat(replyAfterAsking(target, "MGET", A, B)).startsWith("TRYAGAIN");
        }
        assertThat(reply(target, "MGET", A, B)).isEqualTo("[1, 2]");
    }

    @Test
    void shouldReplyAskUntilAllNodesKnowTheNewOwner() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.ALL_MOVED)) {
            assertThat(reply(source, "MGET", A, B)).isEqualTo(askTarget);
            assertThat(reply(target, "MGET", A, B)).isEqualTo(movedToSource);
            assertThat(replyAfterAsking(target, "MGET", A, B)).isEqualTo("[1, 2]");

            held.advanceTo(ReshardStep.TAKEN);

            assertThat(reply(source, "GET", A)).isEqualTo(askTarget);
            assertThat(reply(third, "GET", A)).isEqualTo(movedToSource);
            assertThat(reply(target, "MGET", A, B)).isEqualTo("[1, 2]");
        }
        String moved = "MOVED " + slot + " " + target.address();
        assertThat(reply(source, "GET", A)).isEqualTo(moved);
        assertThat(reply(third, "GET", A)).isEqualTo(moved);
        cluster.await().converged();
    }

    @Test
    void shouldReportItsStepAndRejectEarlierOnes() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.OPENED);
        assertThat(cluster.faults()).containsExactly("migration " + target.name() + " slot=" + slot + " step=opened");
        held.advanceTo(ReshardStep.ALL_MOVED);
        assertThat(held.step()).isEqualTo(ReshardStep.ALL_MOVED);
        assertThatThrownBy(() -> held.advanceTo(ReshardStep.HALF_MOVED))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("next=HALF_MOVED must be later than the current step ALL_MOVED");
        assertThat(cluster.isConverged()).isFalse();

        cluster.healAll();

        assertThat(held.isActive()).isFalse();
        assertThat(cluster.faults()).isEmpty();
        assertThat(cluster.masterOf(A)).isSameAs(target);
        assertThatThrownBy(() -> held.advanceTo(ReshardStep.TAKEN))
                .hasMessageStartingWith("The migration has already ended");
    }

    @Test
    void shouldTakeTheSlotFromTheSuccessorWhenItsOwnerDiedMeanwhile() {
        cluster.await().replicated();
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.HALF_MOVED)) {
            cluster.await().replicated();
            source.crash();
            cluster.await().fastForward().masterOf(B).isNot(source);
            assertThat(held.isActive()).isTrue();
        }
        assertThat(reply(target, "MGET", A, B)).isEqualTo("[1, 2]");
    }

    @Test
    void shouldNameAPausedNodeAndContinueWhenItResumes() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.OPENED);
        target.pause();
        assertThatThrownBy(held::close)
                .isInstanceOf(ClusterjarException.class)
                .hasMessageStartingWith(target.name() + " is paused; slots can only migrate between running masters");
        target.resume();
        held.close();
        assertThat(reply(target, "GET", A)).isEqualTo("1");
    }

    @Test
    void shouldLeaveNoNetworkFaultWhenTheSlotCannotBeTaken() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.ALL_MOVED);
        target.crash();
        assertThatThrownBy(() -> held.advanceTo(ReshardStep.TAKEN)).hasMessageStartingWith(target.name() + " is down");

        assertThat(held.step()).isEqualTo(ReshardStep.ALL_MOVED);
        assertThat(cluster.network().faults()).isEmpty();
    }

    /** Checks that {@code owner} has both keys and that the slot is not migrating. */
    private void assertSoleOwner(ClusterNode owner) {
        assertThat(cluster.masterOf(A)).isSameAs(owner);
        assertThat(reply(owner, "MGET", A, B)).isEqualTo("[1, 2]");
        assertThat(cluster.masters().stream().mapToLong(ClusterNode::keyCount).sum())
                .isEqualTo(2);
        assertThat(cluster.masters())
                .noneMatch(node -> reply(node, "CLUSTER", "NODES").contains("[" + slot));
    }

    @Test
    void shouldMoveAllKeysWhenAnotherMigrationIsHalfDone() {
        source.execute("EXPIRE", A, "1000");
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        assertThat(cluster.reshard(A).to(third).slots()).isEqualTo(1);
        assertSoleOwner(third);
        assertThat((Long) third.execute("TTL", A)).isBetween(1L, 1000L);

        cluster.reshard(A).to(source, ReshardStep.HALF_MOVED);
        cluster.reshard(A).to(target, ReshardStep.OPENED).close();
        assertSoleOwner(target);
    }

    @Test
    void shouldPreferTheOwnersCopyOfAKey() {
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        source.execute("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE");
        source.execute("SET", A, "new");
        cluster.reshard(A).to(third);
        assertThat(reply(third, "MGET", A, B)).isEqualTo("[new, 2]");
    }

    @Test
    void shouldCancelTheMigrationWhenTheOwnerIsTheTarget() {
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        source.execute("CONFIG", "SET", "maxmemory", "1");
        assertThatThrownBy(() -> cluster.reshard(A).to(source)).hasMessageContaining("cannot take keys back");
        assertThat(reply(source, "GET", A)).isEqualTo(askTarget);
        assertThat(replyAfterAsking(target, "GET", A)).isEqualTo("1");

        source.execute("CONFIG", "SET", "maxmemory", "0");
        cluster.reshard(A).to(source);
        assertSoleOwner(source);
    }

    @Tag("slow")
    @Test
    void shouldReturnKeysWhenTheTargetIsRemoved() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.HALF_MOVED)) {
            cluster.removeNode(target);
            assertThat(held.isActive()).isFalse();
            assertThat(cluster.faults()).isEmpty();
        }
        assertSoleOwner(source);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReturnKeysWhenAFailedOverTargetIsRemoved(boolean ownerFailsOver) {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        cluster.await().replicated();
        int other = target.slots().get(0).first();
        if (ownerFailsOver) {
            source.crash();
            cluster.await().fastForward().masterOf(A).isNot(source);
        }
        target.crash();
        cluster.await().fastForward().masterOfSlot(other).isNot(target);

        cluster.removeNode(target);

        assertThat(held.isActive()).isFalse();
        assertSoleOwner(cluster.masterOf(A));
        assertThat(cluster.masterOf(A) == source).isNotEqualTo(ownerFailsOver);
    }

    @Test
    void shouldReturnAKeyThatWasRecreatedAfterExpiry() {
        source.execute("DEBUG", "SET-ACTIVE-EXPIRE", "0"); // The expired key stays in memory.
        source.execute("PEXPIRE", A, "10");
        cluster.reshard(A).to(target, ReshardStep.OPENED);
        cluster.clock().advance(Duration.ofMillis(20));
        assertThat(replyAfterAsking(target, "SET", A, "new")).isEqualTo("OK");

        cluster.reshard(A).to(source);

        assertThat(reply(source, "MGET", A, B)).isEqualTo("[new, 2]");
    }

    @Test
    void shouldFailWhenTheTargetCrashesBeforeKeysAreReturned() {
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        source.crash();
        source.restart(); // After a restart, it rejects writes for a while.
        target.disk().full(); // It will crash when it persists the takeover.
        cluster.replicasOf(third).get(0).execute("CLUSTER", "FAILOVER", "TAKEOVER");

        assertThatThrownBy(() -> cluster.reshard(A).to(source))
                .isInstanceOf(ClusterjarException.class)
                .hasMessageStartingWith(target.name() + " is down and may hold the only copy of keys in slot " + slot);
    }

    @Test
    void shouldLeaveNoKeysBehindWithANodeThatIsDown() {
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        cluster.await().replicated();
        int other = target.slots().get(0).first();
        target.crash();
        assertThatThrownBy(() -> cluster.reshard(A).to(third))
                .isInstanceOf(ClusterjarException.class)
                .hasMessageStartingWith(target.name() + " is down and may hold the only copy of keys in slot " + slot);

        cluster.await().fastForward().masterOfSlot(other).isNot(target);
        cluster.reshard(A).to(third);
        assertSoleOwner(third);
    }

    @Test
    void shouldCancelAHeldMigrationWhenReset() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.TAKEN);
        cluster.reset();
        assertThat(held.isActive()).isFalse();
        held.close();
        assertThat(cluster.masterOf(A)).isSameAs(source);
        assertThat(cluster.isConverged()).isTrue();
    }

    @Test
    void shouldMoveSlotsAndReportProgress() {
        List<ReshardProgress> updates = new ArrayList<>();
        int before = slotCount(source);
        ReshardProgress moved = cluster.reshard(10)
                .from(source, source)
                .onProgress(updates::add)
                .to(target);
        assertThat(updates).hasSize(10).last().isEqualTo(moved);
        assertThat(moved).hasToString("10 of 10 slots, " + moved.keys() + " keys");
        assertThat(slotCount(source)).isEqualTo(before - 10);
        assertThat(cluster.masterOfSlot(source.slots().get(0).first() - 1)).isSameAs(target);
        cluster.await().converged();
    }

    private static int slotCount(ClusterNode master) {
        return master.slots().stream().mapToInt(SlotRange::count).sum();
    }

    @Test
    void shouldRejectInvalidArguments() {
        ClusterNode replica = cluster.replicasOf(source).get(0);
        assertThatThrownBy(() -> cluster.reshard(0)).hasMessage("slots=0 is not within 1 to 16384");
        assertThatThrownBy(() -> cluster.reshard(A).to(replica)).hasMessageContaining("is a replica");
        assertThatThrownBy(() -> cluster.reshard(A).from(third).to(target))
                .hasMessageContaining("is owned by " + source);
        assertThatThrownBy(() -> cluster.reshard(5).from(target).to(target))
                .hasMessageContaining("must not also be a source");
        assertThatThrownBy(() -> cluster.reshard(16_000).from(source).to(target))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("slots=16000");
    }
}

package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
    private final String ask = "ASK " + slot + " " + target.address();
    private final String back = "MOVED " + slot + " " + source.address();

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

    private static String told(ClusterNode node, String... words) {
        try {
            return String.valueOf(node.execute(words));
        } catch (RedisErrorException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String toldWhenAsking(ClusterNode node, String... words) {
        try (LocalClient client = node.client()) {
            client.execute("ASKING");
            return String.valueOf(client.execute(words));
        } catch (RedisErrorException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void shouldSendOnOnlyForMissingKeysWhenTheSlotIsOpen() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.OPENED)) {
            assertThat(told(source, "GET", A)).isEqualTo("1");
            assertThat(told(source, "GET", MISSING)).isEqualTo(ask);
            assertThat(told(source, "MGET", A, MISSING)).startsWith("TRYAGAIN");
            assertThat(told(target, "GET", A)).isEqualTo(back);
            assertThat(toldWhenAsking(target, "GET", A)).isEqualTo("null");
            assertThat(held.keysMoved()).isZero();
        }
        assertThat(cluster.masterOf(A)).isSameAs(target);
    }

    @Test
    void shouldAskForPatienceWhenHalfOfTheKeysHaveMoved() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.HALF_MOVED)) {
            assertThat(held.keysMoved()).isEqualTo(1);
            assertThat(told(source, "GET", A)).isEqualTo(ask);
            assertThat(told(source, "GET", B)).isEqualTo("2");
            assertThat(told(source, "MGET", A, B)).startsWith("TRYAGAIN");
            assertThat(toldWhenAsking(target, "GET", A)).isEqualTo("1");
            assertThat(toldWhenAsking(target, "MGET", A, B)).startsWith("TRYAGAIN");
        }
        assertThat(told(target, "MGET", A, B)).isEqualTo("[1, 2]");
    }

    @Test
    void shouldSendOnForEveryKeyUntilTheTargetOwnsTheSlotForAll() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.ALL_MOVED)) {
            assertThat(told(source, "MGET", A, B)).isEqualTo(ask);
            assertThat(told(target, "MGET", A, B)).isEqualTo(back);
            assertThat(toldWhenAsking(target, "MGET", A, B)).isEqualTo("[1, 2]");

            held.advanceTo(ReshardStep.TAKEN);

            assertThat(told(source, "GET", A)).isEqualTo(ask);
            assertThat(told(third, "GET", A)).isEqualTo(back);
            assertThat(told(target, "MGET", A, B)).isEqualTo("[1, 2]");
        }
        String moved = "MOVED " + slot + " " + target.address();
        assertThat(told(source, "GET", A)).isEqualTo(moved);
        assertThat(told(third, "GET", A)).isEqualTo(moved);
        cluster.await().converged();
    }

    @Test
    void shouldTellWhereItStandsAndRefuseToGoBack() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.OPENED);
        assertThat(cluster.faults())
                .containsExactly("slot " + slot + " migrating to " + target.name() + ": open, no key has moved");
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
        assertThat(told(target, "MGET", A, B)).isEqualTo("[1, 2]");
    }

    @Test
    void shouldSayWhoIsDownAndGoOnWhenItIsBack() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.OPENED);
        target.pause();
        assertThatThrownBy(held::close)
                .isInstanceOf(ClusterjarException.class)
                .hasMessageStartingWith(target.name() + " is paused; slots can only migrate between running masters");
        target.resume();
        held.close();
        assertThat(told(target, "GET", A)).isEqualTo("1");
    }

    @Test
    void shouldLeaveNobodyMuteWhenTheSlotCannotBeTaken() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.ALL_MOVED);
        target.crash();
        assertThatThrownBy(() -> held.advanceTo(ReshardStep.TAKEN)).hasMessageStartingWith(target.name() + " is down");

        assertThat(held.step()).isEqualTo(ReshardStep.ALL_MOVED);
        assertThat(cluster.network().faults()).isEmpty();
    }

    /** Checks that {@code owner} has both keys and that the slot is not migrating. */
    private void assertAllIsWith(ClusterNode owner) {
        assertThat(cluster.masterOf(A)).isSameAs(owner);
        assertThat(told(owner, "MGET", A, B)).isEqualTo("[1, 2]");
        assertThat(cluster.masters().stream().mapToLong(ClusterNode::keyCount).sum())
                .isEqualTo(2);
        assertThat(cluster.masters())
                .noneMatch(node -> told(node, "CLUSTER", "NODES").contains("[" + slot));
    }

    @Test
    void shouldTakeAllKeysAlongWhenHalfOfThemHadGoneElsewhere() {
        source.execute("EXPIRE", A, "1000");
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        assertThat(cluster.reshard(A).to(third).slots()).isEqualTo(1);
        assertAllIsWith(third);
        assertThat((Long) third.execute("TTL", A)).isBetween(1L, 1000L);

        cluster.reshard(A).to(source, ReshardStep.HALF_MOVED);
        cluster.reshard(A).to(target, ReshardStep.OPENED).close();
        assertAllIsWith(target);
    }

    @Test
    void shouldTakeWhatTheOwnerHasForNewerThanWhatHadGoneElsewhere() {
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        source.execute("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE");
        source.execute("SET", A, "new");
        cluster.reshard(A).to(third);
        assertThat(told(third, "MGET", A, B)).isEqualTo("[new, 2]");
    }

    @Test
    void shouldCallItOffWhenTheOwnerIsTheTarget() {
        cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        source.execute("CONFIG", "SET", "maxmemory", "1");
        assertThatThrownBy(() -> cluster.reshard(A).to(source)).hasMessageContaining("cannot take keys back");
        assertThat(told(source, "GET", A)).isEqualTo(ask);
        assertThat(toldWhenAsking(target, "GET", A)).isEqualTo("1");

        source.execute("CONFIG", "SET", "maxmemory", "0");
        cluster.reshard(A).to(source);
        assertAllIsWith(source);
    }

    @Test
    void shouldGiveKeysBackWhenTheirTargetLeaves() {
        try (Resharding held = cluster.reshard(A).to(target, ReshardStep.HALF_MOVED)) {
            cluster.removeNode(target);
            assertThat(held.isActive()).isFalse();
            assertThat(cluster.faults()).isEmpty();
        }
        assertAllIsWith(source);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveKeysBackWhenTheirTargetLeavesWhosePlaceIsTaken(boolean soIsTheOwners) {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.HALF_MOVED);
        cluster.await().replicated();
        int other = target.slots().get(0).first();
        if (soIsTheOwners) {
            source.crash();
            cluster.await().fastForward().masterOf(A).isNot(source);
        }
        target.crash();
        cluster.await().fastForward().masterOfSlot(other).isNot(target);

        cluster.removeNode(target);

        assertThat(held.isActive()).isFalse();
        assertAllIsWith(cluster.masterOf(A));
        assertThat(cluster.masterOf(A) == source).isNotEqualTo(soIsTheOwners);
    }

    @Test
    void shouldBringAKeyHomeThatWasWrittenAnewWhenItsOldSelfHadExpired() {
        source.execute("DEBUG", "SET-ACTIVE-EXPIRE", "0"); // The expired key stays in memory.
        source.execute("PEXPIRE", A, "10");
        cluster.reshard(A).to(target, ReshardStep.OPENED);
        cluster.clock().advance(Duration.ofMillis(20));
        assertThat(toldWhenAsking(target, "SET", A, "new")).isEqualTo("OK");

        cluster.reshard(A).to(source);

        assertThat(told(source, "MGET", A, B)).isEqualTo("[new, 2]");
    }

    @Test
    void shouldNotCallASlotWholeWhoseKeysGoDownBeforeTheyAreHome() {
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
        assertAllIsWith(third);
    }

    @Test
    void shouldForgetWhatIsHeldWhenAllBeginsAnew() {
        Resharding held = cluster.reshard(A).to(target, ReshardStep.TAKEN);
        cluster.reset();
        assertThat(held.isActive()).isFalse();
        held.close();
        assertThat(cluster.masterOf(A)).isSameAs(source);
        assertThat(cluster.isConverged()).isTrue();
    }

    @Test
    void shouldMoveSomeSlotsAndTellHowFarItIs() {
        List<ReshardProgress> heard = new ArrayList<>();
        int before = slotCount(source);
        ReshardProgress moved =
                cluster.reshard(10).from(source, source).onProgress(heard::add).to(target);
        assertThat(heard).hasSize(10).last().isEqualTo(moved);
        assertThat(moved).hasToString("10 of 10 slots, " + moved.keys() + " keys");
        assertThat(slotCount(source)).isEqualTo(before - 10);
        assertThat(cluster.masterOfSlot(source.slots().get(0).first() - 1)).isSameAs(target);
        cluster.await().converged();
    }

    private static int slotCount(ClusterNode master) {
        return master.slots().stream().mapToInt(SlotRange::count).sum();
    }

    @Test
    void shouldRefuseWhatCannotBe() {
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

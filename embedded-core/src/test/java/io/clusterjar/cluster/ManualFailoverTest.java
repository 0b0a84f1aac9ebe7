package io.clusterjar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cluster.BusWorld.Member;
import org.junit.jupiter.api.Test;

class ManualFailoverTest {
    private final BusWorld world = new BusWorld();

    private Member member(int i) {
        return world.members.get(i);
    }

    @Test
    void shouldSwapRolesWhenAnOperatorFailsOver() {
        world.cluster(3, 1);
        member(0).offset = 500;
        member(3).offset = 400;
        member(3).brain.failOver(false, world.nowMs);
        world.run(300);
        assertThat(member(0).pausedUntilMs).isGreaterThan(world.nowMs);
        assertThat(member(3).self().isReplica()).isTrue();

        member(3).offset = 500;
        assertThat(world.runUntil(2000, () -> member(0).self().isReplica())).isTrue();
        assertThat(member(3).self().isMaster()).isTrue();
        assertThat(member(0).pausedUntilMs).isZero();
        assertThat(member(0).self().master()).isEqualTo(member(0).lookup(member(3)));
        assertThat(member(3).brain.manualFailover().active()).isFalse();
    }

    @Test
    void shouldGiveUpTheManualFailoverWhenItsTimeIsOver() {
        world.cluster(3, 1);
        member(0).offset = 500;
        member(3).brain.failOver(false, world.nowMs);
        world.run(300);
        assertThat(member(0).brain.manualFailover().active()).isTrue();
        world.run(6000);

        assertThat(member(0).brain.manualFailover().active()).isFalse();
        assertThat(member(0).pausedUntilMs).isZero();
        assertThat(member(3).self().isReplica()).isTrue();
    }

    @Test
    void shouldTakeOverWithoutVotesWhenOrdered() {
        world.cluster(3, 1);
        member(0).crash();
        member(1).crash();
        world.run(5000);
        member(3).brain.takeOver(world.nowMs);
        member(4).brain.takeOver(world.nowMs);
        world.run(8000);

        assertThat(member(2).brain.state().owner(0)).isEqualTo(member(2).lookup(member(3)));
        assertThat(member(2).brain.state().ok()).isTrue();
        assertThat(member(3).self().configEpoch()).isNotEqualTo(member(4).self().configEpoch());
    }
}

package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.cluster.SimulatedBus.FakeNode;
import org.junit.jupiter.api.Test;

class ManualFailoverTest {
    private final SimulatedBus bus = new SimulatedBus();

    private FakeNode member(int i) {
        return bus.nodes.get(i);
    }

    @Test
    void shouldSwapRolesWhenAnOperatorFailsOver() {
        bus.formCluster(3, 1);
        member(0).offset = 500;
        member(3).offset = 400;
        member(3).stateMachine.startManualFailover(false, bus.nowMs);
        bus.run(300);
        assertThat(member(0).pausedUntilMs).isGreaterThan(bus.nowMs);
        assertThat(member(3).self().isReplica()).isTrue();

        member(3).offset = 500;
        assertThat(bus.runUntil(2000, () -> member(0).self().isReplica())).isTrue();
        assertThat(member(3).self().isMaster()).isTrue();
        assertThat(member(0).pausedUntilMs).isZero();
        assertThat(member(0).self().master()).isEqualTo(member(0).lookup(member(3)));
        assertThat(member(3).stateMachine.manualFailover().isActive()).isFalse();
    }

    @Test
    void shouldAbortWhenTheManualFailoverTimesOut() {
        bus.formCluster(3, 1);
        member(0).offset = 500;
        member(3).stateMachine.startManualFailover(false, bus.nowMs);
        bus.run(300);
        assertThat(member(0).stateMachine.manualFailover().isActive()).isTrue();
        bus.run(6000);

        assertThat(member(0).stateMachine.manualFailover().isActive()).isFalse();
        assertThat(member(0).pausedUntilMs).isZero();
        assertThat(member(3).self().isReplica()).isTrue();
    }

    @Test
    void shouldTakeOverWithoutVotes() {
        bus.formCluster(3, 1);
        member(0).crash();
        member(1).crash();
        bus.run(5000);
        member(3).stateMachine.takeOver(bus.nowMs);
        member(4).stateMachine.takeOver(bus.nowMs);
        bus.run(8000);

        assertThat(member(2).stateMachine.state().owner(0)).isEqualTo(member(2).lookup(member(3)));
        assertThat(member(2).stateMachine.state().ok()).isTrue();
        assertThat(member(3).self().configEpoch()).isNotEqualTo(member(4).self().configEpoch());
    }
}

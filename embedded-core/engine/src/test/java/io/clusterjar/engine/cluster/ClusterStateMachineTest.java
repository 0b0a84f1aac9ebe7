package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.cluster.SimulatedBus.FakeNode;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterStateMachineTest {
    private final SimulatedBus bus = new SimulatedBus();

    private FakeNode member(int i) {
        return bus.nodes.get(i);
    }

    private void converge(int count) {
        assertThat(bus.runUntil(
                        30_000,
                        () -> bus.nodes.stream()
                                .filter(m -> m.up)
                                .allMatch(m -> m.stateMachine.state().ok())))
                .isTrue();
        assertThat(bus.nodes).hasSizeGreaterThanOrEqualTo(count);
    }

    @Test
    void shouldFormAFullMeshWhenAllMeetOneNode() {
        bus.formCluster(3, 1);

        for (FakeNode m : bus.nodes) {
            assertThat(m.stateMachine.state().nodes()).hasSize(6);
            assertThat(m.stateMachine.state().size()).isEqualTo(3);
            assertThat(m.self().ip()).isEqualTo(m.ip);
            assertThat(m.stateMachine.state().currentEpoch()).isEqualTo(6);
            for (FakeNode other : bus.nodes) {
                assertThat(m.lookup(other).shardId()).isEqualTo(other.self().shardId());
                assertThat(m.lookup(other).ip()).isEqualTo(other.ip);
            }
        }
        assertThat(member(3).masterAddress).isEqualTo("10.0.0.1:7000");
        assertThat(member(3).self().shardId()).isEqualTo(member(0).self().shardId());
    }

    @Test
    void shouldRetrySavingAfterOutOfMemory() {
        bus.formCluster(3, 0);
        FakeNode starved = member(0);
        int saves = starved.saves;
        starved.outOfMemory = true;
        starved.stateMachine.state().defer(ClusterTodo.SAVE);
        starved.stateMachine.runDeferred(bus.nowMs);
        assertThat(starved.outOfMemory).isFalse();
        assertThat(starved.saves).isEqualTo(saves + 1);
    }

    @Test
    void shouldElectTheReplicaWhenItsMasterCrashes() {
        bus.formCluster(3, 1);
        long crashed = bus.nowMs;
        member(0).crash();

        assertThat(bus.runUntil(10_000, () -> member(3).self().isMaster())).isTrue();
        // next ping, node timeout, gossip to a majority, then an election delay of 500 to 1000 ms
        assertThat(bus.nowMs - crashed).isBetween(2500L, 6000L);
        assertThat(member(3).self().slots().count()).isEqualTo(5461);
        assertThat(member(3).self().configEpoch()).isEqualTo(7);
        assertThat(member(3).masterAddress).isNull();
        bus.run(500);
        for (int i : List.of(1, 2, 4, 5)) {
            assertThat(member(i).stateMachine.state().ok()).isTrue();
            assertThat(member(i).stateMachine.state().owner(0))
                    .isEqualTo(member(i).lookup(member(3)));
        }
    }

    @Test
    void shouldNotStandForElectionBeforeTheSnapshotIsLoaded() {
        bus.formCluster(3, 1);
        member(3).loading = true;
        member(0).crash();
        bus.run(15_000);
        assertThat(member(3).self().isReplica()).isTrue();

        member(3).loading = false;
        assertThat(bus.runUntil(10_000, () -> member(3).self().isMaster())).isTrue();
    }

    @Test
    void shouldPreferTheReplicaWithMoreDataWhenSeveralStand() {
        bus.formCluster(3, 2);
        member(3).offset = 100;
        member(6).offset = 900;
        bus.run(5000);
        member(0).crash();

        assertThat(bus.runUntil(
                        10_000,
                        () -> member(3).self().isMaster() || member(6).self().isMaster()))
                .isTrue();
        assertThat(member(6).self().isMaster()).isTrue();
        bus.run(2000);
        assertThat(member(3).self().master()).isEqualTo(member(3).lookup(member(6)));
        assertThat(member(3).masterAddress).isEqualTo("10.0.0.7:7000");
    }

    @Test
    void shouldMakeTheOldMasterAReplicaWhenItComesBack() {
        bus.formCluster(3, 1);
        member(0).crash();
        assertThat(bus.runUntil(10_000, () -> member(3).self().isMaster())).isTrue();
        member(0).restart();
        assertThat(member(0).stateMachine.state().ok()).isFalse();

        assertThat(bus.runUntil(10_000, () -> member(0).self().isReplica())).isTrue();
        assertThat(member(0).masterAddress).isEqualTo("10.0.0.4:7000");
        converge(6);
        bus.run(5000);
        assertThat(member(3).lookup(member(0)).isReplica()).isTrue();
    }

    /** Each {@code nodes.conf} records a ping that was pending at the time of the crash. */
    @Test
    void shouldSuspectNoNodeWhenAllRestartTogether() {
        bus.formCluster(3, 0);
        bus.nodes.forEach(FakeNode::crash);
        for (FakeNode m : bus.nodes) {
            String file = new String(m.disk, StandardCharsets.ISO_8859_1);
            m.disk = file.replaceAll("master - \\d+", "master - 1").getBytes(StandardCharsets.ISO_8859_1);
            m.restart();
            m.stateMachine.membership().startConverged(bus.nowMs);
        }
        assertThat(bus.runUntil(
                        10_000,
                        () -> bus.nodes.stream()
                                .flatMap(m -> m.stateMachine.state().nodes().stream())
                                .anyMatch(node -> node.hasFlag(NodeFlag.PFAIL | NodeFlag.FAIL))))
                .isFalse();
    }

    @Test
    void shouldStopServingWhenCutOffWithAMinority() {
        bus.formCluster(3, 1);
        FakeNode isolated = member(0);
        for (FakeNode other : bus.nodes) {
            if (other != isolated) {
                isolated.partitionFrom(other);
            }
        }
        assertThat(bus.runUntil(10_000, () -> !isolated.stateMachine.state().ok()))
                .isTrue();
        assertThat(bus.runUntil(10_000, () -> member(3).self().isMaster())).isTrue();
        isolated.keys.put(1, 5);

        isolated.heal();
        assertThat(bus.runUntil(20_000, () -> isolated.self().isReplica())).isTrue();
        assertThat(isolated.self().master()).isEqualTo(isolated.lookup(member(3)));
        converge(6);
    }

    @Test
    void shouldWaitBeforeServingWhenAMasterRejoinsTheMajority() {
        bus.formCluster(3, 0);
        FakeNode isolated = member(0);
        isolated.partitionFrom(member(1));
        isolated.partitionFrom(member(2));
        bus.run(10_000);

        isolated.heal();
        assertThat(bus.runUntil(
                        10_000,
                        () -> isolated.stateMachine.state().nodes().stream()
                                .anyMatch(node -> !node.hasFlag(NodeFlag.MYSELF | NodeFlag.PFAIL | NodeFlag.FAIL))))
                .isTrue();

        assertThat(bus.runUntil(bus.nodeTimeoutMs * 3 / 4, isolated.stateMachine.state()::ok))
                .as("serves before a newer configuration could arrive")
                .isFalse();
        assertThat(bus.runUntil(bus.nodeTimeoutMs / 2, isolated.stateMachine.state()::ok))
                .isTrue();
    }

    @Test
    void shouldNotElectWhenTheMajorityOfMastersIsGone() {
        bus.formCluster(3, 1);
        member(0).crash();
        member(1).crash();
        bus.run(30_000);

        assertThat(member(3).self().isReplica()).isTrue();
        assertThat(member(4).self().isReplica()).isTrue();
        assertThat(member(2).stateMachine.state().ok()).isFalse();
    }

    @Test
    void shouldNotVoteTwiceInAnEpochWhenRestartedAfterTheVote() {
        bus.formCluster(3, 2);
        member(0).crash();
        assertThat(bus.runUntil(10_000, () -> member(1).log.stream().anyMatch(s -> s.startsWith("voted"))))
                .isTrue();
        long epoch = member(1).stateMachine.state().lastVoteEpoch();
        member(1).crash();
        member(1).restart();

        assertThat(member(1).stateMachine.state().lastVoteEpoch())
                .isEqualTo(epoch)
                .isEqualTo(10);
    }

    @Test
    void shouldBarTheReplicaWhenItsDataIsTooOld() {
        bus.formCluster(3, 1);
        member(3).silenceMs = 10_000 + 2000 * 10 + 2000 + 1;
        member(0).crash();
        bus.run(15_000);

        assertThat(member(3).self().isReplica()).isTrue();
        assertThat(member(3).log).contains("barred data is too old");
        bus.validityFactor = 0;
        assertThat(bus.runUntil(10_000, () -> member(3).self().isMaster())).isTrue();
    }

    @Test
    void shouldResolveACollisionWhenTwoMastersHaveTheSameEpoch() {
        bus.formCluster(3, 0);
        for (FakeNode m : bus.nodes) {
            m.stateMachine.state().configEpoch(m.self(), 50);
            m.stateMachine.state().currentEpoch(50);
        }
        bus.run(30_000);

        assertThat(bus.nodes.stream().map(m -> m.self().configEpoch()).distinct())
                .hasSize(3);
    }

    @Test
    void shouldPropagateClusterForget() {
        bus.formCluster(3, 1);
        FakeNode gone = member(5);
        gone.crash();
        bus.run(100);
        member(0).stateMachine.membership().forget(member(0).lookup(gone), bus.nowMs);
        bus.run(20_000);

        for (int i = 0; i < 5; i++) {
            assertThat(member(i).stateMachine.state().lookup(gone.id())).isNull();
        }
    }

    @Test
    void shouldMigrateAReplicaToAnOrphanedMaster() {
        bus.formCluster(3, 1);
        FakeNode spare = bus.addNode();
        spare.stateMachine.membership().meet("10.0.0.1", 7000, 17000, bus.nowMs);
        assertThat(bus.runUntil(10_000, () -> spare.isConverged(7))).isTrue();
        spare.stateMachine.membership().replicate(spare.lookup(member(0)));
        bus.run(5000);
        member(4).crash();

        assertThat(bus.runUntil(
                        30_000,
                        () -> member(3).self().master() == member(3).lookup(member(1))
                                || spare.self().master() == spare.lookup(member(1))))
                .isTrue();
    }

    @Test
    void shouldDeleteKeysOfALostSlotWhenAnotherClaimsItWithAGreaterEpoch() {
        bus.formCluster(3, 0);
        FakeNode claimant = member(2);
        member(0).keys.put(0, 3);
        claimant.stateMachine.state().unassignSlot(0);
        claimant.stateMachine.state().assignSlot(0, claimant.self());
        claimant.stateMachine.state().bumpEpochWithoutConsensus();
        claimant.stateMachine
                .state()
                .configEpoch(claimant.self(), claimant.stateMachine.state().nextEpoch());
        bus.run(5000);

        assertThat(member(0).stateMachine.state().owner(0)).isEqualTo(member(0).lookup(claimant));
        assertThat(member(0).keys).doesNotContainKey(0);
    }

    @Test
    void shouldCorrectAStaleClaimWhenItsOwnerHasASmallerEpoch() {
        bus.formCluster(3, 0);
        FakeNode stale = member(0);
        FakeNode newer = member(2);
        stale.stateMachine.state().unassignSlot(10_000);
        KnownNode owner = stale.lookup(member(1));
        assertThat(owner.hasFlag(NodeFlag.MASTER)).isTrue();
        stale.stateMachine.state().assignSlot(10_000, stale.self());
        bus.run(10_000);

        assertThat(newer.stateMachine.state().owner(10_000)).isEqualTo(newer.lookup(member(1)));
        assertThat(stale.stateMachine.state().owner(10_000)).isEqualTo(owner);
    }

    @Test
    void shouldDeliverPublishedMessages() {
        bus.formCluster(3, 1);
        member(0).stateMachine.membership().publish("news".getBytes(), "hi".getBytes(), false);
        member(0).stateMachine.membership().publish("own".getBytes(), "x".getBytes(), true);
        bus.run(100);

        assertThat(member(1).log).contains("news=hi").doesNotContain("shard own=x");
        assertThat(member(3).log).contains("news=hi", "shard own=x");
    }

    @Test
    void shouldLeaveNoLargeBufferBehindWhenALongMessageIsSent() {
        bus.formCluster(3, 0);
        member(0).stateMachine.membership().publish(new byte[] {'c'}, new byte[1 << 20], false);
        assertThat(member(0).links).anyMatch(link -> link.bufferBytes > 1 << 20);
        bus.run(5000);
        assertThat(member(0).links).isNotEmpty().allMatch(link -> link.bufferBytes < 1 << 17);
    }

    @Test
    void shouldAdoptTheShardIdWhenReplicatingRightAfterJoining() {
        bus.formCluster(3, 0);
        FakeNode late = bus.addNode();
        late.stateMachine.membership().meet("10.0.0.1", 7000, 17000, bus.nowMs);
        String master = member(2).id();
        assertThat(bus.runUntil(5000, () -> late.stateMachine.state().lookup(master) != null))
                .isTrue();
        late.stateMachine.membership().replicate(late.lookup(member(2)));
        late.stateMachine.runDeferred(bus.nowMs);
        bus.run(10_000);
        for (FakeNode m : bus.nodes) {
            assertThat(m.lookup(late).shardId()).isEqualTo(member(2).self().shardId());
        }
    }

    @Test
    void shouldTimeOutAnUnansweredHandshake() {
        FakeNode isolated = bus.addNode();
        assertThat(isolated.stateMachine.membership().meet("10.0.0.200", 7000, 17000, bus.nowMs))
                .isTrue();
        assertThat(isolated.stateMachine.membership().meet("10.0.0.200", 7000, 17000, bus.nowMs))
                .isFalse();
        bus.run(1000);
        assertThat(isolated.stateMachine.state().nodes()).hasSize(2);
        bus.run(1500);
        assertThat(isolated.stateMachine.state().nodes()).hasSize(1);
    }

    @Test
    void shouldNotReaddAForgottenNodeThatKeepsPinging() {
        FakeNode known = bus.addNode();
        FakeNode newcomer = bus.addNode();
        newcomer.stateMachine.membership().meet(known.ip, 7000, 17000, bus.nowMs);
        bus.run(1000);
        assertThat(known.stateMachine.state().nodes()).hasSize(2);
        known.stateMachine.membership().forget(known.lookup(newcomer), bus.nowMs);
        bus.run(30_000);

        assertThat(known.stateMachine.state().nodes()).hasSize(1);
    }

    @Test
    void shouldLoseTheAddressWhenAnotherNodeAnswersThere() {
        bus.formCluster(3, 0);
        FakeNode gone = member(2);
        String id = gone.id();
        gone.crash();
        gone.disk = null;
        gone.stateMachine = ClusterStateMachine.create(gone, gone, gone, SimulatedBus.random(99), bus.nowMs);
        gone.start();
        bus.run(500);

        KnownNode seen = member(0).stateMachine.state().lookup(id);
        assertThat(seen.hasFlag(NodeFlag.NOADDR)).isTrue();
        assertThat(seen.ip()).isEmpty();
        assertThat(gone.stateMachine.state().nodes()).hasSize(1);
    }

    @Test
    void shouldFollowANodeToItsNewAddressWhenItRestartsElsewhere() {
        bus.formCluster(3, 1);
        FakeNode moved = member(0);
        moved.crash();
        moved.ip = "10.0.0.77";
        moved.restart();
        bus.run(1000);

        for (int i : List.of(1, 2, 3, 4, 5)) {
            assertThat(member(i).lookup(moved).ip()).isEqualTo("10.0.0.77");
        }
        assertThat(member(3).masterAddress).isEqualTo("10.0.0.77:7000");
    }

    @Test
    void shouldCloseALinkWhenTooMuchIsQueuedOnIt() {
        bus.formCluster(3, 0);
        FakeNode slow = member(0);
        slow.queuedBytes = 2000;
        bus.run(1000);
        assertThat(slow.stateMachine.membership().counters().bufferLimitExceeded())
                .isZero();
        slow.sendBufferLimitBytes = 1999;
        bus.run(100);

        assertThat(slow.stateMachine.membership().counters().bufferLimitExceeded())
                .isGreaterThanOrEqualTo(2);
        slow.queuedBytes = 0;
        bus.run(1000);
        assertThat(slow.lookup(member(1)).link()).isNotNull();
    }

    @Test
    void shouldVoteOncePerEpoch() {
        bus.formCluster(3, 2);
        for (int round = 0; round < 3; round++) {
            bus.run(10_000);
        }
        member(0).crash();
        bus.runUntil(
                10_000, () -> member(3).self().isMaster() || member(6).self().isMaster());
        bus.run(1000);

        for (int i : List.of(1, 2)) {
            List<String> votes =
                    member(i).log.stream().filter(s -> s.startsWith("voted")).toList();
            assertThat(votes).doesNotHaveDuplicates();
        }
        assertThat(member(3).self().isMaster() && member(6).self().isMaster()).isFalse();
    }

    @Test
    void shouldPersistAVoteBeforeSendingIt() {
        bus.formCluster(3, 1);
        member(0).crash();
        assertThat(bus.runUntil(10_000, () -> member(1).log.contains("voted 7")))
                .isTrue();
        assertThat(new String(member(1).disk)).endsWith("lastVoteEpoch 7\n");
        assertThat(member(3).self().isReplica()).isTrue(); // the vote is still in flight
    }
}

package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SplitBrainTest {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(15);

    /**
     * Every node is pinged at least once per half node timeout. The last ping may have been just before the partition.
     */
    private static final Duration PING_INTERVAL = NODE_TIMEOUT.dividedBy(2);

    private static final Duration SUSPECTED_AFTER_AT_MOST = NODE_TIMEOUT.plus(PING_INTERVAL);

    /** The nodes and the sample both poll every 100 ms, so each can be one tick late. */
    private static final Duration TICK_SLACK = Duration.ofMillis(200);

    /** A replica starts its election 500 ms to 1 s after its master is marked as FAIL. */
    private static final Duration CANDIDATE_AFTER_AT_MOST = Duration.ofSeconds(1);

    private static final Duration MAX_LAG = Duration.ofSeconds(10);

    /** Replicas acknowledge once per second, masters check the lag once per second, and both count whole seconds. */
    private static final Duration SECOND = Duration.ofSeconds(1);

    private SplitBrainDemo.Outcome byDefault;
    private SplitBrainDemo.Outcome guarded;

    @BeforeAll
    void runScenarios() {
        byDefault = SplitBrainDemo.runScenario(0, CapturedOutput.discard());
        guarded = SplitBrainDemo.runScenario(1, CapturedOutput.discard());
    }

    @Test
    void shouldUseTheSameNamesInOutputAndTimeline(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("split-brain.html");
        CapturedOutput out = new CapturedOutput();

        assertThat(SplitBrainDemo.run(page, out.stream())).isTrue();

        String[] shared = {"node-2", "node-5", "client-a", "client-b", "acknowledged writes lost"};
        assertThat(out.text()).contains(shared).containsSubsequence(page.toString(), "VERDICT");
        assertThat(Files.readString(page)).contains(shared);
    }

    @Test
    void shouldLoseExactlyWhatWasWrittenToTheMinorityWhenItHeals() {
        assertThat(byDefault.acceptedAfterCut()).isPositive();
        assertThat(byDefault.lost()).isEqualTo(byDefault.acceptedAfterCut());
        assertThat(byDefault.onlyThoseAfterCut()).isTrue();
        assertThat(byDefault.oldMasterIsReplica()).isTrue();
        assertThat(byDefault.asExpected()).isTrue();
    }

    @Test
    void shouldRejectWritesInTheMinorityAfterTheNodeTimeout() {
        assertThat(byDefault.rejection()).isEqualTo("CLUSTERDOWN The cluster is down");
        assertThat(byDefault.stoppedAfter()).isBetween(NODE_TIMEOUT, SUSPECTED_AFTER_AT_MOST.plus(TICK_SLACK));
    }

    @Test
    void shouldElectTheReplicaWhenTheMajorityAgreesOnTheFailure() {
        Duration agreed = SUSPECTED_AFTER_AT_MOST.plus(PING_INTERVAL);
        Duration atMost = agreed.plus(CANDIDATE_AFTER_AT_MOST).plus(TICK_SLACK);

        assertThat(byDefault.electedAfter()).isBetween(NODE_TIMEOUT, atMost);
        assertThat(guarded.electedAfter()).isBetween(NODE_TIMEOUT, atMost);
    }

    @Test
    void shouldRejectWritesEarlierWithMinReplicasToWrite() {
        assertThat(guarded.rejection()).isEqualTo("NOREPLICAS Not enough good replicas to write.");
        assertThat(guarded.stoppedAfter())
                .isBetween(
                        MAX_LAG.minus(SECOND),
                        MAX_LAG.plus(SECOND.multipliedBy(3)).plus(TICK_SLACK));
        assertThat(guarded.stoppedAfter()).isLessThan(byDefault.stoppedAfter());
    }

    @Test
    void shouldLoseFewerWritesButStillSomeWithMinReplicasToWrite() {
        assertThat(guarded.lost()).isPositive().isLessThan(byDefault.lost()).isEqualTo(guarded.acceptedAfterCut());
        assertThat(guarded.onlyThoseAfterCut()).isTrue();
        assertThat(guarded.oldMasterIsReplica()).isTrue();
    }
}

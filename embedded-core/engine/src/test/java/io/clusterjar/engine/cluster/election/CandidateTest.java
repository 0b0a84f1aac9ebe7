package io.clusterjar.engine.cluster.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidateTest {
    private static final long START_MS = 1_000_000;
    private static final int JITTER_MS = 123;

    private final FakeElectionContext cluster = new FakeElectionContext();
    private final List<String> barred = new ArrayList<>();
    private final ElectionTrace trace = new ElectionTrace() {
        @Override
        public void onElectionBlocked(String reason) {
            barred.add(reason);
        }
    };
    private final ManualFailover manual = new ManualFailover(cluster, cluster, trace);
    private final Candidate candidate = new Candidate(cluster, cluster, manual, trace, new FixedRandom());

    private static final class FixedRandom implements RandomSource {
        @Override
        public long nextLong() {
            return JITTER_MS;
        }

        @Override
        public int nextInt(int bound) {
            return JITTER_MS % bound;
        }

        @Override
        public double nextDouble() {
            return 0.5;
        }

        @Override
        public RandomSource fork(String purpose) {
            return this;
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8, 6, 1", "VALKEY_8_1, 5, 1", "VALKEY_8_1, 6, 2"})
    void shouldStandAgainByVersionWhenAnotherMasterWinsItsEpoch(ServerProfile profile, long wonEpoch, int elections) {
        cluster.profile = profile;
        candidate.advance(START_MS);
        candidate.advance(START_MS + 1000); // requests votes in epoch 6
        candidate.onNewConfigEpoch(wonEpoch);
        candidate.advance(START_MS + 1000);
        candidate.advance(START_MS + 2000);

        assertThat(cluster.actions).filteredOn("ask"::equals).hasSize(elections);
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8, 1", "VALKEY_8_1, 2"})
    void shouldStandAgainByVersionWhenItsNewMasterFailsToo(ServerProfile profile, int elections) {
        cluster.profile = profile;
        candidate.advance(START_MS);
        candidate.advance(START_MS + 1000);
        candidate.onMasterChanged();
        candidate.advance(START_MS + 1000);
        candidate.advance(START_MS + 2000);

        assertThat(cluster.actions).filteredOn("ask"::equals).hasSize(elections);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # profile, node timeout, rank, shard rank, offset, siblings see the FAIL, delay
            REDIS_8_8,   3000, 0, 0, 0, true,   623
            VALKEY_8_1,  3000, 0, 0, 0, true,   623
            VALKEY_8_1,  3000, 0, 0, 9, true,   623
            VALKEY_8_1,  3000, 1, 3, 9, true,  3123
            VALKEY_9_1,  3000, 0, 0, 9, true,     0
            VALKEY_9_1,  3000, 0, 0, 9, false,  123
            VALKEY_9_1,  3000, 0, 0, 0, true,   623
            VALKEY_9_1,  3000, 1, 0, 9, true,   323
            VALKEY_9_1,  3000, 0, 1, 9, true,   223
            VALKEY_9_1,  3000, 1, 3, 0, true,  1123
            VALKEY_9_1, 60000, 1, 3, 9, true,  3123
            """)
    void shouldDelayItsElectionByVersionWhenTheMasterFails(
            ServerProfile profile, long timeoutMs, int rank, int shardRank, long offset, boolean agreed, long delayMs) {
        cluster.profile = profile;
        cluster.nodeTimeoutMs = timeoutMs;
        cluster.rank = rank;
        cluster.shardRank = shardRank;
        cluster.offset = offset;
        cluster.siblingsSeeMasterFailed = agreed;
        candidate.advance(START_MS);

        assertThat(delayUntilRequestMs()).isEqualTo(delayMs);
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8, 2623", "VALKEY_8_1, 1623", "VALKEY_9_1, 323"})
    void shouldShortenItsDelayByVersionWhenItsRankImproves(ServerProfile profile, long delayMs) {
        cluster.profile = profile;
        cluster.nodeTimeoutMs = 3000;
        cluster.rank = 2;
        candidate.advance(START_MS);
        cluster.rank = 1;

        assertThat(delayUntilRequestMs()).isEqualTo(delayMs);
    }

    @ParameterizedTest
    @CsvSource({"VALKEY_8_1, 623", "VALKEY_9_1, 0"})
    void shouldStopWaitingByVersionWhenTheLastSiblingReportsTheFailure(ServerProfile profile, long delayMs) {
        cluster.profile = profile;
        candidate.advance(START_MS);
        cluster.siblingsSeeMasterFailed = true;

        assertThat(delayUntilRequestMs()).isEqualTo(delayMs);
    }

    private long delayUntilRequestMs() {
        for (long delayMs = 0; delayMs < 10_000; delayMs++) {
            candidate.advance(START_MS + delayMs);
            if (cluster.actions.contains("ask")) {
                return delayMs;
            }
        }
        throw new AssertionError("No vote request within 10 seconds");
    }

    @Test
    void shouldRequestVotesAfterItsDelayAndWinWithAMajority() {
        candidate.advance(START_MS);
        assertThat(cluster.actions).containsExactly("announce");
        candidate.advance(START_MS + 500 + JITTER_MS - 1);
        assertThat(cluster.actions).containsExactly("announce");
        candidate.advance(START_MS + 500 + JITTER_MS);
        assertThat(cluster.actions).containsExactly("announce", "save 0", "ask");
        candidate.onVote("a", 6);
        candidate.onVote("b", 5);
        candidate.advance(START_MS + 700);
        assertThat(cluster.actions).doesNotContain("promote 6");
        candidate.onVote("c", 6);
        candidate.advance(START_MS + 700);
        assertThat(cluster.actions).containsExactly("announce", "save 0", "ask", "promote 6");
    }

    @Test
    void shouldWinOnceWithTheSameVotesWhenAWinnerBecomesAReplicaAgain() {
        candidate.advance(START_MS);
        candidate.advance(START_MS + 500 + JITTER_MS);
        candidate.onVote("a", 6);
        candidate.onVote("b", 6);
        candidate.advance(START_MS + 700);
        assertThat(cluster.actions).endsWith("promote 6");

        candidate.advance(START_MS + 800); // the fake still reports a replica of a failed master
        candidate.onVote("c", 6);
        candidate.advance(START_MS + 900);

        assertThat(cluster.actions).containsOnlyOnce("promote 6").endsWith("promote 6");
    }

    @ParameterizedTest
    @CsvSource({"false, 8000, 1", "false, 8001, 2", "true, 100, 2"})
    void shouldWaitExceptOnASiteWhenAWinnerStandsAgain(boolean site, long afterMs, int elections) {
        cluster.site = site;
        long requestedMs = START_MS + 500 + JITTER_MS;
        candidate.advance(START_MS);
        candidate.advance(requestedMs);
        candidate.onVote("a", 6);
        candidate.onVote("b", 6);
        candidate.advance(requestedMs);

        candidate.advance(requestedMs + afterMs);

        assertThat(cluster.actions).filteredOn("announce"::equals).hasSize(elections);
    }

    @Test
    void shouldDelayOneSecondPerRank() {
        cluster.rank = 1;
        candidate.advance(START_MS);
        cluster.rank = 2;
        candidate.advance(START_MS + 1500 + JITTER_MS);
        assertThat(cluster.actions).containsExactly("announce");
        cluster.rank = 0;
        candidate.advance(START_MS + 2500 + JITTER_MS);
        assertThat(cluster.actions).contains("ask");
    }

    @Test
    void shouldRetryAfterTwiceTheTimeoutWithoutVotes() {
        candidate.advance(START_MS);
        long requestedMs = START_MS + 500 + JITTER_MS;
        candidate.advance(requestedMs);
        candidate.advance(requestedMs + 4001);
        assertThat(barred).containsExactly("election expired");
        candidate.advance(requestedMs + 8000);
        assertThat(cluster.actions).containsOnlyOnce("announce");
        candidate.advance(requestedMs + 8001);
        assertThat(cluster.actions).containsExactly("announce", "save 0", "ask", "announce");
    }

    @Test
    void shouldNotStartAnElectionWhenIneligible() {
        cluster.dataAgeMs = 2000 + 10_000 + 20_000 + 1;
        candidate.advance(START_MS);
        candidate.advance(START_MS + 100);
        assertThat(barred).containsExactly("data is too old");
        cluster.dataAgeMs--;
        cluster.noFailover = true;
        candidate.advance(START_MS + 200);
        cluster.noFailover = false;
        cluster.masterOwnsSlots = false;
        candidate.advance(START_MS + 300);
        cluster.masterOwnsSlots = true;
        cluster.masterFailed = false;
        candidate.advance(START_MS + 400);
        assertThat(cluster.actions).isEmpty();
        cluster.masterFailed = true;
        candidate.advance(START_MS + 500);
        assertThat(cluster.actions).containsExactly("announce");
    }

    @Test
    void shouldRequestForcedVotesWithoutDelayInAManualFailover() {
        cluster.masterFailed = false;
        cluster.noFailover = true;
        cluster.dataAgeMs = 1_000_000;
        manual.onCommand(false, START_MS);
        assertThat(cluster.actions).containsExactly("request pause");
        candidate.advance(START_MS);
        manual.onMasterOffset(101);
        manual.checkOffset();
        candidate.advance(START_MS + 1);
        assertThat(cluster.actions).containsExactly("request pause");
        cluster.offset = 101;
        manual.checkOffset();
        candidate.advance(START_MS + 2);
        candidate.advance(START_MS + 2);
        assertThat(cluster.actions).containsExactly("request pause", "announce", "save 0", "ask by force");
    }

    @Test
    void shouldPauseWritesUntilTheManualFailoverTimesOut() {
        manual.onPauseRequest("replica", START_MS);
        assertThat(manual.replica()).isEqualTo("replica");
        manual.onCron(START_MS + 5000);
        assertThat(manual.isActive()).isTrue();
        manual.onCron(START_MS + 5001);
        assertThat(manual.isActive()).isFalse();
        assertThat(cluster.actions).containsExactly("pause until " + (START_MS + 10_000), "resume");
    }
}

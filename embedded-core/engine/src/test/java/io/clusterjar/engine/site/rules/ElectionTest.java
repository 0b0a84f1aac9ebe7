package io.clusterjar.engine.site.rules;

import static io.clusterjar.engine.site.rules.Values.ballot;
import static io.clusterjar.engine.site.rules.Values.ids;
import static io.clusterjar.engine.site.rules.Values.leader;
import static io.clusterjar.engine.site.rules.Values.position;
import static io.clusterjar.engine.site.rules.Values.replica;
import static io.clusterjar.engine.site.rules.Values.report;
import static io.clusterjar.engine.site.rules.Values.term;
import static io.clusterjar.engine.site.rules.Values.unrelated;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.site.rules.CopyStatus.State;
import io.clusterjar.engine.site.rules.PollResult.NoReport;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions of b, which is a replica of a unless a test promotes it. The other copies are scripted. */
class ElectionTest {
    private static final CopyPosition OWN = position("1.a.3", 10);
    private static final int TIMEOUT = FakePorts.TIMEOUT_TICKS;
    private static final int PATIENCE_TICKS = Election.CANDIDATE_PATIENCE * TIMEOUT;

    private final FakePorts ports = new FakePorts("b", "a", OWN);
    private final Election election = ports.election;

    private boolean supportsOthers() {
        return !election.preVote().supported().isEmpty();
    }

    private void serve() {
        ports.masterId = null;
        assertThat(ports.node.lead("b", 2, "c")).isTrue();
    }

    private List<String> pollsDuring(int ticks) {
        ports.polled.clear();
        ports.tick(ticks);
        return ports.polled;
    }

    @Test
    void shouldPollOnlyItsMasterTwicePerTimeoutWhileAllIsWell() {
        ports.linkUp = true;
        ports.answer(leader("1.a.3", "b", false));

        assertThat(pollsDuring(2 * TIMEOUT)).isEqualTo(ids("aaaa"));
        assertThat(ports.calls).isEmpty();
    }

    @Test
    void shouldPollNobodyAsAMasterThatAMajorityFollows() {
        serve();
        ports.node.ack("c", 10, 10);

        assertThat(pollsDuring(TIMEOUT)).isEmpty();
        assertThat(election.hasMajority()).isTrue();
    }

    @Test
    void shouldPollAllCopiesQuicklyAtFirstWhenItLosesItsMaster() {
        ports.answer(leader("1.a.3", "b", false), replica("c", OWN, ""));
        ports.tick(200);
        assertThat(pollsDuring(10)).isEqualTo(ids("ac"));

        ports.answers.put("a", NoReport.UNREACHABLE);
        ports.ticksUntil(this::supportsOthers);
        assertThat(pollsDuring(3)).isEqualTo(ids("acacac"));
    }

    @Test
    void shouldAskAgainAtOnceWhenAPollLosesItsConnection() {
        ports.linkUp = true;
        ports.tick(1);
        election.onDisconnected("a");

        assertThat(pollsDuring(1)).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"1.a.5, acde", "1.a.2, ace"})
    void shouldPollTheRoutedCopiesAndTheMembersOfLaterTerms(String term, String polled) {
        ports.routed = "e";
        ports.answer(replica("c", new CopyPosition(term(term, "acd", ""), 0), ""));

        assertThat(pollsDuring(2)).hasSameElementsAs(ids(polled));
    }

    @Test
    void shouldLimitTheCopiesThatItPolls() {
        IntStream.range(0, 100).forEach(peer -> ports.routed += (char) (256 + peer));

        assertThat(pollsDuring(1)).hasSize(Polls.MAX_PEERS);
    }

    @ParameterizedTest
    @CsvSource({"UNREACHABLE, true", "LOADING, true", "PENDING, false", "BUSY, false", "FOREIGN, false"})
    void shouldSupportOthersOnlyWhenItsMasterIsUnreachableOrLoading(NoReport result, boolean supports) {
        ports.answers.put("a", result);
        ports.answer(replica("c", OWN, ""));
        ports.tick(2);

        assertThat(supportsOthers()).isEqualTo(supports);
    }

    @ParameterizedTest
    @CsvSource({"1.a.3, false, false", "1.a.3, true, true", "1.a.2, false, false", "0.a.1, false, true"})
    void shouldSupportOthersWhenItsMasterIsStalledOrReplaced(String term, boolean stalled, boolean supports) {
        ports.answer(leader(term, "b", stalled));
        ports.tick(2);

        assertThat(supportsOthers()).isEqualTo(supports);
    }

    @Test
    void shouldKeepItsCandidateWhenTheFirstWritesArriveBeforeTheTerm() {
        ports.node.copy.promise(ballot("2.a.1"));
        ports.answer(report(State.WAITING, "2.a.1", OWN));
        ports.tick(2);

        ports.node.copy.moveTo(position("1.a.3", 11));
        ports.tick(1);

        assertThat(supportsOthers()).isFalse();
    }

    @Test
    void shouldLeaveACandidateTimeToCollectItsPromises() {
        ports.tick(5);
        ports.answer(report(State.WAITING, "2.a.1", OWN));
        election.onResult("a", ports.answers.get("a"));

        assertThat(ports.ticksUntil(this::supportsOthers)).isEqualTo(PATIENCE_TICKS);
    }

    @ParameterizedTest
    @CsvSource({"3.c.1, 10, c", "3.c.1, 9, a", "1.c.1, 10, a"})
    void shouldFollowACandidateOnlyIfItCanVoteForIt(String ballot, long offset, String followed) {
        ports.node.copy.promise(ballot("2.a.1"));
        ports.answers.put("a", NoReport.UNREACHABLE);
        ports.answer(report(State.WAITING, ballot, position("1.a.3", offset)));
        ports.tick(2);

        assertThat(ports.masterId).isEqualTo(followed);
    }

    @ParameterizedTest
    @CsvSource({"false, false, c", "false, true, a", "true, true, c"})
    void shouldPreferAMasterThatMakesProgressAndThenTheLaterOne(
            boolean ownStalled, boolean laterStalled, String followed) {
        ports.answer(leader("1.a.3", "b", ownStalled), leader("2.c.1", "", laterStalled));
        ports.tick(2);

        assertThat(ports.masterId).isEqualTo(followed);
    }

    @Test
    void shouldStayWithARealServer() {
        ports.answers.put("a", NoReport.FOREIGN);
        ports.answer(leader("2.c.1", "", false));
        ports.tick(TIMEOUT);

        assertThat(ports.masterId).isEqualTo("a");
    }

    @Test
    void shouldForgetTheReportsThatPrecedeTheNewsOfAnotherMaster() {
        ports.answer(leader("1.a.3", "b", false), replica("c", OWN, ""));
        ports.tick(2);
        ports.masterId = "c";
        ports.tick(1);

        assertThat(ports.masterId).isEqualTo("c");
    }

    @Test
    void shouldOnlyConnectToItsGivenMasterWhenItHasNoPosition() {
        ports.node.copy.clear();
        ports.routed = "c";
        assertThat(pollsDuring(3 * TIMEOUT)).containsOnly("a");
        assertThat(ports.offersTerm()).isFalse();

        election.onResult("a", leader("1.a.3", "", false));
        assertThat(ports.calls).containsExactly("connect");
    }

    @ParameterizedTest
    @CsvSource({"'', false", "c, true"})
    void shouldHaveAMajorityWhenItsMasterHasOne(String moving, boolean majority) {
        ports.answer(leader("1.a.3", moving, false));
        ports.tick(2);

        assertThat(election.hasMajority()).isEqualTo(majority);
    }

    @Test
    void shouldReplaceALinkWhoseAcknowledgementsDoNotArrive() {
        ports.linkUp = true;
        ports.answer(leader("1.a.3", "c", false));
        ports.tick(1);

        assertThat(ports.ticksUntil(() -> ports.calls.remove("reconnect"))).isEqualTo(TIMEOUT + 1);
        assertThat(ports.ticksUntil(() -> ports.calls.remove("reconnect"))).isEqualTo(Election.RECONNECT_TICKS);
    }

    @Test
    void shouldGiveALinkAWholeTimeoutAfterItsResync() {
        ports.answer(leader("1.a.3", "c", false));
        ports.tick(TIMEOUT - 1);
        ports.linkUp = true;

        assertThat(ports.ticksUntil(() -> ports.calls.remove("reconnect"))).isEqualTo(TIMEOUT + 1);
    }

    @ParameterizedTest
    @CsvSource({"FOREIGN, true", "UNREACHABLE, false"})
    void shouldHaveAForeignMasterOnlyWhileItAnswers(NoReport result, boolean foreign) {
        ports.answers.put("a", result);
        ports.tick(2);

        assertThat(election.hasForeignMaster()).isEqualTo(foreign);
    }

    @Test
    void shouldStallAfterATimeoutWithoutAMajority() {
        serve();

        assertThat(ports.ticksUntil(() -> election.preVote().stalled())).isEqualTo(TIMEOUT);
    }

    @Test
    void shouldNotSupportTheCopyWhoseAnswerEndsItsStall() {
        serve();
        ports.ticksUntil(() -> election.preVote().stalled());

        election.onResult("c", replica("c", OWN, ""));

        assertThat(election.preVote().stalled()).isFalse();
        assertThat(supportsOthers()).isFalse();
    }

    @Test
    void shouldStallAfterTwoTimeoutsWhenItsReplicasOnlyAnswerPolls() {
        serve();
        ports.answer(replica("c", OWN, ""));

        assertThat(ports.ticksUntil(this::supportsOthers)).isEqualTo(2 * TIMEOUT);
    }

    @Test
    void shouldTryToFollowAStalledMasterThatItReachesAgain() {
        ports.answers.put("a", NoReport.UNREACHABLE);
        ports.tick(5);
        ports.answer(leader("1.a.3", "", true));
        election.onResult("a", ports.answers.get("a"));
        ports.tick(1);

        assertThat(ports.ticksUntil(this::supportsOthers)).isEqualTo(TIMEOUT - 1);
    }

    @Test
    void shouldStallUntilAMajorityOfTheFormerMembersHasStoredAChange() {
        serve();
        ports.node.master.changeMembers(ports.node.master.ballot(), ids("bde"));
        ports.node.admit("d");
        ports.node.ack("d", 10, 10);
        assertThat(ports.ticksUntil(() -> election.preVote().stalled())).isEqualTo(TIMEOUT);

        ports.node.master.onTransfer('c');
        assertThat(election.preVote().stalled()).isFalse();
    }

    @Test
    void shouldStayFitWhenItIsReplacedBeforeItStalls() {
        serve();
        ports.answer(replica("c", OWN, ""));
        ports.tick(TIMEOUT);

        ports.follow(ballot("3.c.1"));

        assertThat(election.preVote().stalled()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void shouldAssumeAForeignMasterWhenALinkHasBroughtNoPosition(boolean empty, boolean linkUp, boolean foreign) {
        if (empty) {
            ports.node.copy.clear();
        }
        ports.linkUp = linkUp;

        assertThat(election.hasForeignMaster()).isEqualTo(foreign);
    }

    @Test
    void shouldStayWithTheLaterOfTwoMasters() {
        ports.answer(leader("3.a.1", "b", false), leader("2.c.1", "", false));
        ports.tick(2);

        assertThat(ports.masterId).isEqualTo("a");
    }

    @Test
    void shouldNotExpectAHeldCopyToFollow() {
        serve();
        ports.answer(new PollResult.Report(
                Values.offer(State.HELD, "0..0", OWN), replica("c", OWN, "").vote()));

        assertThat(ports.ticksUntil(this::supportsOthers)).isEqualTo(-1);
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "false, false, false", "true, true, false"})
    void shouldBeUnfitOnlyAfterItHasFailedToFeedCopiesInReach(boolean reached, boolean diskFails, boolean unfit) {
        serve();
        ports.answers.put("c", reached ? replica("c", OWN, "") : NoReport.UNREACHABLE);
        ports.cannotStore = diskFails;
        if (diskFails) {
            ports.node.ack("c", 10, 10);
        }
        ports.ticksUntil(() -> election.preVote().stalled());
        ports.cannotStore = false;

        ports.answer(leader("3.c.1", "", false));
        ports.tick(20 * TIMEOUT);
        assertThat(ports.masterId).isEqualTo("c");
        assertThat(election.preVote().stalled()).isEqualTo(unfit);

        ports.answer(leader("3.c.1", "a", false));
        ports.ticksUntil(election::hasMajority);
        assertThat(ports.ticksUntil(() -> !election.preVote().stalled()))
                .isEqualTo(unfit ? Election.RECOVERY_TIMEOUTS * TIMEOUT : 0);
    }

    @Test
    void shouldNotStallWhileATransferAdvancesAndItCanStore() {
        serve();
        ports.answer(replica("c", OWN, ""));
        assertThat(ports.ticksUntil(() -> {
                    ports.node.master.onTransfer('c');
                    return supportsOthers();
                }))
                .isEqualTo(-1);

        ports.cannotStore = true;
        assertThat(ports.ticksUntil(this::supportsOthers)).isEqualTo(TIMEOUT);
    }

    @Test
    void shouldStopServingWhenACopyOfItsHistoryReportsALaterPromise() {
        serve();
        election.onResult("c", replica("c", unrelated("3.z.1"), ""));
        assertThat(ports.node.master.isActive()).isTrue();

        election.onResult("c", replica("c", position("3.a.1", 0), ""));
        assertThat(ports.node.master.isActive()).isFalse();
    }

    @Test
    void shouldWithdrawItsProposalWhenACandidateWithOlderDataHasALaterBallot() {
        ports.stand(1);
        assertThat(ports.offersTerm()).isTrue();

        election.onResult("c", report(State.WAITING, "3.c.1", position("1.a.3", 9)));

        assertThat(ports.offersTerm()).isFalse();
    }

    @Test
    void shouldReturnToAMasterThatServesWhenItsCandidacyFails() {
        ports.stand(1);
        ports.answer(leader("1.a.3", "c", false));
        ports.tick(1);

        assertThat(ports.ticksUntil(() -> !ports.isMaster())).isEqualTo(PATIENCE_TICKS);
    }

    @Test
    void shouldForgetTheOtherCopiesWhenItLeavesItsShard() {
        election.hold().begin();
        ports.tick(1);
        election.reset();

        assertThat(ports.calls).containsExactly("stop a", "stop c");
        assertThat(election.hold().isHeld()).isFalse();
    }

    @Test
    void shouldUseTheFirstReportAfterItHasChosenAMaster() {
        ports.answers.put("a", NoReport.UNREACHABLE);
        ports.answer(leader("2.c.1", "b", false));
        ports.ticksUntil(() -> ports.masterId.equals("c"));

        assertThat(ports.ticksUntil(election::hasMajority)).isEqualTo(1);
    }

    @Test
    void shouldRestartItsDelayWhenItsMasterRecoversBriefly() {
        ports.standsLast = true;
        ports.answers.put("a", NoReport.UNREACHABLE);
        ports.answer(replica("c", position("1.a.3", 9), "b"));
        ports.tick(TIMEOUT / 2);
        election.onResult("a", NoReport.BUSY);

        assertThat(ports.ticksUntil(ports::offersTerm)).isGreaterThan(TIMEOUT);
    }
}

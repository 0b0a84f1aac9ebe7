package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The conclusions about a site with the masters a, b and c, on machines of the same names. {@code answers} has the ID
 * that answers at each machine, or {@code -}. The node n is new.
 */
class ObservationTest {
    private static final List<String> IDS = List.of("a", "b", "c");
    private static final List<String> SLOTS = List.of("0-5460", "5461-10921", "10922-16383");

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all answer, abc, abc, ''",
        "one is unreachable, ab-, abc, ''",
        "two are unreachable, a--, abc, ''",
        "addresses are swapped, acb, abc, ''",
        "one has lost its disk, abn, abc, c",
        "the displaced node may be on the missing machine, a-n, abc, ''",
        "a copy has taken the address, abb, abc, ''",
        "the peers omit a machine, ab, abc, ''",
        "a majority has forgotten a member, ab-, abx, x",
        "only a minority has forgotten it, a--, abx, ''"
    })
    void shouldCountAMemberAsLostOnlyWhenNoMachineCanHaveIt(String name, String answers, String members, String lost) {
        assertThat(String.join("", observe(answers).lostMembers(term(members))))
                .as(name)
                .isEqualTo(lost);
    }

    @ParameterizedTest
    @CsvSource({"abc, true", "ab-, true", "a--, false", "a, false"})
    void shouldHaveAQuorumWhenMostOfTheSiteAnswers(String answers, boolean expected) {
        assertThat(observe(answers).hasQuorum()).isEqualTo(expected);
    }

    @Test
    void shouldCountUnreachableMembersAsLostWhenTheirLossIsAccepted() {
        assertThat(observe("a--").withoutTheRest().lostMembers(term("abc"))).containsExactly("b", "c");
    }

    @ParameterizedTest
    @CsvSource({"b, true", "c, false"})
    void shouldNeedAMajorityOfTheFormerMembersToConfirmDuringAChange(String former, boolean confirms) {
        Term changing = new Term(Ballot.NONE, Ballot.NONE, IDS, List.of("a", former));
        CopyStatus status = new CopyStatus(
                CopyStatus.State.ACTIVE,
                Ballot.NONE,
                Ballot.NONE,
                new CopyPosition(changing, 0),
                List.of(),
                List.of("b"),
                List.of("b"),
                false,
                0);
        Address address = new Address("a", 1);
        NodeReport master =
                new NodeReport(address, ClusterNodesEntry.parseAll(address, view("a", "abc")), true, 0, 0, status);
        Observation seen =
                new Observation(List.of(Peer.at(address, 1, Peer.State.ACTIVE)), List.of(master), List.of(), false);

        assertThat(ServiceProblems.unconfirmedShard(seen, 3) == null).isEqualTo(confirms);
    }

    private static Term term(String members) {
        return new Term(
                Ballot.NONE,
                Ballot.NONE,
                members.chars().mapToObj(Character::toString).toList(),
                List.of());
    }

    private static Observation observe(String answers) {
        List<Peer> machines = new ArrayList<>();
        List<NodeReport> reports = new ArrayList<>();
        List<MissingPeer> missing = new ArrayList<>();
        for (int i = 0; i < answers.length(); i++) {
            Address address = new Address(IDS.get(i), 1);
            String id = answers.substring(i, i + 1);
            machines.add(Peer.at(address, 1, Peer.State.ACTIVE));
            if (id.equals("-")) {
                missing.add(MissingPeer.at(address, MissingPeer.Cause.UNREACHABLE, "timed out"));
            } else {
                reports.add(new NodeReport(
                        address, ClusterNodesEntry.parseAll(address, view(id, answers)), true, 0, 0, null));
            }
        }
        return new Observation(machines, reports, missing, false);
    }

    private static String view(String self, String answers) {
        if (!IDS.contains(self)) {
            return self + " :1@0 myself,master - 0 0 0 connected";
        }
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < IDS.size(); i++) {
            String id = IDS.get(i);
            String answer = i < answers.length() ? answers.substring(i, i + 1) : "-";
            String flag =
                    id.equals(self) ? ",myself" : answer.equals(id) ? "" : answer.equals("-") ? ",fail" : ",noaddr";
            lines.add("%s %s:1@0 master%s - 0 0 1 connected %s".formatted(id, id, flag, SLOTS.get(i)));
        }
        return String.join("\n", lines);
    }
}

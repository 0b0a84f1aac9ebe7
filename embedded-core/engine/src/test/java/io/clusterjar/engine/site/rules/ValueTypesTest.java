package io.clusterjar.engine.site.rules;

import static io.clusterjar.engine.site.rules.Values.ballot;
import static io.clusterjar.engine.site.rules.Values.ids;
import static io.clusterjar.engine.site.rules.Values.position;
import static io.clusterjar.engine.site.rules.Values.term;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order and the text form of the values that copies store and exchange. */
class ValueTypesTest {

    @ParameterizedTest
    @CsvSource({"2.a.1, 1.b.9, true", "1.b.1, 1.a.9, true", "2.a.1, 1.a.9, true", "1.a.10, 1.a.9, false"})
    void shouldOrderBallotsByEpochMasterAndSequence(String later, String earlier, boolean replaces) {
        assertThat(ballot(later).isAfter(ballot(earlier))).isTrue();
        assertThat(ballot(later).isAfter(ballot(later))).isFalse();
        assertThat(ballot(later).replaces(ballot(earlier))).isEqualTo(replaces);
        assertThat(ballot(earlier).replaces(ballot(later))).isFalse();
    }

    @Test
    void shouldOrderPositionsByTermAndThenByOffset() {
        List<CopyPosition> order =
                Arrays.asList(null, position("1.a.1", 0), position("1.a.1", 9), position("1.a.2", 0));
        for (int one = 0; one < order.size(); one++) {
            for (int other = 0; other < order.size(); other++) {
                assertThat(CopyPosition.isNewer(order.get(one), order.get(other)))
                        .isEqualTo(one > other);
                assertThat(CopyPosition.areUnrelated(order.get(one), order.get(other)))
                        .isFalse();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ACTIVE 2.a.2 3.b.1 1.a.1/2.a.2/a,b/a,c@7 c b b,d true 5", "HELD 0..0 0..0 -    false 0"})
    void shouldParseAStatusAndIgnoreLaterFields(String text) {
        assertThat(CopyStatus.parse(text)).hasToString(text).isEqualTo(CopyStatus.parse(text + " later fields"));
    }

    @Test
    void shouldAppendAPreVoteToAStatus() {
        PreVote vote = new PreVote("a", true, false, ids("bc"));

        assertThat(vote.format()).isEqualTo(" prevote=a;true;false;b,c");
        assertThat(PreVote.parse(vote.format())).isEqualTo(vote);
        assertThat(PreVote.parse("status" + vote.format() + " later=1")).isEqualTo(vote);
        assertThatIllegalArgumentException().isThrownBy(() -> PreVote.parse("status"));
    }

    @Test
    void shouldRejectMalformedText() {
        assertThatIllegalArgumentException().isThrownBy(() -> CopyStatus.parse("ACTIVE 1.a.1"));
        for (String text : List.of("1.a", "1.a.1.1", "x.a.1")) {
            assertThatIllegalArgumentException().isThrownBy(() -> Ballot.parse(text));
        }
        for (String text : List.of("a,,b", "a/b", "0123456789abc", "a,".repeat(2 * Term.MAX_MEMBERS) + "a")) {
            assertThatIllegalArgumentException().isThrownBy(() -> Term.parseIds(text));
        }
        assertThat(Term.parseIds("a,".repeat(2 * Term.MAX_MEMBERS - 1) + "a")).hasSize(2 * Term.MAX_MEMBERS);
    }

    @Test
    void shouldIdentifyAMemberByTwelveCharacters() {
        assertThat(Term.parseIds(Term.memberOf("0123456789abcdef"))).containsExactly("0123456789ab");
    }

    @Test
    void shouldSortAndLimitTheMembers() {
        String most = "abcdefghijklmnopqrstuvwxyz012345";

        assertThat(term("1.a.1", "cbc", "ab").everyMember()).isEqualTo(ids("bca"));
        assertThat(term("1.a.1", most, most).members()).hasSize(Term.MAX_MEMBERS);
        assertThatIllegalArgumentException().isThrownBy(() -> term("1.a.1", "", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> term("1.a.1", most + "6", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> term("1.a.1", "a", most + "6"));
    }
}

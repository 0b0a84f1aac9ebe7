package io.clusterjar.engine.site.rules;

import static io.clusterjar.engine.site.rules.Values.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole elections among the copies of one shard. */
class ShardElectionTest {
    private final FakeShard shard = new FakeShard("abc");

    @Test
    void shouldReplaceAnIsolatedMasterOnceAndMakeItFollowWhenItReturns() {
        shard.partition("a", "bc");
        shard.run(3);
        assertThat(shard.followedTerms()).containsExactly("2.c.1");
        assertThat(shard.get("a").election.hasMajority()).isFalse();

        shard.blocked.clear();
        shard.run(2);
        assertThat(shard.followedTerms()).containsExactly("2.c.1");
        assertThat(ids("abc")).allMatch(id -> shard.get(id).election.hasMajority());
    }

    @ParameterizedTest
    @CsvSource({"a", "ab"})
    void shouldKeepAMasterThatOnlyOneCopyCannotReach(String unreachable) {
        shard.partition("c", unreachable);
        shard.run(10);

        assertThat(shard.followedTerms()).containsExactly("1.a.4");
        assertThat(shard.get("c").isMaster()).isFalse();
    }

    @Test
    void shouldReplaceAMasterThatCannotStore() {
        shard.get("a").cannotStore = true;
        shard.run(3);

        assertThat(shard.followedTerms()).containsExactly("2.c.1");
    }

    @Test
    void shouldKeepTheMasterWhenNoCopyCanStore() {
        ids("abc").forEach(id -> shard.get(id).cannotStore = true);
        shard.run(10);

        assertThat(shard.followedTerms()).containsExactly("1.a.4");
    }

    @Test
    void shouldKeepTheMasterAndItsEpochWhenAllCopiesRestart() {
        ids("abc").forEach(shard::restart);
        shard.run(1);

        assertThat(shard.followedTerms()).containsExactly("1.a.5");
    }

    @Test
    void shouldElectTheNewestCopyWhenTheMasterRestartsFromAnOutdatedDisk() {
        shard.get("b").node.copy.onWrite(10);
        shard.restart("a");
        shard.run(2);

        assertThat(shard.followedTerms()).containsExactly("2.b.1");
    }

    @Test
    void shouldLetTheSurvivorOfTwoTakeOverOnlyWhenTheSiteMissesTheMaster() {
        FakeShard pair = new FakeShard("ab");
        pair.partition("a", "b");
        pair.run(5);
        assertThat(pair.get("b").isMaster()).isFalse();

        pair.get("b").absent = "a";
        pair.run(1);
        assertThat(pair.get("b").node.master.isActive()).isTrue();
    }

    /** Blocks each subset of the six connections, or a sample of the subsets in the quick tier. */
    @ParameterizedTest
    @ValueSource(strings = "")
    void shouldSettleOnOneMasterWhenAnyTwoCopiesReachEachOther(String restarted) {
        List<String> connections = List.of("ab", "ba", "ac", "ca", "bc", "cb");
        int stride = Tier.select(7, 1);
        for (int subset = 0; subset < 64; subset += stride) {
            FakeShard broken = new FakeShard("abc");
            for (int bit = 0; bit < 6; bit++) {
                if ((subset & (1 << bit)) != 0) {
                    broken.blocked.add(connections.get(bit));
                }
            }
            String name = "blocked " + broken.blocked;
            ids(restarted).forEach(broken::restart);
            broken.run(8);
            List<String> settled = broken.followedTerms();
            if ((subset & 0b11) == 0 || (subset & 0b1100) == 0 || (subset & 0b110000) == 0) {
                broken.run(4);
                assertThat(broken.followedTerms()).as(name).hasSize(1).isEqualTo(settled);
            }

            broken.blocked.clear();
            broken.run(3);
            assertThat(ids("abc"))
                    .as(name)
                    .allMatch(id -> broken.get(id).election.hasMajority());
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = "abc")
    void shouldSettleOnOneMasterAfterARestart(String restarted) {
        shouldSettleOnOneMasterWhenAnyTwoCopiesReachEachOther(restarted);
    }
}

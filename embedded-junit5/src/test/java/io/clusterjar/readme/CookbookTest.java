package io.clusterjar.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Journal;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.Replica;
import io.clusterjar.junit5.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** Runs the recipes over TCP and in virtual time, and checks that docs/guides/tests/recipes.md shows only these. */
class CookbookTest {
    private static final Path MODULE = Path.of("").toAbsolutePath();
    private static final Pattern BODY = Pattern.compile("\\) \\{\n(.*?)\n    }\n", Pattern.DOTALL);
    private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)\n```\n", Pattern.DOTALL);

    @Test
    void shouldShowTheRecipesThatRunHere() throws IOException {
        String source = read("Recipes");
        List<String> recipes = BODY.matcher(source)
                .results()
                .map(body -> body.group(1).stripIndent())
                .toList();
        List<String> shown = BLOCK.matcher(page())
                .results()
                .map(block -> block.group(1))
                // ManualTest checks that test methods appear in a test source.
                .filter(block -> !block.startsWith("@Test"))
                .toList();

        assertThat(shown).isSubsetOf(recipes).hasSizeGreaterThan(5);
    }

    private static String page() throws IOException {
        return Files.readString(MODULE.resolveSibling("docs/guides/tests/recipes.md"));
    }

    private static String read(String test) throws IOException {
        return Files.readString(MODULE.resolve("src/test/java/io/clusterjar/readme/" + test + ".java"));
    }

    /** The recipes in real time. */
    @Nested
    @RedisCluster(replicas = 1)
    class OverTcp {
        @Test
        void shouldCountTwiceWhenTheReplyIsLost(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.lostReply(cluster, jedis);
        }

        @Tag("slow")
        @Test
        void shouldCountOnceWhenTheMasterDiesBeforeReplication(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("visits") ClusterNode master,
                @Replica("visits") ClusterNode replica) {
            Recipes.crashBeforeReplication(cluster, jedis, master, replica);
        }

        @Test
        void shouldFollowWhenItIsMovedAgainAndAgain(
                EmbeddedCluster cluster, RedisClusterClient jedis, Journal journal) {
            Recipes.movedAgainAndAgain(cluster, jedis, journal);
        }

        @Test
        void shouldBeToldToTryAgainWhenHalfOfASlotHasMoved(
                EmbeddedCluster cluster, RedisClusterClient jedis, @Master("order:7") ClusterNode other) {
            Recipes.halfMovedSlot(cluster, jedis, other);
        }

        @Test
        void shouldFailOnceWhenANodeLoads(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.loadingAfterARestart(cluster, jedis);
        }

        @Test
        void shouldWaitWhenOneKeyIsSlow(EmbeddedCluster cluster, RedisClusterClient jedis, Journal journal) {
            Recipes.oneSlowKey(cluster, jedis, journal);
        }

        @Test
        void shouldFailOnceWhenTheMasterIsNoneAnyMore(
                EmbeddedCluster cluster, RedisClusterClient jedis, @Master("cart:42") ClusterNode master) {
            Recipes.readOnlyAfterAFailover(cluster, jedis, master);
        }

        @Test
        void shouldFailWhileTheClusterIsDown(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.clusterDownForAMoment(cluster, jedis);
        }

        @Test
        void shouldGetTheWholeReplyWhenHalfOfItCame(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.halfAReply(cluster, jedis);
        }

        @Test
        void shouldReadOldDataWhenTheReplicaIsCutOff(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("cart:42") ClusterNode master,
                @Replica("cart:42") ClusterNode replica,
                @Replica("cart:42") Jedis reader) {
            reader.readonly();
            Recipes.staleReplica(cluster, jedis, master, replica, reader);
        }

        @Test
        void shouldReadOnlyWhenThereIsNoMemory(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.outOfMemory(cluster, jedis);
        }

        @Test
        void shouldLoseWhatWasAcknowledgedWhenNoReplicaHeardOfIt(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("cart:42") ClusterNode master,
                @Replica("cart:42") ClusterNode replica) {
            Recipes.acknowledgedAndLost(cluster, jedis, master, replica);
        }

        @Test
        void shouldStayWithoutAMasterWhenTheReplicaDoesNotKnowItsEpoch(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("cart:42") ClusterNode master,
                @Replica("cart:42") ClusterNode replica) {
            Recipes.nobodyVotes(cluster, jedis, master, replica);
        }

        @Test
        void shouldAskOnceForAll(RedisClusterClient jedis, Journal journal) {
            Recipes.oneRoundTrip(jedis, journal);
        }
    }

    /** The recipes in simulations. */
    @Nested
    class InVirtualTime {
        @SimulatedCluster(seeds = "1..3")
        void shouldCountTwiceWhenTheReplyIsLost(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.lostReply(cluster, jedis);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldCountOnceWhenTheMasterDiesBeforeReplication(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("visits") ClusterNode master,
                @Replica("visits") ClusterNode replica) {
            Recipes.crashBeforeReplication(cluster, jedis, master, replica);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldFollowWhenItIsMovedAgainAndAgain(
                EmbeddedCluster cluster, RedisClusterClient jedis, Journal journal) {
            Recipes.movedAgainAndAgain(cluster, jedis, journal);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldBeToldToTryAgainWhenHalfOfASlotHasMoved(
                EmbeddedCluster cluster, RedisClusterClient jedis, @Master("order:7") ClusterNode other) {
            Recipes.halfMovedSlot(cluster, jedis, other);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldFailOnceWhenANodeLoads(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.loadingAfterARestart(cluster, jedis);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldWaitWhenOneKeyIsSlow(EmbeddedCluster cluster, RedisClusterClient jedis, Journal journal) {
            Recipes.oneSlowKey(cluster, jedis, journal);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldFailOnceWhenTheMasterIsNoneAnyMore(
                EmbeddedCluster cluster, RedisClusterClient jedis, @Master("cart:42") ClusterNode master) {
            Recipes.readOnlyAfterAFailover(cluster, jedis, master);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldFailWhileTheClusterIsDown(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.clusterDownForAMoment(cluster, jedis);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldGetTheWholeReplyWhenHalfOfItCame(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.halfAReply(cluster, jedis);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldReadOldDataWhenTheReplicaIsCutOff(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("cart:42") ClusterNode master,
                @Replica("cart:42") ClusterNode replica,
                @Replica("cart:42") Jedis reader) {
            reader.readonly();
            Recipes.staleReplica(cluster, jedis, master, replica, reader);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldReadOnlyWhenThereIsNoMemory(EmbeddedCluster cluster, RedisClusterClient jedis) {
            Recipes.outOfMemory(cluster, jedis);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldLoseWhatWasAcknowledgedWhenNoReplicaHeardOfIt(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("cart:42") ClusterNode master,
                @Replica("cart:42") ClusterNode replica) {
            Recipes.acknowledgedAndLost(cluster, jedis, master, replica);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldStayWithoutAMasterWhenTheReplicaDoesNotKnowItsEpoch(
                EmbeddedCluster cluster,
                RedisClusterClient jedis,
                @Master("cart:42") ClusterNode master,
                @Replica("cart:42") ClusterNode replica) {
            Recipes.nobodyVotes(cluster, jedis, master, replica);
        }

        @SimulatedCluster(seeds = "1..3")
        void shouldAskOnceForAll(RedisClusterClient jedis, Journal journal) {
            Recipes.oneRoundTrip(jedis, journal);
        }
    }
}

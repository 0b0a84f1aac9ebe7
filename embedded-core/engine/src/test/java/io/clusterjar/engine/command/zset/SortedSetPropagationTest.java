package io.clusterjar.engine.command.zset;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CallFixture;
import org.junit.jupiter.api.Test;

/** Tests the propagation of sorted set commands, and options added in Redis 7.2. */
class SortedSetPropagationTest {
    @Test
    void shouldPropagateWhatWasTakenWhenPopping() {
        CallFixture fixture = new CallFixture(new SortedSetCommands());
        fixture.run("ZADD z 1 a 2 b 3 c 4 d");
        fixture.clearEffects();
        fixture.run("BZPOPMIN none z 0");
        fixture.run("ZMPOP 2 none z MAX COUNT 2");
        fixture.run("BZMPOP 0 1 z MIN COUNT 10");
        assertThat(fixture.propagated()).containsExactly("ZPOPMIN z", "ZPOPMAX z 2", "ZPOPMIN z 1");
        assertThat(fixture.events()).containsExactly("zpopmin z", "zpopmax z", "zpopmin z", "del z");
        assertThat(fixture.totalDirty()).isEqualTo(4);
    }

    @Test
    void shouldReplyRankAndScoreWhenScoreIsAskedFor() {
        CallFixture fixture = new CallFixture(new SortedSetCommands());
        fixture.run("ZADD z 1 a 2.5 b");
        assertThat(fixture.run("ZRANK z b WITHSCORE"))
                .isEqualTo(fixture.run("ZREVRANK z b WITHSCORE").replace(":0", ":1"));
        assertThat(fixture.run("ZRANK z none WITHSCORE")).contains("*-1");
        assertThat(fixture.run("ZRANK z b WITHSCORES")).contains("ERR syntax error");
        assertThat(fixture.run("ZRANK z b WITHSCORE x")).contains("wrong number of arguments for 'zrank' command");
    }
}

package io.clusterjar.engine.site.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a master counts as progress of its replica b. Its stream ends at offset 10. */
class TransferProgressTest {
    private final FakeCopy node = new FakeCopy(Values.position("1.a.3", 10));
    private final MasterRules master = node.master;

    TransferProgressTest() {
        node.lead("a", 2, "b");
    }

    private boolean countsATransferOnANewLink() {
        master.onClosed('b');
        master.onTransfer('b');
        node.admit("b");
        master.onTransfer('b');
        master.onTransfer('b');
        return master.advancing().contains("b");
    }

    @Test
    void shouldNotCountTheFirstAcknowledgementOfAReplicaThatIsBehind() {
        node.ack("b", 0, 0);
        assertThat(master.advancing()).isEmpty();

        node.ack("b", 5, 5);
        assertThat(master.advancing()).containsExactly("b");
    }

    @Test
    void shouldBeFollowedOnlyAfterTheSnapshot() {
        master.onTransfer('b');
        assertThat(master.isFollowed()).isFalse();

        node.ack("b", 0, 0);
        assertThat(master.isFollowed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldIgnoreRepeatedTransfersUntilOneSucceedsOrTheTermEnds(boolean succeeds) {
        for (int attempt = 0; attempt < Followers.MAX_TRANSFERS; attempt++) {
            assertThat(countsATransferOnANewLink()).isTrue();
        }
        assertThat(countsATransferOnANewLink()).isFalse();

        if (succeeds) {
            node.ack("b", 10, 10);
        } else {
            node.lead("a", 3, "b");
        }
        assertThat(countsATransferOnANewLink()).isTrue();
    }
}

package io.clusterjar.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.internal.timeline.ClientLanes.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client lanes, lost writes and banner of the page of a failed test. */
class ClientLanesTest {
    private static final String MARKUP = "</script></title><img id=x>";
    private static final long SECOND_NS = 1_000_000_000;

    private long nowNs;
    private final TimelineRecorder recorder = new TimelineRecorder("test", null, () -> nowNs, () -> 0);

    @Tag("slow")
    @Test
    void shouldShowTheFailureAsTextWhenItContainsMarkup(@TempDir Path directory)
            throws IOException, InterruptedException {
        recorder.record(EventKind.ROLE, recorder.lane("node-1", TimelineLane.Type.NODE), null, 1, 1, 0);
        nowNs = 3 * SECOND_NS;
        recorder.record(EventKind.VIOLATION, null, null, MARKUP);
        ClientLanes lanes = new ClientLanes(recorder.recording());
        lanes.addRequest(SECOND_NS, MARKUP, "node-1", "SET " + MARKUP, Outcome.SUCCEEDED);
        lanes.addRequest(2 * SECOND_NS, "z1", "node-1", "INCR a", Outcome.UNKNOWN);
        lanes.addLostWrite(SECOND_NS, MARKUP, "node-1", "SET " + MARKUP, 2 * SECOND_NS);
        TestFailure failure = new TestFailure("test" + MARKUP, "assertion" + MARKUP, "report" + MARKUP);

        Browser.Page page = Browser.orSkip(directory)
                .open(HtmlTimeline.of(lanes.recording(0).withFailure(failure)), """
                const texts = q => [...document.querySelectorAll(q)].map(e => e.textContent);
                $('more').click(); const legend = $('legend').textContent.includes('lost write'); $('legend').close(); $('showReport').click();
                return {texts: [document.title, ...texts('#name, #assertion, .lane b, #lost b, #reportText')], legend,
                  banner: $('banner').offsetHeight > 0, key: $('key').offsetHeight > 0, images: document.images.length};
                """);

        assertThat(page.answer().replace(MARKUP, "*"))
                .contains("[\"test*\",\"test*\",\"assertion*\",\"node-1\",\"*\",\"z1\",\"SET *\",\"report*\"]")
                .endsWith("\"legend\":true,\"banner\":true,\"key\":true,\"images\":0},\"wrong\":[]}");
        assertThat(page.number("drawn-operations")).isEqualTo(2);
        assertThat(page.number("drawn-losses")).isEqualTo(1);
    }

    @Test
    void shouldMarkARequestAsLostWhenOnlyItsWriteIsLost() {
        ClientLanes lanes = new ClientLanes(recorder.recording());
        lanes.addRequest(1, "shop", "node-1", "SET a 1", Outcome.SUCCEEDED);
        lanes.addRequest(1, "shop", "node-2", "SET b 1", Outcome.SUCCEEDED);
        lanes.addLostWrite(1, "shop", "node-1", "SET a 1", 9);

        assertThat(lostOperations(lanes)).containsExactly("SET a 1");
    }

    @Test
    void shouldMarkAClientsOwnOperationAsLostWhenItNamesALostWrite() {
        TimelineLane shop = recorder.lane("shop", TimelineLane.Type.CLIENT);
        nowNs = 10;
        for (String operation : List.of("SET a1..2 -> OK", "GET a1 -> 1", "SET a10 -> OK")) {
            recorder.record(EventKind.OPERATION, shop, null, nowNs, 0, 0, operation);
        }
        nowNs = 20;
        recorder.record(EventKind.OPERATION, shop, null, nowNs, 0, 0, "SET a1 -> OK");
        ClientLanes lanes = new ClientLanes(recorder.recording());
        lanes.addLostWrite(10, "shop", "node-1", "SET a1 1", 15);

        assertThat(lostOperations(lanes)).containsExactly("SET a1..2 -> OK");
    }

    @Test
    void shouldMarkABatchAsLostWhenOnlyALaterWriteOfItIsLost() {
        TimelineLane shop = recorder.lane("shop", TimelineLane.Type.CLIENT);
        for (String operation : List.of("SET k:1..10 -> OK", "SET k:11..20 -> OK", "SET j:11..20 -> OK")) {
            recorder.record(EventKind.OPERATION, shop, null, nowNs, 0, 0, operation);
        }
        ClientLanes lanes = new ClientLanes(recorder.recording());
        lanes.addLostWrite(nowNs, "shop", "node-1", "SET k:20 20", 15);

        assertThat(lostOperations(lanes)).containsExactly("SET k:11..20 -> OK");
    }

    private static List<String> lostOperations(ClientLanes lanes) {
        return lanes.recording(0).events().stream()
                .filter(RecordedEvent::isLostOperation)
                .map(RecordedEvent::text)
                .toList();
    }

    @Test
    void shouldShareOneLaneWhenThereAreTooManyClients() {
        ClientLanes lanes = new ClientLanes(recorder.recording());
        for (int i = 0; i < 1000; i++) {
            lanes.addRequest(i, "client-" + i, "node-1", "GET a", Outcome.SUCCEEDED);
        }

        assertThat(lanes.recording(0).events()).hasSize(1000);
        assertThat(lanes.recording(0).lanes())
                .hasSize(ClientLanes.MAX_LANES + 1)
                .last()
                .hasToString("other clients");
    }

    @Test
    void shouldKeepTheLanesApartWhenAClientIsNamedLikeANode() {
        recorder.lane("node-1", TimelineLane.Type.NODE);
        ClientLanes lanes = new ClientLanes(recorder.recording());

        lanes.addRequest(0, "node-1", "node-1", "GET a", Outcome.SUCCEEDED);

        assertThat(lanes.recording(0).lanes()).map(TimelineLane::name).containsExactly("node-1", "node-1 (client)");
    }

    @Test
    void shouldNotRepeatRequestsWhenTheJournalShowsThem() {
        recorder.recordRequest(recorder.lane("node-1", TimelineLane.Type.NODE), "client:z1", 0, "GET a");
        ClientLanes lanes = new ClientLanes(recorder.recording());

        lanes.addRequest(0, "z1", "node-1", "GET a", Outcome.SUCCEEDED);

        assertThat(lanes.recording(0).events()).hasSize(1);
    }
}

package io.clusterjar.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.control.ApiDocument.Operation;
import io.clusterjar.testing.GeneratedPage;
import io.clusterjar.testing.Manual;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class OpenApiTest {
    /** One successful request for every route. {@code FAULT} is the ID of the latest fault. */
    private static final String TOUR = """
            GET /v1/openapi.json
            PUT /v1/journal
            PUT /v1/clients/app {"placeWith":"node-1"}
            POST /v1/clients/app/writes {"count":2}
            PUT /v1/clients/app/writer
            GET /v1/clients
            DELETE /v1/clients/app/writer
            PUT /v1/clients/old
            DELETE /v1/clients/old
            POST /v1/nodes/node-1/commands {"line":"PING"}
            GET /v1/journal
            DELETE /v1/journal
            GET /v1/keys/owner?key=k
            POST /v1/reshard {"to":"node-1","key":"foo","holdAt":"opened"}
            GET /v1/topology
            POST /v1/faults/FAULT/advance {"step":"all-moved"}
            DELETE /v1/faults/FAULT
            POST /v1/nodes {"replicaOf":"node-1"}
            DELETE /v1/nodes/node-7
            POST /v1/rebalance
            POST /v1/await {"condition":"replicated"}
            POST /v1/failover {"node":"node-1"}
            POST /v1/faults {"kind":"pause","node":"node-5"}
            POST /v1/nodes/node-5/resume
            POST /v1/nodes/node-5/stop
            POST /v1/faults {"kind":"partition","a":["node-1","app"],"b":["node-2"]}
            GET /v1/state
            GET /v1/faults
            GET /v1/fault-kinds
            GET /v1/faults/FAULT
            DELETE /v1/faults/FAULT
            POST /v1/nodes/node-5/restart
            PUT /v1/clock {"frozen":true}
            POST /v1/clock/advance {"duration":"1s"}
            GET /v1/clock
            POST /v1/chaos {"text":"standard"}
            GET /v1/chaos
            DELETE /v1/chaos
            DELETE /v1/faults
            GET /v1/events?cursor=0&follow=false
            GET /v1/timeline
            GET /v1/lost-writes
            GET /v1/actions
            GET /v1/actions/junit
            DELETE /v1/actions
            POST /v1/faults {"kind":"hold-messages","a":["node-1"]}
            POST /v1/faults/FAULT/release
            POST /v1/faults/FAULT/discard
            POST /v1/connections/reset {"a":["app"]}
            POST /v1/reset
            POST /v1/upgrade {"version":"redis-8.8"}
            POST /v1/reshard {"to":"node-4","key":"foo","atomic":true,"holdAt":"copied"}
            POST /v1/faults/FAULT/cancel
            GET /v1/demos
            PUT /v1/demo {"name":"lost-write"}
            POST /v1/demo/next
            GET /v1/demo
            GET /v1/state?deployment=demo
            DELETE /v1/demo
            """;

    private static ApiFixture api;
    private static ApiDocument document;

    @BeforeAll
    static void start() {
        api = new ApiFixture(EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start());
        document = ApiDocument.of(api);
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    @Test
    void shouldMatchCommittedDocumentWhenServed() throws IOException {
        GeneratedPage.check(
                "reference/openapi.json", api.get("/v1/openapi.json").text());
    }

    @Test
    void shouldListEveryRouteOnceWhenDerived() {
        assertThat(document.operations().stream().map(Operation::toString))
                .containsExactlyInAnyOrderElementsOf(Routes.all().stream()
                        .map(route -> route.method() + " " + route.path())
                        .toList());
        assertThat(document.root().findValuesAsString("operationId")).doesNotHaveDuplicates();
        assertThat(document.root().findValuesAsString("$ref"))
                .allMatch(
                        reference -> document.root().at(reference.substring(1)).isObject());
        assertThat(Manual.page("docs/reference/control-api.md").find("`([A-Z]+ /v1/[^`?]*)`"))
                .as("routes in the reference")
                .hasSameElementsAs(
                        document.operations().stream().map(Operation::toString).toList());
    }

    @Test
    void shouldDescribeEveryFieldWhenDerived() {
        List<String> undescribed = new ArrayList<>();
        for (var schema : document.root().at("/components/schemas").properties()) {
            assertThat(schema.getKey()).as("records with the same name").doesNotMatch(".*\\d");
            for (var field : schema.getValue().get("properties").properties()) {
                if (field.getValue().path("description").asString().isBlank()) {
                    undescribed.add(schema.getKey() + "." + field.getKey());
                }
            }
        }
        assertThat(undescribed).isEmpty();
    }

    @Test
    void shouldRespondAsDocumentedWhenEveryRouteSucceeds() {
        Set<Operation> unvisited = new LinkedHashSet<>(document.operations());
        String fault = "";
        for (String line : TOUR.lines().toList()) {
            String[] words = line.replace("FAULT", fault).split(" ", 3);
            Operation operation = document.operations().stream()
                    .filter(candidate -> candidate.matches(words[0], words[1]))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("Not documented: " + line));

            ApiFixture.Response response = api.send(words[0], words[1], words.length == 3 ? words[2] : "");

            assertThat(response.status()).as("%s: %s", line, response.text()).isLessThan(300);
            document.check(operation, response);
            unvisited.remove(operation);
            if (words[0].equals("POST") && response.json().hasNonNull("fault")) {
                fault = response.json().at("/fault/id").asString();
            }
        }
        assertThat(unvisited).isEmpty();
    }

    @Test
    void shouldReportViolationsWhenResponseDiffersFromSchema() {
        JsonNode wrong = new ObjectMapper().readTree("{\"error\":{\"code\":1,\"other\":true}}");
        List<String> violations = new ArrayList<>();

        document.validate(document.root().at("/components/schemas/ErrorResponse"), wrong, "", violations);

        assertThat(violations)
                .containsExactly(
                        ".error.message is missing",
                        ".error.code=1 is not \"string\"",
                        ".error.other is not documented");
    }
}

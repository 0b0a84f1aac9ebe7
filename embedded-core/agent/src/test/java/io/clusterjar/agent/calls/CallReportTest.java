package io.clusterjar.agent.calls;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.junit5.SimulationSetup;
import io.clusterjar.simulation.Probe;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

class CallReportTest {
    static class Exercised implements SimulationSetup {
        @Override
        public Simulation apply(Simulation simulation) {
            return simulation.probes(Probe.reached("requests-overlapped"), Probe.reached("fault-met-request"));
        }
    }

    /** Only the tests below run these. */
    static class Failing {
        @SimulatedApplication(
                value = Counter.class,
                deployment = STANDALONE,
                seeds = "1..2",
                setup = Exercised.class,
                faults = "@5s+1s crash client(app-1)")
        void sequential(Instances apps) throws IOException {
            Counter.post("app");
            apps.awaitRecovery();
            apps.any().execute(() -> Counter.visit(1));
        }

        @SimulatedApplication(
                value = Counter.class,
                deployment = STANDALONE,
                seeds = "1",
                faults = "@0s+1s call clients action=drop-reply pattern=INCR* nth=3; @0s+1s pause node-2")
        void lostReply(Instances apps) {
            for (int i = 0; i < 20; i++) {
                var _ = catchThrowable(() -> apps.any().execute(() -> Counter.visit(1)));
            }
            assertThat(apps.run().deployment().describe().contains("drop-reply)"))
                    .isFalse();
        }

        @SimulatedApplication(
                value = Counter.class,
                deployment = STANDALONE,
                seeds = "1",
                faults = "@0s+1s call clients action=pause pattern=EXPIRE*")
        void wrongCount(Instances apps) throws IOException {
            for (int i = 0; i < 20; i++) {
                Counter.post("app");
            }
            assertThat(apps.any().call(() -> Counter.shared().get("visits:0"))).isEqualTo("21");
        }
    }

    @TempDir
    Path directory;

    private List<String> failuresOf(String method) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("clusterjar.shrink", "" + method.equals("lostReply"))
                .configurationParameter("clusterjar.timeline.directory", directory.toString())
                .selectors(selectMethod(Failing.class, method, Instances.class.getName()))
                .execute()
                .testEvents()
                .failed()
                .stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow()
                        .getMessage())
                .toList();
    }

    @Tag("slow")
    @Test
    void shouldFailTheLastSeedWhenNoRequestsOverlappedAndNoFaultMetOne() {
        assertThat(failuresOf("sequential"))
                .singleElement()
                .asString()
                .startsWith("probes never reached: [requests-overlapped, fault-met-request]");
    }

    @Tag("slow")
    @Test
    void shouldListTheCallsOfAShrunkFailureOnLinesOfTheirOwn() {
        assertThat(failuresOf("lostReply").getFirst().lines().dropWhile(line -> !line.startsWith("shrunk in ")))
                .anyMatch(line -> line.startsWith("clusterjar-replay: "))
                .contains("calls around these faults, and the last ones:", "before shrinking:")
                .anyMatch(line -> line.matches(".*s app-1 \\[call-\\d+] INCR .*drop-reply\\)"));
    }

    @SimulatedApplication(
            value = Counter.class,
            deployment = STANDALONE,
            seeds = "1",
            setup = Exercised.class,
            faults = "@0s+1s call clients action=pause")
    void shouldReachBothProbesWhenAFaultHitsConcurrentRequests(Instance app) throws IOException {
        CompletableFuture<Integer> other = app.submit(() -> Counter.post("localhost"));

        assertThat(Counter.post("app")).isEqualTo(other.join());
    }

    @SimulatedApplication(value = Counter.class, deployment = STANDALONE, seeds = "1", waive = SanityCheck.COMMANDS)
    void shouldKeepSecretsOutOfTheLastCalls(Instance app, Run run) {
        try (Jedis jedis = new Jedis(HostAndPort.from(app.redis().nodes().get(0)))) {
            jedis.aclSetUser("till", ">hunter2");
            jedis.configSet("masterauth", "hunter2");
            jedis.sendCommand(Protocol.Command.MULTI);
            jedis.sendCommand(Protocol.Command.CONFIG, "GET", "masterauth");
            jedis.sendCommand(Protocol.Command.EXEC);
            assertThatThrownBy(() -> jedis.sendCommand(() -> "AUHT".getBytes(UTF_8), "hunter2"))
                    .hasMessageContaining("unknown command");
        }

        assertThat(run.deployment().describe())
                .doesNotContain("hunter2")
                .contains("EXEC -> (redacted)", "AUHT (redacted)");
    }

    @Test
    @Tag("slow")
    void shouldShowTheLastCallsWithTheirThreadsAndPutHttpInTheTimeline() throws IOException {
        String message = failuresOf("wrongCount").get(0);

        assertThat(message.lines()).hasSizeLessThanOrEqualTo(25);
        assertThat(message)
                .containsSubsequence(
                        "EXPIRE visits:0 600 -> 1 (fault: pause)",
                        "last calls",
                        "test [wrongCount] POST http://app:8080/visits?page=1 -> 204",
                        "app-1 [HTTP-Dispatcher] INCR visits:0 -> 20",
                        "app-1 [call-1] GET visits:0 -> 20");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(file -> file.toString().endsWith(".jsonl"))
                            .findFirst()
                            .orElseThrow())
                    .content()
                    .contains("test HTTP", "\"operation\":\"POST http://app:8080/visits?page=1");
        }
    }
}

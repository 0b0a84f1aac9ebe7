package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.ServerNode;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** predixy recovers from random faults. {@code -Dclusterjar.test.seeds=N} sets the number of seeds of each pool. */
@Tag("slow")
class PredixyRandomFaultsTest extends ProxyScenario {
    private static final int FAULT_SECONDS = 60;

    private static final List<String> TAGS = List.of("{a}", "{b}", "{c}");
    private static final List<String> REQUESTS =
            List.of("SET %s v", "GET %s", "MGET %s {a}1 {c}1", "BLPOP %slist 1", "SUBSCRIBE %s", "WATCH %s");

    private boolean hasLostPower;

    static Stream<Arguments> seeds() {
        return IntStream.range(0, Integer.getInteger("clusterjar.test.seeds", Tier.select(1, 4, 12)))
                .boxed()
                .flatMap(seed -> Stream.of(Pool.values()).map(pool -> Arguments.of(pool, seed)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldWorkOnceTheFaultsHaveHealed(Pool pool, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        start(
                deploy(pool, seed),
                predixy(
                        "ServerTimeout " + random.nextInt(2),
                        "ServerFailureLimit " + (1 + random.nextInt(10)),
                        "StaticSlaveReadPriority " + 60 * random.nextInt(2),
                        "DynamicSlaveReadPriority " + 60 * random.nextInt(2)));
        List<ProxyClient> waiting = new ArrayList<>();
        for (int second = 0; second < FAULT_SECONDS; second++) {
            injectOrHeal(random);
            String request = REQUESTS.get(random.nextInt(REQUESTS.size()));
            waiting.add(connect().send(request.formatted(TAGS.get(random.nextInt(TAGS.size())))));
            advanceMs(1_000);
        }

        deployment.healAll();
        deployment.await().fastForward().converged();
        advanceMs(150_000); // TCP retransmits at least every two minutes.

        assertThat(waiting).extracting(ProxyClient::reply).doesNotContain(NO_REPLY);
        if (hasLostPower) {
            useUpHalfOpenConnections();
        }
        for (String tag : TAGS) {
            assertThat(client.calls("RPUSH " + tag + "end v", "BLPOP " + tag + "end 1", "GET " + tag + "none"))
                    .containsExactly(":1", "[" + tag + "end, v]", "nil");
        }
    }

    /** Without {@code KeepAlive}, only the next request on an idle connection shows that its server has restarted. */
    private void useUpHalfOpenConnections() {
        for (int round = 0; round < 10; round++) {
            for (String tag : TAGS) {
                List.of("SET %s v", "GET %s", "BLPOP %slist 1")
                        .forEach(it -> connect().send(it.formatted(tag)));
            }
            advanceMs(3_000);
        }
    }

    private void injectOrHeal(SplittableRandom random) {
        List<ServerNode> running = deployment.servers().stream()
                .filter(server -> server.isRunning() && !server.equals(proxy))
                .toList();
        if (running.size() < 3 || random.nextInt(12) == 0) {
            deployment.healAll();
            return;
        }
        ServerNode server = running.get(random.nextInt(running.size()));
        switch (random.nextInt(20)) {
            case 0 -> server.crash();
            case 1 -> {
                server.crash(CrashMode.POWER_LOSS);
                hasLostPower = true;
            }
            case 2 -> server.pause();
            case 3 -> deployment.network().isolate(server);
            case 4 -> deployment.network().isolate(server, Cut.RESET);
            case 5 -> deployment.network().partition(proxy, server);
            default -> {}
        }
    }
}

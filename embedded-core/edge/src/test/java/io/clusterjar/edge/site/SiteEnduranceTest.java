package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.clusterjar.edge.Machines;
import io.clusterjar.runtime.LockstepClocks;
import io.clusterjar.testing.Tier;
import io.clusterjar.testing.endurance.BrokenPeer;
import io.clusterjar.testing.endurance.BrokenPeer.Failure;
import io.clusterjar.testing.endurance.Endurance;
import io.clusterjar.testing.endurance.VanishingClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The machines of a site on real sockets and files, while one of them, and then the majority, stays away. */
@Tag("slow")
class SiteEnduranceTest {
    /** The least that remain: three nodes dial six, or six dial three. */
    private static final int DIALS_PER_SECOND = 18;

    private static final Set<Failure> FAILURES =
            Tier.isLong() ? EnumSet.range(Failure.REFUSED, Failure.REJECTED) : EnumSet.of(Failure.RESET);

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldNotGrowWhenPeersFail(@TempDir Path directory) throws Exception {
        Endurance endurance = new Endurance(directory).firstRound(500);
        try (LoopbackSite site = new LoopbackSite(directory, builder -> builder.password("secret"))) {
            site.start();
            endurance.assertNoGrowthPer(new VanishingClients(site.port(0) + 10_000, VanishingClients.PROBES));
            List<Integer> ports = new ArrayList<>();
            for (int stopped = 2; stopped > 0; stopped--) {
                site.machines.remove(stopped).close();
                int port = site.port(stopped);
                ports.addAll(List.of(port, port + 1, port + 2, port + 10_000, port + 10_001, port + 10_002));
                for (Failure failure : FAILURES) {
                    try (BrokenPeer peer = new BrokenPeer(failure, ports)) {
                        assertThatCode(() -> endurance.assertNoGrowth(
                                        peer.counting(DIALS_PER_SECOND, () -> passSecond(site))))
                                .as("%s on %s", failure, ports)
                                .doesNotThrowAnyException();
                    }
                }
            }
        }
    }

    private static void passSecond(LoopbackSite site) {
        LockstepClocks.advance(site.machines.stream().map(Machines::runtimeOf).toList(), Duration.ofSeconds(1));
    }
}

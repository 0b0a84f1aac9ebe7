package io.clusterjar.agent.network;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Fault;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.network.EndpointNamesTest.Idle;
import io.clusterjar.agent.network.EndpointNamesTest.Managed;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.plan.FaultSpec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;

class DnsFaultTest {
    private static InetAddress resolve(Instance app) {
        return app.call(() -> {
            try {
                return InetAddress.getByName("primary-endpoint");
            } catch (UnknownHostException e) {
                return null;
            }
        });
    }

    private static Fault inject(Run run, String fault) {
        return run.deployment().inject(FaultSpec.parse(fault));
    }

    @SimulatedApplication(
            value = Idle.class,
            instances = 2,
            deployment = STANDALONE,
            customizer = Managed.class,
            seeds = "1")
    void shouldCacheAFailureForTenSeconds(Instances apps, Run run) {
        Instance app = apps.get("app-1");
        Fault outage = inject(run, "dns client(app-1) fail=true");
        assertThat(resolve(app)).isNull();
        assertThat(resolve(apps.get("app-2"))).isNotNull();
        outage.close();

        run.sleep(ofSeconds(9));
        assertThat(resolve(app)).isNull();
        run.sleep(ofSeconds(1));
        assertThat(resolve(app)).isNotNull();
    }

    @SimulatedApplication(value = Idle.class, deployment = STANDALONE, customizer = Managed.class, seeds = "1")
    void shouldDelayOnlyTheLookUpsThatMissTheCache(Instances apps, Run run) {
        inject(run, "dns client(app-1) name=primary-* delay=3s");
        long startMs = run.nowMs();

        assertThat(resolve(apps.any())).isNotNull().isEqualTo(resolve(apps.any()));
        assertThat(run.nowMs() - startMs).isEqualTo(3_000);
    }

    @SimulatedApplication(value = Idle.class, deployment = STANDALONE, customizer = Managed.class, seeds = "1")
    void shouldUseAStaleAddressWhenTheLookUpFails(Instances apps, Run run) {
        Instance app = apps.any();
        app.execute(() -> Security.setProperty("networkaddress.cache.stale.ttl", "50"));
        InetAddress address = resolve(app);
        inject(run, "dns client(app-1) fail=true");

        run.sleep(ofSeconds(31));
        assertThat(resolve(app)).isEqualTo(address);
        run.sleep(ofSeconds(19));
        assertThat(resolve(app)).isNull();
    }

    @SimulatedApplication(value = Idle.class, deployment = STANDALONE, seeds = "1")
    void shouldRefuseTheFaultWhenThereIsNoEndpoint(Run run) {
        assertThatThrownBy(() -> inject(run, "dns client(app-1) fail=true"))
                .hasMessageContaining("dns needs stable endpoints");
    }
}

package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.NO_SERVER;
import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Predixy;
import io.clusterjar.engine.persistence.LoggedWarnings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Lines of a {@code predixy.conf} that do not fit the deployment. */
class PredixyFileWarningsTest extends ProxyScenario {
    private static final String CLUSTER_POOL = "ClusterServerPool {\nServers {\n+ 10.1.0.1:6379\n}\n}\n";
    private static final String SENTINEL_POOL =
            "SentinelServerPool {\nSentinels {\n+ 10.1.0.1:26379\n}\nGroup %s {\n}\n}\n";
    private static final String CENTERS =
            "DataCenter {\nDC east {\nAddrPrefix {\n+ %s\n}\nReadPolicy {\neast 50\n}\n}\n}\nLocalDC east\n";

    @RegisterExtension
    final LoggedWarnings warnings = new LoggedWarnings();

    @Test
    void shouldReadAndWarnWhenNoNodeIsInADataCenter() {
        start(deploy(Pool.CLUSTER, 1), file(CLUSTER_POOL + CENTERS.formatted("10.1")));

        assertThat(client.calls("SET k v", "GET k")).containsExactly(OK, "v");
        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .startsWith("predixy-1: predixy.conf:6: DataCenter is ignored");
    }

    @Test
    void shouldReadAndWarnWhenTheDataCenterIsAppended() {
        start(deploy(Pool.SENTINEL, 1), Predixy.defaults().and(CENTERS.formatted("10.1")));

        assertThat(client.calls("SET k v", "GET k")).containsExactly(OK, "v");
        assertThat(warnings.lines()).singleElement().asString().contains("additional lines:1: DataCenter is ignored");
    }

    @Test
    void shouldApplyTheReadPolicyAndWarnWhenOnlySomeNodesAreInADataCenter() {
        EmbeddedCluster cluster = cluster().replicas(0).startStepped(1);
        start(
                cluster,
                file(CLUSTER_POOL + CENTERS.formatted(cluster.masterOf("b").address())));

        assertThat(client.calls("GET b", "GET a")).containsExactly("nil", NO_SERVER);
        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .startsWith("predixy-1: predixy.conf:6: DataCenter has no AddrPrefix for")
                .contains(cluster.masterOf("a").address().toString());
    }

    @Test
    void shouldWarnWhenTheSentinelsDoNotMonitorAGroup() {
        start(deploy(Pool.SENTINEL, 1), file(SENTINEL_POOL.formatted("shop")));

        assertThat(client.call("GET k")).isEqualTo(NO_SERVER);
        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .startsWith("predixy-1: predixy.conf:5: Group shop is not one of the deployment's masters [mymaster]");
    }

    @Test
    void shouldLogNothingWhenTheFileFits() {
        var redis = deploy(Pool.SENTINEL, 1);
        start(
                redis,
                file(SENTINEL_POOL.formatted("mymaster")
                        + CENTERS.formatted(redis.node(0).host())));
        redis.proxy(Predixy.defaults());
        redis.proxy(file("StandaloneServerPool {\nGroup any {\n+ 10.1.0.1:6379\n}\n}\n"));

        assertThat(client.calls("SET k v", "GET k")).containsExactly(OK, "v");
        assertThat(warnings.lines()).isEmpty();
    }

    private static Predixy file(String text) {
        return Predixy.config(text).port(0);
    }
}

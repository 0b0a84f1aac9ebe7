package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.internal.client.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The shard of the hash tag {@code {b}} in a site of three copies, in virtual time. */
final class ShardFixture implements AutoCloseable {
    final SimulatedSite site;
    final ClusterNode master;
    final ClusterNode first;
    final ClusterNode second;

    ShardFixture() {
        this(builder -> {});
    }

    ShardFixture(Consumer<EmbeddedClusterBuilder> options) {
        site = new SimulatedSite(1, 3, 3, 2, false, options);
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(3);
        master = site.cluster.masterOf("{b}");
        first = site.cluster.replicasOf(master).get(0);
        second = site.cluster.replicasOf(master).get(1);
        await(() -> positionOf(master).term().members().size() == 3
                && !positionOf(master).term().isChanging());
        assertThat(confirm("SET", "order{b}", "open")).isEqualTo("OK");
        site.run(2000);
    }

    /** Sends a write to the master, and returns the reply to its confirmation. */
    String confirm(String... write) {
        return call(master, List.of(List.of(write), SiteRequest.CONFIRM.command(3000)))
                .text();
    }

    /** Sends commands on one connection, and returns the last reply. */
    Reply call(ClusterNode node, List<List<String>> commands) {
        try (NodeAccess access = new SiteAccess(Handles.server(node))) {
            Reply last = null;
            for (List<String> command : commands) {
                last = access.call(
                        Handles.server(node).clientAddress(), Duration.ofMinutes(1), NodeAccess.utf8(command));
            }
            return last;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    CopyPosition positionOf(ClusterNode node) {
        return CopyStatus.parse(site.status(node)).position();
    }

    void await(BooleanSupplier condition) {
        for (int step = 0; step < 1200 && !condition.getAsBoolean(); step++) {
            site.run(50);
        }
        assertThat(condition.getAsBoolean()).as(site::describe).isTrue();
    }

    void awaitInfo(ClusterNode node, String text) {
        await(() -> String.valueOf(node.execute("INFO")).contains(text));
    }

    @Override
    public void close() {
        site.close();
    }
}

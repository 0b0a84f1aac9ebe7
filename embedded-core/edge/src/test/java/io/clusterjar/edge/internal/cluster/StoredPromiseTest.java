package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.site.election.PromiseFile;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredPromiseTest {
    /** Reads the file, because the status would also show the ballot of the term in the AOF. */
    @Test
    void shouldKeepItsVoteThroughAPowerLoss() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            site.run(5000);
            ClusterNode first = site.cluster.masterOf("a");
            List<ClusterNode> copies = site.cluster.replicasOf(first);
            site.crash(site.machineOf(first), CrashMode.POWER_LOSS);
            site.run(20_000);
            ClusterNode elected = site.cluster.masterOf("a");
            Ballot ballot = CopyStatus.parse(site.status(elected)).ballot();
            ClusterNode voter = copies.get(1 - copies.indexOf(elected));

            site.crash(site.machineOf(voter), CrashMode.POWER_LOSS);

            var disk = Handles.deployment(site.cluster)
                    .launcher()
                    .machineFaults()
                    .files(Handles.server(voter).managedNode());
            assertThat(PromiseFile.read(disk)).isEqualTo(ballot).isNotEqualTo(Ballot.NONE);
        }
    }
}

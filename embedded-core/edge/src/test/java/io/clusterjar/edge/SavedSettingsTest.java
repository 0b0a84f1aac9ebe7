package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that save or reload settings, which each start of a machine takes from its options. */
@Tag("slow")
class SavedSettingsTest {
    private static final String ADMIN = "user default on >secret ~* &* +@all\n";

    @TempDir
    Path directory;

    private EdgeRedisBuilder machine(boolean inSite) throws IOException {
        int port = FreePorts.consecutive(1);
        EdgeRedisBuilder builder = EdgeRedis.builder(directory.resolve("data"))
                .port(port)
                .password("secret")
                .configFile(Files.writeString(directory.resolve("redis.conf"), "hz 20\n"))
                .aclFile(Files.writeString(directory.resolve("users.acl"), ADMIN));
        return inSite ? builder.peers("127.0.0.1:" + port) : builder;
    }

    private static ClusterNode nodeOf(EdgeRedis edge) {
        return edge.machine().nodeHandles().get(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseToSaveOrReloadAndNameTheRemedy(boolean inSite) throws IOException {
        try (EdgeRedis edge = machine(inSite).start()) {
            assertThatThrownBy(() -> nodeOf(edge).execute("ACL", "SAVE"))
                    .hasMessageContainingAll("ACL SAVE", "ACL file", "restart");
            assertThatThrownBy(() -> nodeOf(edge).execute("ACL", "LOAD"))
                    .hasMessageContainingAll("ACL LOAD", "ACL file", "restart");
            assertThatThrownBy(() -> nodeOf(edge).execute("CONFIG", "REWRITE"))
                    .hasMessageContainingAll("CONFIG REWRITE", "configuration file", "restart");
        }
        assertThat(directory.resolve("data/node-1/users.acl")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadTheAclFileWhenAnEarlierReleaseSavedACopy(boolean inSite) throws IOException {
        EdgeRedisBuilder builder = machine(inSite);
        builder.start().close();
        Files.writeString(directory.resolve("data/node-1/users.acl"), ADMIN + "user leaver on >old +ping\n");

        try (EdgeRedis edge = builder.start()) {
            assertThat(String.valueOf(nodeOf(edge).execute("ACL", "USERS"))).doesNotContain("leaver");
        }

        assertThat(directory.resolve("data/node-1/users.acl.saved")).content().contains("user leaver");
        assertThat(CapturedLog.lines()).anyMatch(line -> line.matches("WARNING .*users.acl.saved.*"));
    }
}

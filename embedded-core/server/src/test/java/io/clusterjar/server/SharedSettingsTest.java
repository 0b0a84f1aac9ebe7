package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two servers of one command line, each with its own file. They have no peers, so they contact no announced port. */
class SharedSettingsTest {
    @TempDir
    Path directory;

    @Test
    void shouldWarnWhenNodesShareAPortOrAFile() throws Exception {
        assertThat(warnings(
                        "cluster-config-file %s.nodes",
                        "--cluster-enabled yes --cluster-announce-port 7777", "Ready to accept"))
                .containsExactly("cluster-announce-port=7777", "dbfilename=dump.rdb");
    }

    @Tag("slow")
    @Test
    void shouldNotWarnWhenHostsAndFilesDiffer() throws Exception {
        assertThat(warnings(
                        "dbfilename %1$s.rdb\nreplica-announce-ip %1$s.localhost",
                        "--replica-announce-port 7777", "Ready to accept"))
                .isEmpty();
    }

    @Tag("slow")
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldWarnWhenTwoPathsLeadToOneDirectory() throws Exception {
        Files.createSymbolicLink(directory.resolve("b"), Files.createDirectory(directory.resolve("a")));

        assertThat(warnings("dir %s", "--appendonly yes --unixsocket s", "Configuration loaded"))
                .containsExactly("dbfilename=dump.rdb", "appendfilename=appendonly.aof", "unixsocket=s");
    }

    @Tag("slow")
    @Test
    void shouldWarnWhenSentinelsShareAPortOrAnId() throws Exception {
        String id = "a".repeat(40);

        assertThat(warnings("sentinel announce-port 7777\nsentinel myid " + id, "--sentinel", "Sentinel ID is"))
                .containsExactly("announce-port=7777", "myid=" + id);
    }

    /** Returns the settings that cause a warning. In {@code lines}, the format argument is the server's name. */
    private List<String> warnings(String lines, String options, String lastLine) throws Exception {
        Iterator<Integer> ports = ForkedServer.freePorts(2).iterator();
        for (String name : List.of("a", "b")) {
            Files.writeString(
                    directory.resolve(name + ".conf"),
                    "bind 127.0.0.1\nport " + ports.next() + "\n" + lines.formatted(name) + "\n");
        }
        try (ForkedServer server = ForkedServer.start(directory, ("a.conf b.conf " + options).split(" "))) {
            return server.awaitLine(lastLine).awaitLine(lastLine).printed.stream()
                    .filter(line -> line.matches("Warning: .* is shared by .*a.conf and .*b.conf.*"))
                    .map(line -> line.split(" ", -1)[1])
                    .toList();
        }
    }
}

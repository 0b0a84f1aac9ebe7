package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every source file longer than {@link #MAX_LINES} has a reason listed here. A longer file usually has a
 * second responsibility and should be split.
 */
@Tag("once")
class SourceFileLengthTest {
    private static final int MAX_LINES = 450;

    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry("ConfigKey.java", "a table: a row for each parameter of Redis"),
            Map.entry("FaultSpec.java", "a list to choose from: a record for each kind of fault"),
            Map.entry("CodeWriter.java", "one state: the code of a function while it is written"),
            Map.entry("Interpreter.java", "one machine: a case for each of its instructions"),
            Map.entry("Lexer.java", "one state machine, and the numbers of its tokens"),
            Map.entry("LuaTable.java", "one structure: its array and its hash grow together"),
            Map.entry("EventLoop.java", "one turn, and all that can wake it"),
            Map.entry("NodeHost.java", "one state machine: a hosted node that runs, sleeps, stands still or is dead"),
            Map.entry("MasterLink.java", "one state machine: from the greeting to the stream of commands"),
            Map.entry("SocketStream.java", "one stream, and its two ends that talk to a socket and to the fabric"),
            Map.entry("Engine.java", "one front: small methods that hand over to the parts behind it"),
            Map.entry("RedisNode.java", "where one node is put together, and asked how it stands"),
            Map.entry("Dispatcher.java", "one way: from a request to its outcome, whoever makes it"),
            Map.entry("BlockedClients.java", "one list: who waits, for what, and what ends that"),
            Map.entry("ListValue.java", "one structure: a chain of packed nodes that is changed at any place"),
            Map.entry("Connection.java", "one client: what comes in from it, and what it is told"),
            Map.entry("Replication.java", "one front: what master and replica share, and how a node becomes either"),
            Map.entry("AppendOnlyFile.java", "one state machine: a log that is off, begun, written, or written anew"),
            Map.entry("AofWriter.java", "one state machine: what is written, what is synced, and who waits for it"),
            Map.entry("BucketTable.java", "one structure: a table that grows and shrinks by a bucket at a time"),
            Map.entry("PageAllocator.java", "one structure: blocks side by side, taken, split and given back"),
            Map.entry("Listpack.java", "one format: read, and changed in place at either end and within"),
            Map.entry("KeyTable.java", "one structure: what a database needs of a key, over one table"),
            Map.entry("ServerConfig.java", "one table: the value of each parameter, by name, by type and as text"),
            Map.entry("Pipe.java", "one state machine: the bytes of one direction under what the link does to them"),
            Map.entry("SeedRun.java", "one run: from its seed to its verdict"),
            Map.entry("RdbPersistence.java", "one state machine: by whose wish data are saved, and what came of it"),
            Map.entry("ManagedNode.java", "one place: who lives there, and what outlives him"),
            Map.entry("RedisDeployment.java", "one front: what a cluster and a standalone deployment have in common"),
            Map.entry("PlannedRequestsTest.java", "a list: each thing that can be planned, over each way to a node"),
            Map.entry("ScriptsLikeRedisTest.java", "a table: scripts whose answers are compared"));

    @Test
    void shouldHaveAReasonForEveryLongFile() throws IOException {
        Map<String, Long> large = new TreeMap<>();
        for (Path file : sources()) {
            try (Stream<String> lines = Files.lines(file)) {
                long count = lines.count();
                if (count > MAX_LINES) {
                    large.put(file.getFileName().toString(), count);
                }
            }
        }

        assertThat(large)
                .as("files of more than %d lines, of which each needs a reason, and no others", MAX_LINES)
                .containsOnlyKeys(REASONS.keySet());
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> modules = Files.list(Path.of(".."));
                Stream<Path> files = modules.map(module -> module.resolve("src"))
                        .filter(Files::isDirectory)
                        .flatMap(SourceFileLengthTest::walk)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes the stream.
    private static Stream<Path> walk(Path directory) {
        try {
            return Files.walk(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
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
@Tag("slow")
class SourceFileLengthTest {
    private static final int MAX_LINES = 450;

    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry("CodeWriter.java", "Bytecode generation state of one function"),
            Map.entry("Interpreter.java", "One call stack: calls, returns and error recovery"),
            Map.entry("Lexer.java", "One state machine and its token constants"),
            Map.entry("LuaTable.java", "One data structure, whose array and hash parts are resized together"),
            Map.entry("EventLoop.java", "One loop iteration and its wake-up sources"),
            Map.entry("NodeHost.java", "One state machine: the lifecycle of a hosted node"),
            Map.entry("NodeHistory.java", "One state machine: the positions of a node's data in memory and on disk"),
            Map.entry("ReplicaRole.java", "One state machine: the connections of a replica to its master"),
            Map.entry("MasterLink.java", "One state machine: from the handshake to the command stream"),
            Map.entry("SocketStream.java", "One stream, with its socket side and its virtual network side"),
            Map.entry("Dispatcher.java", "The path from a request to its outcome, for all callers"),
            Map.entry("BlockedClients.java", "One registry of blocked clients and their wake-up conditions"),
            Map.entry("ListValue.java", "One data structure: a linked list of listpacks"),
            Map.entry("Connection.java", "Input and output state of one client"),
            Map.entry("Replication.java", "State shared by masters and replicas, and role changes"),
            Map.entry("AppendOnlyFile.java", "One state machine: AOF start, append and the schedule of rewrites"),
            Map.entry("AofSyncer.java", "One state machine: synced and awaited offsets"),
            Map.entry("SiteGuard.java", "One interface: a site's implementation of ReplicationGuard"),
            Map.entry("FileDisk.java", "One interface: the operating system's implementation of Disk"),
            Map.entry("BucketTable.java", "One data structure: a hash table that is resized incrementally"),
            Map.entry("PageAllocator.java", "One data structure: pages, their free lists and their evacuation"),
            Map.entry("Database.java", "The operations on one database, each of which notifies its listeners"),
            Map.entry("KeyTable.java", "One data structure: the keys of a database"),
            Map.entry("EngineCall.java", "One interface: the engine's implementation of Call"),
            Map.entry("ServerConfig.java", "Parameter values, accessed by name, by type and as text"),
            Map.entry("Pipe.java", "One state machine: one direction of a connection under link faults"),
            Map.entry("RdbPersistence.java", "One state machine: the triggers and results of RDB saves"),
            Map.entry("RedisDeployment.java", "Public API shared by all topologies"),
            Map.entry("ClusterAgent.java", "Connects the cluster state machine to the bus and the engine"),
            Map.entry("ClusterStateMachine.java", "One state machine: gossip and elections combined"),
            Map.entry("Membership.java", "One state machine: gossip and failure detection"),
            Map.entry("ConfigKey.java", "Table of all parameters"),
            Map.entry("DeploymentBuilder.java", "Public options shared by all topologies"),
            Map.entry("EdgeRedisBuilder.java", "Public options of an edge machine"),
            Map.entry("RealTimeRuntime.java", "The threads and the clock of one runtime"),
            Map.entry("VirtualStream.java", "One end of an in-memory connection"),
            Map.entry("TlsStream.java", "One state machine: the handshake, records and close of a TLS stream"),
            Map.entry("Clients.java", "The pending requests and replies of one iteration, for all clients"),
            Map.entry("SimulatedBus.java", "One fixture: cluster state machines and the links between them"),
            Map.entry("RequestFaultsTest.java", "Each request fault over each transport"),
            Map.entry("BlockingPrograms.java", "Table of programs whose outcomes are compared with the JVM's"),
            Map.entry("ScriptsLikeRedisTest.java", "Table of scripts whose replies are compared"),
            Map.entry("UnconnectedApplicationTest.java", "Table of Spring tests that one check must pass or fail"),
            Map.entry("ProxiesTest.java", "The public proxy API, for both kinds of proxy"));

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
                .as("files over %d lines; list exactly these in REASONS", MAX_LINES)
                .containsOnlyKeys(REASONS.keySet());
    }

    private static List<Path> sources() {
        return Repository.sourceDirectories().stream()
                .flatMap(directory -> Repository.javaFiles(directory).stream())
                .toList();
    }
}

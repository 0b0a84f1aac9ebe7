package io.clusterjar.internal.launch;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One node with the rules of an edge machine, in virtual time, whose files a test replaces. */
final class ProtectedNode implements AutoCloseable {
    static final String MANIFEST = "appendonlydir/appendonly.aof.manifest";

    final ClusterNode node;
    final Disk disk;
    private final RedisDeployment deployment;

    ProtectedNode(DeploymentBuilder<?> builder, Consumer<ServerConfig> rules) {
        builder.engine(NodeEngine.EMBEDDED).config("appendonly", "yes").config("appendfsync", "always");
        Handles.settings(builder).addCompletion(resolved -> rules.accept(resolved.config()));
        deployment = builder.startStepped(1);
        node = deployment.nodes().get(0);
        disk = Handles.server(node).managedNode().disk();
    }

    static String increment(int sequence) {
        return "appendonlydir/appendonly.aof." + sequence + ".incr.aof";
    }

    static String base(int sequence) {
        return "appendonlydir/appendonly.aof." + sequence + ".base.rdb";
    }

    Map<String, byte[]> files() {
        Map<String, byte[]> files = new TreeMap<>();
        disk.list().forEach(name -> files.put(name, disk.read(name)));
        return files;
    }

    /** Kills the node and replaces all its files. */
    void install(Map<String, byte[]> files) {
        if (node.state() != NodeState.DOWN) {
            node.crash();
        }
        disk.list().forEach(disk::delete);
        files.forEach(disk::replace);
    }

    void restartWith(Map<String, byte[]> files) {
        install(files);
        node.restart();
    }

    void rewrite() {
        node.execute("BGREWRITEAOF");
        deployment.await().until("the rewrite has ended", () -> !disk.list().contains(base(1)));
    }

    String pollReport() {
        return Handles.deployment(deployment).launcher().lifecycle().damage().pollReport(node.name());
    }

    /** Returns a copy in which one file has another content, or is missing if that is null. */
    static Map<String, byte[]> with(Map<String, byte[]> files, String name, byte[] content) {
        Map<String, byte[]> changed = new TreeMap<>(files);
        changed.compute(name, (key, old) -> content);
        return changed;
    }

    static Map<String, byte[]> resized(Map<String, byte[]> files, String name, int lengthBytes) {
        return with(files, name, Arrays.copyOf(files.get(name), lengthBytes));
    }

    static Map<String, byte[]> flipped(Map<String, byte[]> files, String name, int offset) {
        byte[] content = files.get(name).clone();
        content[offset] ^= 1;
        return with(files, name, content);
    }

    @Override
    public void close() {
        deployment.close();
    }
}

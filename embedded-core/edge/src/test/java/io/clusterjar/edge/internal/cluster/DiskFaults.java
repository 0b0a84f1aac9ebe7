package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SmallVolume;
import io.clusterjar.StartFailedException;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.config.SimulatedDisk;
import io.clusterjar.runtime.VirtualTimeRuntime;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Fills, breaks and slows the disks of simulated machines, cuts their power, and restarts their nodes as a machine does. */
final class DiskFaults {
    /** The nodes on one volume. */
    record Box(List<ClusterNode> nodes, SmallVolume volume) {}

    final Random random;
    private final VirtualTimeRuntime runtime;
    private final List<Box> boxes = new ArrayList<>();
    private final Map<ClusterNode, Consumer<ServerConfig>> settings = new HashMap<>();
    private final List<Fault> active = new ArrayList<>();
    private final List<String> log = new ArrayList<>();

    DiskFaults(RedisDeployment deployment, Random random) {
        this.random = random;
        runtime =
                VirtualTimeRuntime.of(Handles.deployment(deployment).launcher().runtime());
        runtime.threads().start("supervisor", () -> {
            while (true) {
                run(1000);
                boxes.forEach(box -> box.nodes().forEach(this::restartIfDown));
            }
        });
    }

    static SmallVolume newVolume(Random random) {
        return new SmallVolume((4 + random.nextInt(5)) << 20);
    }

    /** Makes stopped nodes one machine. */
    void add(List<ClusterNode> nodes, SmallVolume volume) {
        MachineLink link = new MachineLink();
        nodes.forEach(node -> configure(node, config -> {
            config.machineLink(link);
            config.simulatedDisk(new SimulatedDisk(0));
        }));
        boxes.add(new Box(nodes, volume));
    }

    void configure(ClusterNode node, Consumer<ServerConfig> change) {
        settings.merge(node, change, Consumer::andThen);
    }

    /** Applies the settings of a node to the configuration, which all nodes share and copy at their start. */
    ClusterNode prepare(ClusterNode node) {
        settings.get(node)
                .accept(Handles.server(node).managedNode().definition().config());
        return node;
    }

    private void restartIfDown(ClusterNode node) {
        if (node.state() == NodeState.DOWN) {
            Throwable cause = Handles.server(node).managedNode().failure();
            if (cause != null && !(cause instanceof UncheckedIOException)) {
                throw new AssertionError(node + " has stopped for a cause other than its disk", cause);
            }
            try {
                prepare(node).restart();
                note("restarted " + node + " after " + cause);
            } catch (StartFailedException e) {
                note(e.getMessage());
            }
        }
    }

    /** Adds a fault to a random machine. It lasts until {@link #heal}. */
    void inject() {
        Box box = boxes.get(random.nextInt(boxes.size()));
        int kind = random.nextInt(6);
        note(List.of("fill", "fill nearly", "fail", "hang", "slow down", "cut").get(kind) + " the disk of "
                + box.nodes());
        switch (kind) {
            case 0 -> box.volume().fill(0);
            case 1 -> box.volume().fill(random.nextInt(1 << 20));
            case 2 -> box.nodes().forEach(node -> active.add(node.disk().failFsync()));
            case 3 -> box.nodes().forEach(node -> active.add(node.disk().slow(Duration.ofSeconds(12))));
            case 4 -> box.nodes().forEach(node -> active.add(node.disk().slow(Duration.ofMillis(20))));
            default -> cutPower(box);
        }
    }

    void heal() {
        note("heal");
        active.forEach(Fault::close);
        active.clear();
        boxes.forEach(box -> box.volume().removeForeignFiles());
    }

    void fillLargestDisk() {
        note("fill the largest disk");
        Collections.max(boxes, Comparator.comparingLong(box -> box.volume().totalBytes()))
                .volume()
                .fill(0);
    }

    void cutAllPower() {
        note("cut all power");
        boxes.forEach(DiskFaults::cutPower);
    }

    private static void cutPower(Box box) {
        for (ClusterNode node : box.nodes()) {
            if (node.state() == NodeState.DOWN) {
                Handles.server(node).managedNode().disk().losePower();
            } else {
                node.crash(CrashMode.POWER_LOSS);
            }
        }
    }

    /** Returns bytes that no compression shortens. */
    byte[] newValue() {
        byte[] value = new byte[1024 + random.nextInt(47 * 1024)];
        random.nextBytes(value);
        return value;
    }

    /** Waits until {@code obstacle} returns an empty string. */
    void await(long limitMs, Supplier<String> obstacle) {
        long endMs = nowMs() + limitMs;
        for (String found = obstacle.get(); !found.isEmpty(); found = obstacle.get()) {
            assertThat(nowMs()).as("%s after %d ms", found, limitMs).isLessThan(endMs);
            run(500);
        }
    }

    void run(long durationMs) {
        runtime.threads().sleep(Duration.ofMillis(durationMs));
    }

    long nowMs() {
        return runtime.time().nowNs() / 1_000_000;
    }

    void note(String text) {
        log.add(nowMs() + "ms " + text);
    }

    @Override
    public String toString() {
        return String.join("\n", log)
                + boxes.stream().map(box -> "\n" + box.volume()).collect(Collectors.joining());
    }
}

package io.clusterjar.samples.bench;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;

/** Measures a site of three machines beside a real cluster with the same topology and node timeout. */
final class SiteSection {
    private static final int MACHINES = 3;
    private static final int NODES_PER_MACHINE = 1 + SiteScenario.REPLICAS;
    private static final int BLOCKS_PER_ROUND = 2;
    /** Below the ephemeral ports, also with the offset of the bus. */
    private static final int FIRST_PORT = 21_000;

    private static final int LAST_PORT = 22_000;

    private final ChildJvms jvms;
    private final Sizes sizes;
    private final List<Path> classPath;
    private final List<List<String>> rows = new ArrayList<>();
    private final List<EdgeProcess> machines = new ArrayList<>();
    private final List<Integer> machinePorts = new ArrayList<>();
    private final List<Integer> realPorts = new ArrayList<>();

    SiteSection(ChildJvms jvms, Sizes sizes) throws IOException {
        this.jvms = jvms;
        this.sizes = sizes;
        classPath = classPath(jvms);
    }

    static List<Path> classPath(ChildJvms jvms) throws IOException {
        return ChildJvms.concat(
                jvms.builds().get(0).classPath(),
                ChildJvms.locate(ChildJvms.concat(List.of("io.clusterjar.edge.EdgeRedis"), ChildJvms.JEDIS)));
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Edge site");
        if (!Servers.isInstalled(Servers.REDIS, report) || !Servers.isInstalled("redis-cli", report)) {
            return;
        }
        report.method("""
                Three machines with their defaults beside nine real servers with `appendfsync always`. All share
                one host and one disk, and have one key and a node timeout of 5 s. A real machine is a master and one replica of each
                other master. The idle figures are those of one machine after a limited wait for the JIT, and the
                traffic is its TCP payload to the others. A confirmed `SET` uses `edge.client()` on the master's machine,
                or is pipelined with `WAITAOF 1 1`. The fourth machine is running when `addMachine` begins. For the real
                servers, `redis-cli --cluster` adds a master and two replicas and rebalances, but moves no replica.
                """);
        rows.add(List.of("Measurement", "clusterjar", Servers.nameOf(Servers.REDIS), "Ratio"));
        try (RedisProcesses real = new RedisProcesses()) {
            startRealMachines(real, MACHINES);
            real.createCluster(SiteScenario.REPLICAS);
            real.awaitReplicas(MACHINES * SiteScenario.REPLICAS);
            startMachines(MACHINES);
            for (EdgeProcess machine : machines) {
                machine.ask(SiteScenario.SETTLE);
            }
            confirmedWrite();
            idle(real);
            add("Adding a fourth machine", "%.1f s", addMachine(), addRealMachine(real));
        } finally {
            machines.forEach(EdgeProcess::close);
        }
        report.table(rows);
    }

    private void startRealMachines(RedisProcesses real, int count) throws IOException, InterruptedException {
        for (int i = 0; i < count * NODES_PER_MACHINE; i++) {
            realPorts.add(real.start(
                    Servers.REDIS,
                    "--cluster-enabled yes --cluster-node-timeout 5000 --appendonly yes --appendfsync always"
                            .split(" ", -1)));
        }
        real.awaitPongs();
    }

    private void startMachines(int count) throws IOException {
        int first = machines.size();
        addFreePorts(machinePorts, first + count);
        String peers = machinePorts.stream().map(SiteSection::address).collect(Collectors.joining(","));
        for (int port : machinePorts.subList(first, first + count)) {
            Path home = jvms.newDirectory();
            machines.add(new EdgeProcess(
                    jvms.command(classPath, List.of(), SiteScenario.class, home.resolve("data"), port, peers),
                    home.resolve("log")));
        }
        for (EdgeProcess machine : machines.subList(first, first + count)) {
            machine.readNumber();
        }
    }

    /** Adds the first ports of further machines, until the list has {@code total}. */
    static void addFreePorts(List<Integer> ports, int total) throws IOException {
        for (int port = FIRST_PORT; ports.size() < total; port += NODES_PER_MACHINE) {
            if (port > LAST_PORT) {
                throw new IOException("Too few ports from " + FIRST_PORT + " to " + LAST_PORT + " are free");
            } else if (!ports.contains(port) && areFree(port)) {
                ports.add(port);
            }
        }
    }

    private static boolean areFree(int firstPort) throws IOException {
        try {
            for (int port = firstPort; port < firstPort + NODES_PER_MACHINE; port++) {
                new ServerSocket(port, 0, InetAddress.getLoopbackAddress()).close();
                new ServerSocket(port + Address.BUS_PORT_OFFSET, 0, InetAddress.getLoopbackAddress()).close();
            }
            return true;
        } catch (BindException inUse) {
            return false;
        }
    }

    static String address(int port) {
        return "127.0.0.1:" + port;
    }

    private void confirmedWrite() throws IOException {
        EdgeProcess machine = machines.get(0);
        machine.ask(SiteScenario.WRITE + " " + realPorts.get(0) + " " + BLOCKS_PER_ROUND * sizes.rounds());
        add(
                SiteScenario.CONFIRMED_WRITE,
                "%.2f ms",
                machine.figure(SiteScenario.CONFIRMED_WRITE + EdgeScenario.EMBEDDED) / 1000,
                machine.figure(SiteScenario.CONFIRMED_WRITE + EdgeScenario.SIDECAR) / 1000);
    }

    private void idle(RedisProcesses real) throws IOException, InterruptedException {
        List<Process> servers = new ArrayList<>(List.of(real.at(realPorts.get(0))));
        for (int masterPort : realPorts.subList(1, MACHINES)) {
            try (Jedis master = RedisProcesses.connect(masterPort)) {
                String replica = master.clusterReplicas(master.clusterMyId()).get(0);
                servers.add(real.at(Integer.parseInt(replica.replaceFirst(".*:(\\d+)@.*", "$1"))));
            }
        }
        IdleCost idle = IdleCost.measure(machines.get(0), servers, sizes);
        add(
                idle.cpuTitle(),
                "%.1f ms",
                idle.application().cpuMs(),
                idle.servers().cpuMs());
        add(
                "Idle traffic per second",
                "%.1f kB",
                idle.application().sentBytes() / 1000,
                idle.servers().sentBytes() / 1000);
    }

    /** Returns the seconds until the slots and the replicas have moved. */
    private double addMachine() throws IOException {
        startMachines(1);
        long startNs = System.nanoTime();
        machines.get(0).ask(SiteScenario.ADD + " " + address(machinePorts.get(MACHINES)));
        return (System.nanoTime() - startNs) / 1e9;
    }

    private double addRealMachine(RedisProcesses real) throws IOException, InterruptedException {
        startRealMachines(real, 1);
        String seed = address(realPorts.get(0));
        List<Integer> added = realPorts.subList(MACHINES * NODES_PER_MACHINE, realPorts.size());
        long startNs = System.nanoTime();
        RedisProcesses.run("redis-cli", "--cluster", "add-node", address(added.get(0)), seed);
        String masterId;
        try (Jedis master = RedisProcesses.connect(added.get(0))) {
            masterId = master.clusterMyId();
        }
        for (int port : realPorts.subList(0, MACHINES * NODES_PER_MACHINE)) {
            RedisProcesses.awaitReply(port, masterId, "CLUSTER NODES");
        }
        for (int port : added.subList(1, NODES_PER_MACHINE)) {
            RedisProcesses.run(
                    "redis-cli",
                    "--cluster",
                    "add-node",
                    address(port),
                    seed,
                    "--cluster-slave",
                    "--cluster-master-id",
                    masterId);
        }
        real.awaitReplicas((MACHINES + 1) * SiteScenario.REPLICAS);
        RedisProcesses.run("redis-cli", "--cluster", "rebalance", seed, "--cluster-use-empty-masters");
        return (System.nanoTime() - startNs) / 1e9;
    }

    private void add(String title, String format, double site, double real) {
        rows.add(List.of(title, Report.format(format, site), Report.format(format, real), Report.ratio(site, real)));
    }
}

package io.clusterjar.durability;

import static io.clusterjar.durability.Requests.Operation.ADD_EVENT;
import static io.clusterjar.durability.Requests.Operation.WRITE;
import static io.clusterjar.durability.Requests.Operation.WRITE_WITH_EVENT;

import io.clusterjar.durability.Workload.Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * No acknowledged write or event is lost when a machine has only a directory, addresses and a login. Each case runs one
 * machine from Java, one from Spring Boot and one from the command line. Their logs are in {@code target/machines}.
 */
@Tag("slow")
class ShortestExamplesTest {
    private final Workload workload = new Workload();

    private Lan lan;
    private Host java;
    private Host spring;
    private Host tool;
    private List<Host> machines;

    @BeforeEach
    void connect(@TempDir Path scratch, TestInfo test) throws Exception {
        lan = new Lan(
                scratch,
                Path.of("target", "machines", test.getTestMethod().orElseThrow().getName()));
        java = lan.add("java", JavaExample.class);
        spring = lan.add("spring", SpringExample.class);
        tool = lan.add("tool", CommandLineExample.class);
        machines = List.of(java, spring, tool);
    }

    @AfterEach
    void close() {
        if (lan != null) {
            lan.close();
        }
    }

    @Test
    @Tag("long")
    void shouldKeepEveryWriteOfASingleMachine() throws Exception {
        for (Host machine : machines) {
            start(machine, List.of());
        }
        for (int cut = 1; cut <= 2; cut++) {
            cutPowerDuring(writers(machines, WRITE), machines);
            restart(machines);
            for (Host machine : machines) {
                workload.assertKept("power cut " + cut, machine, List.of(machine));
            }
        }
    }

    @Test
    @Tag("long")
    void shouldDeliverEveryEventOfAnOutboxOnce() throws Exception {
        Host central = startCentral();
        for (Host machine : machines) {
            start(machine, outbox(central));
        }
        List<Writer> writers = writers(machines, ADD_EVENT);
        writers.addAll(writers(List.of(java, spring), WRITE_WITH_EVENT));

        workload.write(writers);
        workload.assertDelivered("the start", central);
        workload.write(writers);
        workload.assertDelivered("the start", central);
        Host.cutPower(List.of(central));
        central.restart();
        workload.assertDelivered("a power cut of the central server", central);

        lan.isolate(central);
        cutPowerDuring(writers, machines);
        lan.reconnect(central);
        restart(machines);
        workload.assertDelivered("a power cut during a partition", central);

        Host.cutPower(List.of(central));
        central.disk().replace();
        central.restart();
        workload.assertDelivered("the loss of the central server's disk", central);
    }

    @Test
    void shouldKeepEveryWriteAndEventOfASite() throws Exception {
        Host central = startCentral();
        String peers = machines.stream()
                .map(machine -> machine.address() + ":" + Host.PORT)
                .collect(Collectors.joining(","));
        for (Host machine : machines) {
            List<String> options = new ArrayList<>(outbox(central));
            options.addAll(List.of("--bind=" + machine.address(), "--peers=" + peers, "--password=" + Host.PASSWORD));
            options.add("--port=" + Host.PORT);
            options.add("--config=cluster-bus-port-protected-mode=no"); // only the test's hosts are on the network
            start(machine, options);
        }
        workload.write(siteWriters(machines));

        for (Host isolated : List.of(java, spring)) {
            writeDuringPartition(isolated);
            lan.reconnect(isolated);
            workload.write(siteWriters(machines));
            workload.assertKept("the partition of " + isolated.name(), isolated, machines);
        }

        // The isolated machine misses these writes, so only one disk has them after the loss of the other.
        writeDuringPartition(tool);
        lan.isolate(central);
        cutPowerDuring(siteWriters(List.of(java, spring)), machines);
        java.disk().replace();
        lan.reconnect(tool);
        lan.reconnect(central);
        restart(machines);
        for (Host machine : machines) {
            workload.assertKept("a partition, a power cut and a lost disk", machine, machines);
        }
        workload.assertDelivered("a partition, a power cut and a lost disk", central);
    }

    /** Returns once the other machines have taken over. The isolated one gets requests while it still has its master. */
    private void writeDuringPartition(Host isolated) throws Exception {
        lan.isolate(isolated);
        workload.send(siteWriters(List.of(isolated)));
        workload.write(
                siteWriters(machines.stream().filter(it -> !it.equals(isolated)).toList()));
    }

    /** Cuts the power just after some acknowledgements, and while further requests are on their way. */
    private void cutPowerDuring(List<Writer> writers, List<Host> hosts) throws Exception {
        workload.write(writers); // waits for the slowest start
        workload.write(writers);
        workload.send(writers);
        Host.cutPower(hosts);
    }

    /** The queue of {@code add} has no other copy, so the machine that loses its disk does not use it. */
    private List<Writer> siteWriters(List<Host> hosts) {
        List<Writer> writers = writers(hosts, WRITE);
        hosts.forEach(host -> writers.add(new Writer(host, host.equals(tool) ? ADD_EVENT : WRITE_WITH_EVENT)));
        return writers;
    }

    private static List<Writer> writers(List<Host> hosts, Requests.Operation operation) {
        return hosts.stream().map(host -> new Writer(host, operation)).collect(Collectors.toCollection(ArrayList::new));
    }

    private void start(Host machine, List<String> options) throws IOException {
        List<String> arguments = new ArrayList<>(options);
        arguments.add("--directory=" + machine.disk().path().resolve("data"));
        if (machine.equals(tool)) {
            arguments.add(0, "edge");
            if (!arguments.contains("--port=" + Host.PORT)) {
                arguments.add("--port=" + Host.PORT); // its clients cannot ask for a free port
            }
        }
        machine.start(arguments);
    }

    private static void restart(List<Host> hosts) throws IOException {
        for (Host host : hosts) {
            host.restart();
        }
    }

    /** Starts a server with an AOF and Redis' other defaults, so a power cut takes its last second. */
    private Host startCentral() throws Exception {
        Host central = lan.add("central", CommandLineExample.class);
        central.start(List.of(
                "server",
                "--bind=" + central.address(),
                "--requirepass=" + Host.PASSWORD,
                "--dir=" + central.disk().path(),
                "--appendonly=yes"));
        return central;
    }

    private static List<String> outbox(Host central) {
        return List.of(
                "--outbox=" + central.address() + ":" + Host.PORT,
                "--outbox-password=" + Host.PASSWORD,
                "--outbox-stream=" + Workload.STREAM);
    }
}

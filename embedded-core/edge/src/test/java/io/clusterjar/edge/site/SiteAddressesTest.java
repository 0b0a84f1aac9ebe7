package io.clusterjar.edge.site;

import static io.clusterjar.edge.site.WritingApplication.PORT;
import static io.clusterjar.testing.OptionalProgram.NFT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.TieredSource;
import io.clusterjar.edge.site.NetworkedSite.Machine;
import io.clusterjar.edge.site.NetworkedSite.Network;
import io.clusterjar.testing.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a site on three hosts with each layout of addresses, and uses it with {@code redis-cli} from a fourth. */
@Tag("slow")
@Timeout(300)
class SiteAddressesTest {
    /** One key of each shard. */
    private static final List<String> KEYS = List.of("a", "b", "c");

    private NetworkedSite site;
    private List<Machine> machines;
    private int writes;

    @BeforeEach
    void createSite(@TempDir Path scratch) throws IOException {
        site = new NetworkedSite(scratch);
        machines = site.machines;
    }

    @AfterEach
    void removeSite() {
        if (site != null) {
            site.close();
        }
    }

    @ParameterizedTest(name = "{0}, bind {1}, peers by {2}, own name {3}, announces {4}, TLS {5}")
    @TieredSource(
            value = "IPV4, 0.0.0.0, address, H, '', false",
            addsLong = {
                "IPV4, * -::*, name, H, '', true",
                "IPV4, 127.0.0.1 H, address, H, '', false",
                "IPV4, SECOND H, name, H, '', false",
                "IPV6, ::, address, H, '', false",
                "NAT, 0.0.0.0, address, H, '', false",
                "IPV4, H SECOND, name, SECOND, '', false",
                "IPV4, 0.0.0.0, name, 127.0.1.1, H, false",
                "IPV4, 0.0.0.0, name, 127.0.1.1, '', false"
            })
    void shouldRedirectToReachableAddressesThroughRestartsAndAFailover(
            Network network, String bind, String peers, String ownName, String announced, boolean tls)
            throws Throwable {
        site.build(network, tls);
        for (Machine machine : machines) {
            machine.bind = bind;
            machine.peers = peers.equals("name") ? machine.peers : site.peersByAddress();
            machine.ownName = ownName;
            machine.announced = announced;
        }
        run(() -> {
            startAll();
            awaitCleanSite();

            machines.get(0).terminate();
            machines.get(0).start();
            awaitCleanSite();

            killAll();
            startAll();
            awaitCleanSite();

            failOver(machines.get(1));
        });
    }

    @Test
    @Tag("long")
    void shouldFollowAChangeOfAddressWhileRunningAndAfterAKill() throws Throwable {
        site.build(Network.IPV4, false);
        run(() -> {
            startAll();
            awaitCleanSite();

            machines.forEach(machine -> machine.removeFromLog("MISCONFIGURED")); // a new site has no grace period
            machines.get(0).moveTo(11);
            // Health can still be clean from before the change, so it does not show that every node has followed.
            Poll.until(
                    "all nodes list the new address",
                    () -> machines.stream()
                            .allMatch(machine -> IntStream.rangeClosed(PORT, PORT + 2)
                                    .allMatch(port -> listsOnlyCurrentAddresses(machine, port))));
            awaitCleanSite();

            machines.get(2).kill();
            machines.get(2).moveTo(13);
            machines.get(2).start();
            awaitCleanSite();
            assertThat(site.log).noneMatch(line -> line.contains("MISCONFIGURED"));

            failOver(machines.get(1));
        });
    }

    @Test
    @Tag("long")
    void shouldRepairLoopbackAddressesInTheFilesDuringARollingRestart() throws Throwable {
        site.build(Network.IPV4, false);
        run(() -> {
            startAll();
            awaitCleanSite();
            for (Machine machine : machines) {
                machine.terminate();
                assertThat(replaceAddressesWithLoopback(machine)).isEqualTo(6);
                machine.start();
                awaitCleanSite();
            }
        });
    }

    /** Only the first machine has the fault, so the others must wait for it. */
    @ParameterizedTest(name = "bind {0}, own name {1}, announces {2}")
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            NAME    | 127.0.1.1 | ''        | 0 | m1 resolves to 127.0.1.1   | hosts file
            H       | 127.0.1.1 | ''        | 0 | m1 resolves to 127.0.1.1   | hosts file
            0.0.0.0 | H         | SECOND    | 1 | announces 192.168.50.1     | cluster-announce-ip
            0.0.0.0 | H         | 127.0.0.1 | 1 | announces 127.0.0.1        | cluster-announce-ip
            """)
    void shouldNameTheCauseAndFormOnlyOnceItIsCorrected(
            String bind, String ownName, String announced, int reporter, String cause, String remedy) throws Throwable {
        site.build(Network.IPV4, false);
        Machine faulty = machines.get(0);
        faulty.bind = bind;
        faulty.ownName = ownName;
        faulty.announced = announced;
        run(() -> {
            startAll();
            awaitRefusalToForm(machines.get(reporter), cause, remedy);

            faulty.terminate();
            faulty.ownName = "H";
            faulty.announced = "";
            site.publishNames();
            faulty.start();
            awaitCleanSite();
        });
    }

    @Test
    @Tag("long")
    void shouldFormOnlyOnceAMachineBehindNatReachesItsOwnPorts() throws Throwable {
        site.build(Network.NAT, false);
        Machine faulty = machines.get(0);
        faulty.announced = "H";
        faulty.namespace.run(
                NFT,
                faulty.expand("table ip own { chain out { type filter hook output priority 0;"
                        + " ip daddr H meta l4proto tcp reject with tcp reset; }; }"));
        run(() -> {
            startAll();
            awaitRefusalToForm(faulty, "does not answer at any address of the peers", "its own published ports");

            faulty.namespace.run(NFT, "delete table ip own");
            awaitCleanSite();
        });
    }

    @Test
    @Tag("long")
    void shouldNameTheBusPortsWhileTheyAreClosed() throws Throwable {
        site.build(Network.IPV4, false);
        Machine faulty = machines.get(0);
        faulty.namespace.run(
                NFT, "table ip bus { chain in { type filter hook input priority 0; tcp dport 16379-16381 reject; }; }");
        run(() -> {
            startAll();
            Poll.until("health names the ports", () -> faulty.health.contains("open the bus ports"));

            faulty.namespace.run(NFT, "delete table ip bus");
            awaitCleanSite();
        });
    }

    @Test
    @Tag("long")
    void shouldReportRedirectsToLoopbackAndTwoEntriesForOneMachine() throws Throwable {
        site.build(Network.IPV4, false);
        Machine machine = machines.get(0);
        run(() -> {
            startAll();
            awaitCleanSite();

            for (int port = PORT; port <= PORT + 2; port++) {
                site.send(
                        machine,
                        port,
                        "CONFIG SET cluster-announce-hostname localhost cluster-preferred-endpoint-type hostname");
            }
            Poll.until("health reports the redirects", () -> machine.health.contains("redirects clients to localhost"));
            assertThat(machine.health).startsWith("not ready");

            machine.terminate();
            machine.peers += machine.expand(",SECOND:" + PORT);
            machine.start();
            Poll.until("health reports both entries", () -> machine.health.contains("is the machine at"));
            assertThat(machine.health).contains("MISCONFIGURED", "192.168.50.1:6379", "10.77.0.1:6379");
        });
    }

    private void run(Executable scenario) throws Throwable {
        try {
            site.publishNames();
            scenario.execute();
            assertThat(site.log).noneMatch(line -> line.contains("WRONG_DIRECTORY"));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + String.join("\n", site.log), e);
        }
    }

    private void startAll() throws IOException {
        for (Machine machine : machines) {
            machine.start();
        }
    }

    private void killAll() throws InterruptedException {
        for (Machine machine : machines) {
            machine.kill();
        }
    }

    /** Gives the other machines three node timeouts, in which they would found the site. */
    private void awaitRefusalToForm(Machine reporter, String cause, String remedy) throws Exception {
        Poll.until("health names the cause", () -> reporter.health.contains(cause));
        assertThat(reporter.health).startsWith("not ready").contains("MISCONFIGURED", remedy);
        Poll.until("all machines run", () -> machines.stream().noneMatch(machine -> machine.health.isEmpty()));
        long endNs = System.nanoTime() + 3 * ReportingMachine.NODE_TIMEOUT.toNanos();
        Poll.until("three node timeouts have passed", () -> {
            for (Machine machine : machines.subList(1, 3)) {
                assertThat(site.send(machine, PORT, "CLUSTER INFO")).contains("cluster_slots_assigned:0");
            }
            return System.nanoTime() - endNs > 0;
        });
        if (reporter == machines.get(0)) { // only it knows the cause, so the others must at least name it
            for (Machine machine : machines.subList(1, 3)) {
                Poll.until(
                        "the others report the first machine as missing",
                        () -> machine.health.contains("MACHINE_MISSING")
                                && machine.health.contains(reporter.address()));
            }
        }
    }

    /** Requires right addresses from every node as soon as health is clean. */
    private void awaitCleanSite() throws Exception {
        Poll.until("health is clean", () -> machines.stream().allMatch(SiteAddressesTest::isHealthy));
        for (Machine machine : machines) {
            for (int port = PORT; port <= PORT + 2; port++) {
                assertThat(listsOnlyCurrentAddresses(machine, port))
                        .as("%s lists the right addresses: %s", port, site.send(machine, port, "CLUSTER NODES"))
                        .isTrue();
            }
        }
        useSite(machines);
    }

    /** A name on loopback remains the only reason of a machine that its peers reach elsewhere. */
    private static boolean isHealthy(Machine machine) {
        return machine.ownName.startsWith("127.") && machine.announced.isEmpty()
                ? machine.health.startsWith(machine.expand("ready [MISCONFIGURED] [the peer NAME resolves to 127."))
                : machine.health.equals(ReportingMachine.CLEAN);
    }

    private boolean listsOnlyCurrentAddresses(Machine machine, int port) {
        try {
            List<String> hosts = site.send(machine, port, "CLUSTER NODES")
                    .lines()
                    .filter(line -> line.matches("[0-9a-f]{40} .*") && !line.contains("handshake"))
                    .map(line -> line.replaceAll("\\S+ (\\S*):\\d+@.*", "$1"))
                    .toList();
            return hosts.size() == 9
                    && machines.stream().map(Machine::address).toList().containsAll(hosts);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private void failOver(Machine victim) throws Exception {
        victim.kill();
        useSite(machines.stream().filter(machine -> machine != victim).toList());
    }

    /** Reads the last confirmed values through every node, and writes new ones. */
    private void useSite(List<Machine> running) throws Exception {
        for (String key : KEYS) {
            for (Machine machine : writes == 0 ? List.<Machine>of() : running) {
                for (int port = PORT; port <= PORT + 2; port++) {
                    awaitReply(machine, port, "GET " + key, "value-" + writes);
                }
            }
            awaitReply(running.get(0), PORT, "SET " + key + " value-" + (writes + 1), "OK");
        }
        writes++;
    }

    private void awaitReply(Machine machine, int port, String command, String reply) throws Exception {
        Poll.until(machine.address() + ":" + port + " replies to " + command + " with " + reply, () -> {
            String output = site.send(machine, port, command);
            assertThat(output).doesNotContain("127.0.", "192.168.", "172.17.");
            return output.lines().anyMatch(reply::equals);
        });
    }

    /** Returns the number of changed files. */
    private static int replaceAddressesWithLoopback(Machine machine) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(machine.directory)) {
            files = all.filter(file -> file.endsWith("nodes.conf") || file.endsWith("home"))
                    .toList();
        }
        for (Path file : files) {
            Files.writeString(file, Files.readString(file).replaceAll("10\\.77\\.0\\.\\d", "127.0.0.1"));
        }
        return files.size();
    }
}

package io.clusterjar.edge.internal.remote;

import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.edge.internal.monitor.MachineStatus;
import io.clusterjar.edge.internal.remote.SiteStatus.Copy;
import io.clusterjar.edge.internal.remote.SiteStatus.MachineState;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Asks one machine for its status, and then all machines of its site at the same time. Those are its peers, and the
 * members of its cluster that are not among them. Used by one thread, once.
 */
final class SiteSurvey {
    /** Leaves room for the peers of one site and as many other members. */
    private static final int MAX_ADDRESSES = 2 * ClusterSettings.MAX_MACHINES;

    /** The time for the second round, in which the JVM is warm. */
    private static final Duration SITE_TIMEOUT = Duration.ofSeconds(5);

    private static final Comparator<Address> ORDER =
            Comparator.comparing(Address::host).thenComparingInt(Address::port);

    private final UpstreamSettings login;
    private final Duration timeout;
    private final List<Answer> answers = new ArrayList<>();

    /** Creates a survey that waits at most {@code timeout} for the first machine. */
    SiteSurvey(UpstreamSettings login, Duration timeout) {
        this.login = login;
        this.timeout = timeout;
    }

    SiteStatus run() {
        Answer member = ask(List.of(new Address(login.host(), login.port())), 1, timeout)
                .getFirst();
        MachineStatus status = member.status();
        if (status == null || status.peers().isEmpty()) {
            answers.add(member);
        } else {
            askSite(member, status);
        }
        return new SiteStatus(answers.stream()
                .sorted(Comparator.comparing(Answer::address, ORDER))
                .map(this::describe)
                .toList());
    }

    private void askSite(Answer member, MachineStatus status) {
        int nodeCount = status.nodes().size();
        List<Address> peers = status.peers().stream()
                .map(SiteSurvey::parse)
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
        List<Address> addresses = new ArrayList<>(peers);
        member.view().stream()
                .filter(node -> !node.hasFlag("noaddr") && !node.hasFlag("handshake"))
                .map(ClusterNodesEntry::address)
                .sorted(ORDER)
                .forEach(node -> {
                    if (addresses.size() < MAX_ADDRESSES
                            && addresses.stream().noneMatch(first -> contains(first, nodeCount, node))) {
                        addresses.add(node);
                    }
                });
        List<Answer> all = new ArrayList<>(ask(addresses, nodeCount, SITE_TIMEOUT));
        String ownId = status.nodes().getFirst().id();
        if (all.stream().noneMatch(answer -> answer.hasNode(ownId))) { // as when a tunnel reaches only the member
            all.removeIf(answer -> answer.status() == null
                    && nodesAt(member, answer.address(), nodeCount).stream().anyMatch(member::hasNode));
            all.add(member);
        }
        for (Answer answer : all) {
            if (peers.contains(answer.address()) || !isOtherAddress(answer, member, nodeCount, all)) {
                answers.add(answer);
            }
        }
    }

    /** Returns true for a second address of a machine, or for a former one that the member still lists. */
    private boolean isOtherAddress(Answer answer, Answer member, int nodeCount, List<Answer> all) {
        boolean reported = answer.status() != null;
        List<String> ids = reported
                ? answer.nodes().stream().map(MachineStatus.Node::id).toList()
                : nodesAt(member, answer.address(), nodeCount);
        return (reported ? answers : all)
                .stream().anyMatch(other -> ids.stream().anyMatch(other::hasNode));
    }

    private static List<String> nodesAt(Answer member, Address first, int nodeCount) {
        return member.view().stream()
                .filter(node -> contains(first, nodeCount, node.address()))
                .map(ClusterNodesEntry::id)
                .toList();
    }

    private static boolean contains(Address first, int nodeCount, Address node) {
        return first.host().equals(node.host())
                && node.port() >= first.port()
                && node.port() < first.port() + nodeCount;
    }

    /** Accepts any text as a host, so that an invalid peer is shown as unreachable. */
    private static Address parse(String peer) {
        try {
            return ClusterSettings.parse(peer);
        } catch (IllegalArgumentException _) {
            return new Address(peer, 0);
        }
    }

    private List<Answer> ask(List<Address> machines, int nodeCount, Duration limit) {
        try (Calls calls = new Calls(login, limit)) {
            List<Future<Answer>> pending = machines.stream()
                    .map(machine -> calls.start(() -> Answer.ask(calls, machine, nodeCount)))
                    .toList();
            List<Answer> results = new ArrayList<>();
            for (int i = 0; i < machines.size(); i++) {
                try {
                    results.add(calls.await(pending.get(i)));
                } catch (IOException e) {
                    results.add(Answer.failed(machines.get(i), e));
                }
            }
            return results;
        }
    }

    private MachineState describe(Answer answer) {
        MachineStatus status = answer.status();
        return new MachineState(
                answer.address().toBracketedString(),
                status == null ? null : status.name(),
                answer.condition(),
                answer.reasons(),
                answer.reasonCodes(),
                status == null ? null : known(status.outboxEvents()),
                answer.nodes().stream().map(node -> describe(answer, node)).toList());
    }

    private Copy describe(Answer machine, MachineStatus.Node node) {
        boolean follows = !node.master().isEmpty();
        MachineStatus.Node master = follows ? masterOf(machine, node) : null;
        String slots = master == null ? node.slots() : master.slots();
        return new Copy(
                node.name(),
                node.port(),
                node.role(),
                known(node.keys()),
                slots.isEmpty() ? null : slots,
                follows ? node.master() : null,
                follows ? Boolean.valueOf(node.linkUp()) : null,
                master != null && node.linkUp() && node.offset() >= 0
                        ? Long.valueOf(Math.max(0, master.offset() - node.offset()))
                        : null,
                known(node.dataAgeMs()));
    }

    /** Returns null unless the replica's master has answered as one. */
    private MachineStatus.@Nullable Node masterOf(Answer machine, MachineStatus.Node replica) {
        List<String> ids = machine.view().stream()
                .filter(entry -> entry.address().toString().equals(replica.master()))
                .map(ClusterNodesEntry::id)
                .toList();
        return answers.stream()
                .flatMap(answer -> answer.nodes().stream())
                .filter(node -> ids.contains(node.id()) && node.role().equals("master"))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Long known(long number) {
        return number < 0 ? null : Long.valueOf(number);
    }
}

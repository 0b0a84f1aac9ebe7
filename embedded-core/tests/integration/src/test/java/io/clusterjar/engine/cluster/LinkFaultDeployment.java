package io.clusterjar.engine.cluster;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.Network;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A deployment that executes the steps of a {@link LinkFaultScenario}, on embedded nodes in virtual time or on real
 * servers behind the relay of {@code PROCESS}. The scenarios' files describe the steps and the observations.
 */
abstract class LinkFaultDeployment implements AutoCloseable {
    static final long WATCH_MS = 1500;
    private static final long WATCH_INTERVAL_MS = 10;

    final RedisDeployment deployment;

    /** The links that {@code cut} and {@code cut-one-way} have cut since the last {@code heal}. */
    final List<Network.Link> cutLinks = new ArrayList<>();

    LinkFaultDeployment(RedisDeployment deployment) {
        this.deployment = deployment;
    }

    /** Sends a client's request to a node, and returns {@code OK} or the error code. */
    abstract String probe(int node);

    /** Returns the state of a running node. */
    abstract String view(int node);

    /** Executes a step, and returns the lines that its actions observe. */
    final List<String> execute(String step) {
        List<String> lines = new ArrayList<>();
        for (String action : step.split("; ", -1)) {
            act(List.of(action.split(" ", -1)), lines);
        }
        return lines;
    }

    /** Executes an action, and adds what it observes to {@code lines}. */
    void act(List<String> words, List<String> lines) {
        Network network = deployment.network();
        switch (words.get(0)) {
            case "cut" -> cut(node(words.get(1)), node(words.get(2)), Cut.BLACKHOLE);
            case "cut-one-way" -> cut(node(words.get(1)), node(words.get(2)), Cut.BLACKHOLE.oneWay());
            case "isolate" ->
                network.isolate(
                        Stream.of(words.get(1).split(",", -1)).map(this::node).toList());
            case "slow" ->
                network.link(node(words.get(1)), node(words.get(2)))
                        .latency(duration(words.get(3)), duration(words.get(4)));
            case "heal" -> heal();
            case "crash" -> node(words.get(1)).crash();
            case "restart" -> restart(node(words.get(1)));
            case "pause" -> node(words.get(1)).pause();
            case "resume" -> node(words.get(1)).resume();
            case "on" -> node(words.get(1)).execute(words.stream().skip(2).toArray(String[]::new));
            case "elapse" -> deployment.clock().advance(duration(words.get(1)));
            case "converge" -> deployment.await().fastForward().converged();
            case "watch" -> lines.add(watch(Integer.parseInt(words.get(1))));
            default -> throw new IllegalArgumentException("Unknown action " + words);
        }
    }

    private void cut(ClusterNode from, ClusterNode to, Cut cut) {
        deployment.network().partition(from, to, cut);
        cutLinks.add(deployment.network().link(from, to));
    }

    void heal() {
        deployment.network().heal();
        cutLinks.clear();
    }

    void restart(ClusterNode node) {
        node.restart();
    }

    final ClusterNode node(String number) {
        return deployment.node(Integer.parseInt(number));
    }

    private static Duration duration(String ms) {
        return Duration.ofMillis(Long.parseLong(ms));
    }

    final void elapse(long durationMs) {
        deployment.clock().advance(Duration.ofMillis(durationMs));
    }

    private String watch(int node) {
        for (long ms = 0; ms < WATCH_MS; ms += WATCH_INTERVAL_MS) {
            String reply = probe(node);
            if (!reply.equals("OK")) {
                return node + " once replied " + reply;
            }
            elapse(WATCH_INTERVAL_MS);
        }
        return node + " never refused";
    }

    /** Returns each running node's reply to a request, and its state. */
    List<String> observe() {
        Map<String, String> states = new LinkedHashMap<>();
        for (ClusterNode node : deployment.nodes()) {
            if (node.isRunning()) {
                states.put(Integer.toString(node.index()), probe(node.index()) + " " + view(node.index()));
            }
        }
        return lines(states);
    }

    /** Returns a line for each distinct state, which starts with the names of the servers in that state. */
    static List<String> lines(Map<String, String> statesByName) {
        Map<String, String> namesByState = new LinkedHashMap<>();
        statesByName.forEach((name, state) -> namesByState.merge(state, name, (a, b) -> a + "," + b));
        return namesByState.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .toList();
    }

    /** Returns {@code OK} if the node accepts the request, and otherwise the error code. */
    final String outcome(int node, String... request) {
        try {
            deployment.node(node).execute(request);
            return "OK";
        } catch (RedisErrorException e) {
            return e.code();
        }
    }

    @Override
    public void close() {
        deployment.close();
    }
}

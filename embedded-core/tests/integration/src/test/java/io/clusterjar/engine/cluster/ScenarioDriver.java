package io.clusterjar.engine.cluster;

import io.clusterjar.engine.port.net.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Executes the steps of a cluster scenario, and names the nodes alike on embedded and real servers. A step is a list of
 * actions, separated by semicolons:
 *
 * <pre>
 * 3 CLUSTER REPLICATE @0   sends a command to node 3; @0 is the ID of node 0, and %0 its host and port
 * meet 0 6                 lets node 0 meet node 6
 * block 0 BLPOP q 0        sends commands, separated by commas, on a new connection that lasts until the next step
 * kill 3                   saves the keys and kills the node
 * start 3                  restarts it; "start-without-keys" loses the RDB, and "start-empty" also nodes.conf
 * reset-hard 3             gives the node a new ID; former IDs are named @old0, @old1 and so on
 * delay 3 150              delays the bus packets to node 3 by that many milliseconds
 * node-timeout 1000        sets cluster-node-timeout on all running nodes
 * elapse 2000              lets that many milliseconds pass
 * </pre>
 *
 * <p>Node IDs break ties in several protocols, so they are always in the order of the node numbers.
 */
final class ScenarioDriver {
    /** The first steps: nodes 0 to 2 are masters, 3 to 5 their replicas, and node 6 stays alone. */
    static final List<String> FORMATION = List.of(
            "0 CLUSTER ADDSLOTSRANGE 0 5460; 1 CLUSTER ADDSLOTSRANGE 5461 10922; 2 CLUSTER ADDSLOTSRANGE 10923 16383; "
                    + "meet 0 1; meet 0 2; meet 0 3; meet 0 4; meet 0 5",
            "3 CLUSTER REPLICATE @0; 4 CLUSTER REPLICATE @1; 5 CLUSTER REPLICATE @2");

    private static final Pattern ID_NAME = Pattern.compile("@\\w+");
    private static final Pattern ADDRESS_NAME = Pattern.compile("%(\\d)");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{40}");

    private final ScenarioNodes nodes;
    private final SortedSet<Integer> running = new TreeSet<>();
    private final Map<String, String> idsByName = new LinkedHashMap<>();
    private final List<ScenarioNodes.Client> blocked = new ArrayList<>();

    ScenarioDriver(ScenarioNodes nodes) {
        this.nodes = nodes;
        for (int node = 0; node < ScenarioNodes.COUNT; node++) {
            running.add(node);
            renew(node);
            nodes.call(node, "CLUSTER SET-CONFIG-EPOCH " + (node + 1));
        }
    }

    ScenarioNodes nodes() {
        return nodes;
    }

    List<Integer> running() {
        return List.copyOf(running);
    }

    List<ScenarioNodes.Client> blocked() {
        return blocked;
    }

    /** Executes a step and returns one line for each reply. */
    List<String> execute(String step) {
        List<String> replies = new ArrayList<>();
        blocked.forEach(ScenarioNodes.Client::close);
        blocked.clear();
        for (String action : step.split("; ", -1)) {
            String[] words = action.split(" ", 3);
            if (Character.isDigit(action.charAt(0))) {
                replies.add(action + ": " + call(Integer.parseInt(words[0]), action.substring(2)));
            } else {
                act(words[0], Integer.parseInt(words[1]), words.length > 2 ? words[2] : "");
            }
        }
        return replies;
    }

    private void act(String verb, int number, String rest) {
        switch (verb) {
            case "meet" -> {
                int other = Integer.parseInt(rest);
                call(number, "CLUSTER MEET %" + other + " " + nodes.busPort(other));
            }
            case "block" -> {
                ScenarioNodes.Client client = nodes.connect(number);
                List.of(rest.split(", ", -1)).forEach(client::send);
                blocked.add(client);
            }
            case "kill" -> {
                nodes.call(number, "SAVE");
                nodes.kill(number);
                running.remove(number);
            }
            case "start" -> start(number);
            case "start-without-keys" -> start(number, "dump.rdb");
            case "start-empty" -> {
                start(number, "dump.rdb", "nodes.conf");
                // Otherwise a resync that empties its former replica would race with the failover.
                nodes.call(number, "CONFIG SET repl-diskless-sync-delay 3");
                renew(number);
            }
            case "reset-hard" -> {
                nodes.call(number, "CLUSTER RESET HARD");
                renew(number);
            }
            case "delay" -> nodes.delayBus(number, Long.parseLong(rest));
            case "node-timeout" -> running.forEach(node -> call(node, "CONFIG SET cluster-node-timeout " + number));
            case "elapse" -> nodes.elapse(number);
            default -> throw new IllegalArgumentException("Unknown action " + verb);
        }
    }

    private void start(int node, String... lostFiles) {
        nodes.restart(node, lostFiles);
        running.add(node);
    }

    /** Resets a node that has a new ID until the ID is in the node's eighth of all IDs. */
    private void renew(int node) {
        String id = nodes.call(node, "CLUSTER MYID").asText();
        while (Character.digit(id.charAt(0), 16) / 2 != node) {
            nodes.call(node, "CLUSTER RESET HARD");
            id = nodes.call(node, "CLUSTER MYID").asText();
        }
        String former = idsByName.put("@" + node, id);
        if (former != null && !former.equals(id)) {
            idsByName.put("@old" + (idsByName.size() - ScenarioNodes.COUNT), former);
        }
    }

    /** Sends a command and returns its reply as text. Both have names in place of IDs and addresses. */
    String call(int node, String command) {
        String withIds = ID_NAME.matcher(command).replaceAll(name -> idsByName.get(name.group()));
        String withAddresses = ADDRESS_NAME.matcher(withIds).replaceAll(name -> {
            Address address = nodes.address(Integer.parseInt(name.group(1)));
            return address.host() + " " + address.port();
        });
        return withNames(ClusterObservation.text(nodes.call(node, withAddresses)));
    }

    /** Replaces node IDs and addresses with their names. */
    String withNames(String text) {
        String named = ID.matcher(text)
                .replaceAll(id -> idsByName.entrySet().stream()
                        .filter(entry -> entry.getValue().equals(id.group()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse("@unknown"));
        for (int node = 0; node < ScenarioNodes.COUNT; node++) {
            Address address = nodes.address(node);
            named = named.replace(address.host() + ":" + address.port(), "%" + node);
        }
        return named;
    }
}

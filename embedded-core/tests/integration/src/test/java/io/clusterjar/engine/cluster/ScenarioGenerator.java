package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.ClusterObservation.NodeEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates the steps of a scenario from a seed and the settled state of the embedded nodes. It avoids operations whose
 * outcome on a real server depends on chance, or on how long ago an earlier step was.
 */
final class ScenarioGenerator implements Iterator<String> {
    private static final List<String> TAGS = List.copyOf(ClusterObservation.TAGS.keySet());

    private final ScenarioDriver driver;
    private final SplittableRandom random;
    private final int length;

    /** The remaining steps of a slot migration. Other operations can come between them. */
    private final Deque<String> migration = new ArrayDeque<>();

    /** The {@code CLUSTER NODES} of each running node. */
    private final Map<Integer, List<NodeEntry>> views = new TreeMap<>();

    private int count;

    ScenarioGenerator(ScenarioDriver driver, long seed, int length) {
        this.driver = driver;
        this.random = new SplittableRandom(seed);
        this.length = length;
    }

    @Override
    public boolean hasNext() {
        return count < length;
    }

    @Override
    public String next() {
        views.clear();
        driver.running().forEach(node -> views.put(node, ClusterObservation.entries(driver, node)));
        count++;
        if (count == 1) {
            String migrating = String.join("; ", each(node -> node < 6, "# CONFIG SET cluster-migration-barrier 1"));
            return migrating + "; " + writes() + (random.nextBoolean() ? "; meet 0 6" : "");
        }
        List<String> choices = List.of();
        while (choices.isEmpty()) {
            choices = operations();
        }
        return pick(choices);
    }

    /** Picks a kind of operation, and returns the steps of that kind that are possible now. */
    private List<String> operations() {
        if (!migration.isEmpty() && random.nextInt(3) > 0) {
            return withBlockedClients(continueMigration());
        }
        return switch (random.nextInt(14)) {
            case 0, 1 -> kills();
            case 2, 3, 4 -> restarts();
            case 5 -> replacements();
            case 6, 7 -> withBlockedClients(replications());
            case 8 -> withBlockedClients(failovers());
            case 9 -> resets();
            case 10 -> forgets();
            case 11 -> meets();
            case 12 -> startMigration();
            default -> List.of(writes());
        };
    }

    // ---- clients

    /** Writes to every node, so that all but the owner of a slot return an error. */
    private String writes() {
        List<String> actions = new ArrayList<>();
        for (int node : views.keySet()) {
            TAGS.forEach(tag -> actions.add(node + " SET {" + tag + "}" + count + " 1"));
        }
        return String.join("; ", actions);
    }

    /** Adds blocked clients to steps. Whether they notice the short outage of an automatic failover is chance. */
    private List<String> withBlockedClients(List<String> steps) {
        List<String> actions = new ArrayList<>();
        for (String tag : TAGS) {
            List<Integer> owners = nodes(node -> owns(node, tag));
            String command = pick(List.of("BLPOP {#}list 0", "READONLY, XREAD BLOCK 0 STREAMS {#}stream $"));
            actions.add(
                    "block " + pick(owners.isEmpty() ? driver.running() : owners) + " " + command.replace("#", tag));
        }
        return steps.stream()
                .map(step -> String.join("; ", actions) + "; elapse 200; " + step)
                .toList();
    }

    // ---- failures

    private List<String> kills() {
        return views.size() < ScenarioNodes.COUNT - 1 ? List.of() : each(node -> true, "kill #");
    }

    private List<String> restarts() {
        String verb = pick(List.of("start ", "start ", "start-without-keys ", "start-empty "));
        return IntStream.range(0, ScenarioNodes.COUNT)
                .filter(node -> !views.containsKey(node))
                .mapToObj(node -> verb + node)
                .toList();
    }

    /** Restarts a node before its failure is detected. */
    private List<String> replacements() {
        return each(
                node -> true,
                "kill #; elapse 100; " + pick(List.of("start #", "start-without-keys #", "start-empty #")));
    }

    // ---- roles

    private List<String> replications() {
        int master = pick(driver.running());
        return each(
                node -> isMaster(master)
                        && node != master
                        && knows(node, master)
                        && self(node).slots().isEmpty(),
                "# CLUSTER REPLICATE @" + master);
    }

    private List<String> failovers() {
        return each(node -> !isMaster(node), "# CLUSTER FAILOVER" + pick(List.of("", "", " FORCE", " TAKEOVER")));
    }

    // ---- membership; what gossip tells a new member about a failed node depends on chance

    /** Resets a node, unless an earlier soft reset has left slots that their owner does not claim. */
    private List<String> resets() {
        int node = pick(driver.running());
        boolean claimed =
                allRunning() && views.values().stream().flatMap(List::stream).allMatch(this::claimsItsSlots);
        String reset = pick(List.of("# CLUSTER RESET SOFT", "reset-hard #"));
        return each(
                other -> claimed && other == node, "# CONFIG SET cluster-migration-barrier 9; # FLUSHALL; " + reset);
    }

    /** Forgets a former ID that no node can bring back when its blacklist entry expires. */
    private List<String> forgets() {
        int node = pick(driver.running());
        return views.get(node).stream()
                .map(NodeEntry::name)
                .filter(name -> allRunning() && name.startsWith("@old"))
                .filter(name -> views.values().stream()
                        .flatMap(List::stream)
                        .noneMatch(entry -> entry.master().equals(name)))
                .map(name -> node + " CLUSTER FORGET " + name)
                .toList();
    }

    /** Meets a node that is alone. One side may drop the pongs until its handshake has timed out. */
    private List<String> meets() {
        int member = pick(driver.running());
        String meet = pick(List.of("meet " + member + " #", "meet # " + member));
        String interrupted = "# DEBUG DROP-CLUSTER-PACKET-FILTER 1; meet " + member + " #; elapse "
                + 2 * ScenarioNodes.NODE_TIMEOUT_MS + "; # DEBUG DROP-CLUSTER-PACKET-FILTER -1";
        return each(
                node -> allRunning()
                        && views.get(node).size() == 1
                        && views.get(member).size() > 1,
                random.nextInt(3) == 0 ? interrupted : meet);
    }

    // ---- slots

    /** Plans a slot migration, which may stop early or end on only one side. */
    private List<String> startMigration() {
        String tag = pick(TAGS);
        int source = pick(driver.running());
        int target = pick(driver.running());
        boolean possible = source != target && owns(source, tag) && isMaster(target) && knows(target, source);
        if (!possible || !migration.isEmpty()) {
            return List.of();
        }
        String setSlot = " CLUSTER SETSLOT " + ClusterObservation.TAGS.get(tag);
        String keys =
                IntStream.range(0, length).mapToObj(i -> " {" + tag + "}" + i).collect(Collectors.joining());
        String move = source + " MIGRATE %" + target + " \"\" 0 5000 KEYS" + keys;
        String node = setSlot + " NODE @" + target;
        migration.addAll(pick(List.of(
                List.of(move + "; " + target + node + "; " + source + node),
                List.of(move, target + node),
                List.of(move, source + node),
                List.of(target + node),
                List.of(move, source + setSlot + " STABLE; " + target + setSlot + " STABLE"))));
        return List.of(target + setSlot + " IMPORTING @" + source + "; " + source + setSlot + " MIGRATING @" + target);
    }

    private List<String> continueMigration() {
        String step = migration.remove();
        boolean reachable = IntStream.range(0, ScenarioNodes.COUNT)
                .filter(node -> step.matches("(.*; )?" + node + " .*|.*%" + node + ".*"))
                .allMatch(views::containsKey);
        return reachable ? List.of(step) : List.of();
    }

    // ---- the settled state

    private NodeEntry self(int node) {
        return views.get(node).stream()
                .filter(entry -> entry.flags().contains("myself"))
                .findFirst()
                .orElseThrow();
    }

    private boolean claimsItsSlots(NodeEntry entry) {
        return entry.slots().isEmpty()
                || entry.name().startsWith("@old")
                || !self(Integer.parseInt(entry.name().substring(1))).slots().isEmpty();
    }

    private boolean isMaster(int node) {
        return self(node).flags().contains("master");
    }

    private boolean knows(int node, int other) {
        return views.get(node).stream().anyMatch(entry -> entry.name().equals("@" + other));
    }

    private boolean owns(int node, String tag) {
        int slot = ClusterObservation.TAGS.get(tag);
        return self(node).slots().stream()
                .filter(range -> !range.startsWith("["))
                .map(range -> range.split("-"))
                .anyMatch(ends -> Integer.parseInt(ends[0]) <= slot && slot <= Integer.parseInt(ends[ends.length - 1]));
    }

    private boolean allRunning() {
        return views.size() == ScenarioNodes.COUNT;
    }

    private List<Integer> nodes(IntPredicate filter) {
        return views.keySet().stream().filter(filter::test).toList();
    }

    /** Returns {@code template} for each matching node, with its number in place of {@code #}. */
    private List<String> each(IntPredicate filter, String template) {
        return nodes(filter).stream()
                .map(node -> template.replace("#", node.toString()))
                .toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

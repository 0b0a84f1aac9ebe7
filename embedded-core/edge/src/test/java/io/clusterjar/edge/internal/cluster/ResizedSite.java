package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.Fault;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.AdminGuard;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.slots.SlotMove;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.engine.site.slots.SlotStatus;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.simulation.plan.FaultSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A simulated site with confirmed writes in every batch of slots, whose resize can be held at any request. */
final class ResizedSite implements AutoCloseable {
    static final String LOST = "a confirmed write is lost";

    private static final long LIMIT_MS = 400_000;

    final SimulatedSite site;
    /** One key in every 128th slot, and in those with which a shard is founded or ends. */
    final NavigableMap<Integer, String> keys = new TreeMap<>();
    /** The masters of the latest move. */
    ClusterNode source;

    ClusterNode target;
    /** True if a move can begin only while the test waits for one of its requests. */
    boolean rationed;

    private final Map<String, Set<String>> confirmed = new TreeMap<>();
    private final Map<Integer, SessionPool> clients = new TreeMap<>();
    private final List<Fault> faults = new ArrayList<>();
    private SlotRequest trap;
    private int skips;
    private boolean held;
    private boolean frozen;
    private int values;

    /** Starts the first {@code founders} machines, and confirms a write to each key. */
    ResizedSite(long seed, int machines, int founders, int replicas, Consumer<EmbeddedClusterBuilder> options) {
        site = new SimulatedSite(seed, machines, founders, replicas, false, options);
        for (int i = 0; keys.size() < 128 + 4 + 1; i++) {
            int slot = Slots.slotOf(("k" + i).getBytes(StandardCharsets.US_ASCII));
            if (slot % 128 == 0 || slot % 4096 == 4095 || slot == 10_922) {
                keys.putIfAbsent(slot, "k" + i);
            }
        }
        site.beforeCall = this::intercept;
        IntStream.range(0, founders).forEach(this::start);
        await(() -> site.misplacement(founders));
        await(() -> findRejection(true));
    }

    /** Creates a site with one machine that has yet to start. */
    static ResizedSite growing(int founders, int replicas) {
        return new ResizedSite(1, founders + 1, founders, replicas, builder -> {});
    }

    void addLastMachine() {
        start(site.machines() - 1);
        request(site.machines() - 1, true);
    }

    IntStream machines() {
        return IntStream.range(0, site.machines());
    }

    // ---- the resize

    private void intercept(Address address, byte[][] command) throws IOException {
        if (command.length < 3 || !text(command[1]).equals("clusterjar-slots")) {
            return;
        }
        SlotRequest request = SlotRequest.valueOf(text(command[2]).split(" ")[0]);
        if (request == SlotRequest.MEASURE && rationed && trap == null) {
            throw new IOException("the next move is kept for the next fault");
        }
        ClusterNode node = site.cluster.nodes().stream()
                .filter(each -> Handles.server(each).clientAddress().equals(address))
                .findFirst()
                .orElseThrow();
        source = request == SlotRequest.MEASURE ? node : source;
        target = request == SlotRequest.RESERVE ? node : target;
        frozen |= request == SlotRequest.FREEZE;
        if (request == trap && !held && skips-- == 0) {
            site.note("hold " + text(command[2]) + " for " + node.name());
            trap = null;
            for (held = true; held; ) {
                site.run(20);
            }
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Requests a resize. The caller goes away once the first slots are frozen. */
    void request(int machine, boolean add) {
        List<Address> peers = machines().mapToObj(this::addressOf).toList();
        int caller = machine == 0 ? 1 : 0;
        frozen = false;
        site.startThread("caller", () -> {
            try (NodeAccess access =
                    new Caller(new SiteAccess(site.servers(caller).get(0)))) {
                new Resizer(new ClusterSettings(peers, peers.size(), site.replicas(), 0), access)
                        .run(peers.get(machine), add);
            } catch (CallerGone | ClusterjarException e) {
                site.note("the caller ends: " + e);
            }
        });
    }

    private Address addressOf(int machine) {
        return site.servers(machine).get(0).clientAddress();
    }

    private static final class CallerGone extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final class Caller implements NodeAccess {
        private final NodeAccess inner;

        Caller(NodeAccess inner) {
            this.inner = inner;
        }

        @Override
        public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
            if (frozen) {
                throw new CallerGone();
            }
            return inner.call(node, timeout, command);
        }

        @Override
        public NameResolver.Answer resolve(String host) {
            return inner.resolve(host);
        }

        @Override
        public long nowMs() {
            return inner.nowMs();
        }

        @Override
        public void sleep(long durationMs) throws InterruptedException {
            inner.sleep(durationMs);
        }

        @Override
        public void close() {
            inner.close();
        }
    }

    /** Lets the resize continue until it is about to send a request, and returns false if that takes too long. */
    boolean tryRunTo(SlotRequest request, int skipped, long limitMs) {
        trap = request;
        skips = skipped;
        held = false;
        boolean reached = runUntil(() -> held && trap == null, limitMs);
        trap = null;
        return reached;
    }

    void runTo(SlotRequest request, int skipped) {
        assertThat(tryRunTo(request, skipped, LIMIT_MS)).as(this::describe).isTrue();
    }

    void proceed() {
        held = false;
    }

    SlotRecord recordOf(ClusterNode node) {
        List<String> status = SiteRequest.STATUS.command(SlotStatus.ARGUMENT);
        return SlotStatus.parse(call(node, status.toArray(String[]::new)).text())
                .record();
    }

    /** Returns a key of the slots that a master is moving. */
    String movingKey(ClusterNode master) {
        SlotMove move = recordOf(master).move();
        return keys.entrySet().stream()
                .filter(key -> move.slots().get(key.getKey()))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    // ---- faults

    void start(int machine) {
        if (!site.isUp(machine)) {
            site.start(machine, false);
        }
    }

    void crash(int machine, CrashMode mode) {
        if (site.isUp(machine)) {
            site.crash(machine, mode);
        }
    }

    void cutPower() {
        machines().forEach(machine -> crash(machine, CrashMode.POWER_LOSS));
    }

    void inject(String fault) {
        site.note(fault);
        faults.add(site.cluster.inject(FaultSpec.parse(fault)));
    }

    void heal() {
        site.note("heal");
        faults.forEach(Fault::close);
        faults.clear();
    }

    static String names(List<ClusterNode> nodes) {
        return nodes.stream().map(ClusterNode::name).collect(Collectors.joining(","));
    }

    // ---- writes and checks

    /** Starts a writer for each machine, which prefers the keys that the target of the latest move is receiving. */
    void startWriters() {
        List<String> all = List.copyOf(keys.values());
        machines()
                .forEach(machine -> site.startThread("writer-" + machine, () -> {
                    while (true) {
                        site.run(site.random.nextInt(300));
                        if (site.isUp(machine)) {
                            write(machine, all.get(site.random.nextInt(all.size())), true);
                        }
                    }
                }));
    }

    /** Adds a value to a set through the client of a machine, and returns the failure or an empty string. */
    String write(int machine, String key, boolean confirm) {
        String value = Integer.toString(values++);
        CallOptions options = CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(2));
        try {
            Reply reply = new Reply(clients.computeIfAbsent(
                            machine, any -> new SessionPool("machine-" + machine, site.servers(machine)))
                    .execute(NodeAccess.utf8(List.of("SADD", key, value)), confirm ? options.withMajority() : options));
            if (confirm && !reply.isError()) {
                confirmed.computeIfAbsent(key, any -> new HashSet<>()).add(value);
            }
            return reply.isError() ? reply.text() : "";
        } catch (IOException | ClusterjarException e) {
            return e.getMessage();
        }
    }

    /** Writes to one node without following a redirect, and returns true if the write is confirmed. */
    boolean writeAt(ClusterNode node, String key) {
        String value = Integer.toString(values++);
        boolean done = callAll(node, List.of(List.of("SADD", key, value), SiteRequest.CONFIRM.command(2000))).stream()
                .noneMatch(Reply::isError);
        return done && confirmed.get(key).add(value);
    }

    /** Sends a command as a driver, so that a test can create the migrations that old directories can contain. */
    Reply call(ClusterNode node, String... command) {
        return callAll(node, List.of(AdminGuard.DRIVE, List.of(command))).get(1);
    }

    /** Sends commands on one connection. */
    List<Reply> callAll(ClusterNode node, List<List<String>> commands) {
        Address address = Handles.server(node).clientAddress();
        List<Reply> replies = new ArrayList<>();
        try (NodeAccess access = new SiteAccess(Handles.server(node))) {
            for (List<String> command : commands) {
                replies.add(access.call(address, Duration.ofMinutes(1), NodeAccess.utf8(command)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return replies;
    }

    /** Begins a migration as {@code redis-cli} does, and moves one of {@link #keys}. */
    void migrate(int slot, ClusterNode from, ClusterNode to) {
        call(to, "CLUSTER", "SETSLOT", Integer.toString(slot), "IMPORTING", from.id());
        call(from, "CLUSTER", "SETSLOT", Integer.toString(slot), "MIGRATING", to.id());
        migrateKey(keys.get(slot), from, to);
    }

    void migrateKey(String key, ClusterNode from, ClusterNode to) {
        Address address = Handles.server(to).clientAddress();
        assertThat(call(from, "MIGRATE", address.host(), Integer.toString(address.port()), key, "0", "1000")
                        .text())
                .isEqualTo("OK");
    }

    String findRejection(boolean confirm) {
        int machine = machines().filter(site::isUp).findFirst().orElseThrow();
        for (String key : keys.values()) {
            String failure = write(machine, key, confirm);
            if (!failure.isEmpty()) {
                return key + " is rejected: " + failure;
            }
        }
        return "";
    }

    /** Excuses the loss of every write that has been confirmed so far. */
    void forgetWrites() {
        confirmed.values().forEach(Set::clear);
    }

    /** Heals the site, and waits until it has finished the resize by itself and serves all confirmed writes. */
    void finish(int shards, int removed) {
        rationed = false;
        proceed();
        heal();
        machines().filter(machine -> machine != removed).forEach(this::start);
        await(() -> {
            List<ClusterNode> owners = owners();
            boolean reached = owners.size() == shards
                    && owners.stream().allMatch(owner -> {
                        SlotRecord record = recordOf(owner);
                        return record != null
                                && Math.abs(record.owned().count() - Slots.COUNT / shards) <= 1
                                && ResizeGoal.parse(0, record.goal()).isReached();
                    });
            return reached ? "" : "the resize has not ended";
        });
        if (removed >= 0) {
            site.resize(removed == 0 ? 1 : 0, removed, false); // it has rejoined if it has restarted meanwhile
            crash(removed, CrashMode.PROCESS);
        }
        await(() -> site.misplacement(shards));
        checkData();
    }

    List<ClusterNode> owners() {
        return site.cluster.masters().stream()
                .filter(node -> !node.slots().isEmpty())
                .toList();
    }

    /** Checks that each key is on one master, which has its confirmed writes. */
    void checkData() {
        await(() -> findRejection(true));
        for (String key : keys.values()) {
            Set<String> missing = new HashSet<>(confirmed.get(key));
            List<Reply> replies = owners().stream()
                    .map(owner -> call(owner, "SMEMBERS", key))
                    .filter(reply -> !reply.isError())
                    .toList();
            assertThat(replies).as(this::describe).hasSize(1);
            replies.get(0).elements().forEach(value -> missing.remove(value.text()));
            assertThat(missing)
                    .withFailMessage(() -> LOST + ": " + key + " lacks " + missing + "\n" + describe())
                    .isEmpty();
        }
        assertThat(site.cluster.masters().stream()
                        .mapToLong(node -> call(node, "KEYS", "k*").elements().size())
                        .sum())
                .as(this::describe)
                .isEqualTo(keys.size());
    }

    private boolean runUntil(BooleanSupplier condition, long limitMs) {
        for (long deadlineMs = site.nowMs() + limitMs; !condition.getAsBoolean(); site.run(20)) {
            if (site.nowMs() > deadlineMs) {
                return false;
            }
        }
        return true;
    }

    void await(Supplier<String> obstacle) {
        long deadlineMs = site.nowMs() + LIMIT_MS;
        for (String found = obstacle.get(); !found.isEmpty(); found = obstacle.get()) {
            if (site.nowMs() > deadlineMs) {
                throw new AssertionError(found + "\n" + describe());
            }
            site.run(500);
        }
    }

    String describe() {
        return site.describe()
                + site.cluster.nodes().stream()
                        .filter(ClusterNode::isRunning)
                        .map(node -> "\n" + node.name() + " " + recordOf(node))
                        .collect(Collectors.joining());
    }

    @Override
    public void close() {
        site.close();
    }
}

package io.clusterjar.edge.internal.outbox;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.RoutingClient;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The stream on the central server, which is a standalone master or a cluster. Used by the forwarder thread. */
final class CentralStream implements KeyEventDelivery.Central {
    /** The number of senders whose cursors are kept per stream. The least recently used one is deleted first. */
    static final int MAX_SENDERS = 10_000;

    /** An idle connection is closed after this time, before a firewall drops it silently. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(60);

    private static final String WAIT_MS = "2000";
    private static final Route.Policy POLICY = new Route.Policy(16, 0, false);

    /**
     * Appends events if the sender's cursor is the expected one, and returns the resulting cursor. The arguments are
     * the sender, the expected cursor, the cursor to set if there are no events, and then for each event the cursor
     * after it, the number of its words, and the words.
     *
     * <p>Redis does not roll a failed script back. The script therefore starts with a write to the hash, which fails
     * if a later one would, and saves the cursor after a failed XADD. That write also makes a following WAIT cover a
     * batch that arrived on an earlier connection.
     */
    private static final String APPEND = """
            local stream, cursors, sender = KEYS[1], KEYS[2], ARGV[1]
            local call = (tonumber(redis.call('HGET', cursors, 'calls')) or 0) + 1
            redis.call('HSET', cursors, 'calls', call)
            local entry = redis.call('HGET', cursors, sender)
            local cursor = entry and string.match(entry, '^%d+ (.*)') or ''
            if cursor ~= ARGV[2] then return cursor end
            local ok, failure = pcall(function()
              local at = 4
              if at > #ARGV then cursor = ARGV[3] end
              while at <= #ARGV do
                local first, count = at + 2, tonumber(ARGV[at + 1])
                redis.call('XADD', stream, '*', unpack(ARGV, first, first + count - 1))
                cursor, at = ARGV[at], first + count
              end
            end)
            if cursor ~= ARGV[2] then
              redis.call('HSET', cursors, sender, call .. ' ' .. cursor)
              if not entry and redis.call('HLEN', cursors) - 1 > MAX_SENDERS then
                local all, oldest, oldestCall = redis.call('HGETALL', cursors), nil, call
                for i = 1, #all, 2 do
                  local used = tonumber(string.match(all[i + 1], '^(%d+) ') or call)
                  if used < oldestCall then oldest, oldestCall = all[i], used end
                end
                if oldest then redis.call('HDEL', cursors, oldest) end
              end
            end
            if ok then return cursor end
            return redis.error_reply(type(failure) == 'table' and failure.err or tostring(failure))
            """.replace("MAX_SENDERS", Integer.toString(MAX_SENDERS));

    /** Returns 1 if the hash is full and 0 if not, and then the cursor of each sender in the arguments. */
    private static final String READ = """
            local found = {redis.call('HLEN', KEYS[1]) > MAX_SENDERS and 1 or 0}
            for i, sender in ipairs(ARGV) do
              found[i + 1] = string.match(redis.call('HGET', KEYS[1], sender) or '', '^%d+ (.*)') or ''
            end
            return found
            """.replace("MAX_SENDERS", Integer.toString(MAX_SENDERS));

    /**
     * The central cursors of some senders.
     *
     * @param mayHaveEvicted true if one is missing from a hash that has {@link #MAX_SENDERS}
     */
    record Cursors(Map<String, Cursor> bySender, boolean mayHaveEvicted) {}

    /** Thrown if the central server is reachable, but rejects or does not confirm a batch. */
    static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1;

        RejectedException(String message) {
            super(message);
        }
    }

    private final OutboxSettings settings;
    private final CentralNodes nodes;
    private final String cursorsKey;
    private final CentralConnections connections;
    private final RoutingClient<Address> client;
    private Address node;
    private boolean knowsTopology;
    private long lastSendNs = System.nanoTime();

    CentralStream(OutboxSettings settings, CentralNodes nodes, NameResolver names) {
        this.nodes = nodes;
        this.settings = settings;
        cursorsKey = OutboxSettings.cursorsKey(settings.stream());
        connections = new CentralConnections(settings.central(), nodes, names);
        client = new RoutingClient<>(POLICY, connections);
        node = connections.seeds().getFirst();
    }

    /** Appends events if the sender's cursor is {@code expected}. Returns its cursor after the call in any case. */
    Cursor append(String sender, Cursor expected, List<Event> events) throws IOException {
        return append(sender, expected, expected, events);
    }

    /** Like {@link #append(String, Cursor, List)}, but the sender's cursor continues at {@code start}. */
    Cursor append(String sender, Cursor expected, Cursor start, List<Event> events) throws IOException {
        List<byte[]> command = EventQueue.words(
                "EVAL", APPEND, "2", settings.stream(), cursorsKey, sender, expected.text(), start.text());
        Cursor cursor = start;
        for (Event event : events) {
            cursor = cursor.after(event);
            command.addAll(EventQueue.words(
                    cursor.text(), Integer.toString(event.fields().size())));
            command.addAll(event.fields());
        }
        return Cursor.parse(execute(command).text());
    }

    Cursors read(List<String> senders) throws IOException {
        List<byte[]> command = EventQueue.words("EVAL", READ, "1", cursorsKey);
        command.addAll(EventQueue.words(senders.toArray(String[]::new)));
        Reply reply = query(command);
        Map<String, Cursor> cursors = new HashMap<>();
        for (int i = 0; i < senders.size(); i++) {
            cursors.put(senders.get(i), Cursor.parse(reply.at(i + 1).text()));
        }
        return new Cursors(cursors, number(reply.at(0)) == 1 && cursors.containsValue(Cursor.START));
    }

    @Override
    public Reply execute(List<byte[]> command) throws IOException {
        return send(command, true);
    }

    @Override
    public Reply query(List<byte[]> command) throws IOException {
        return send(command, false);
    }

    private Reply send(List<byte[]> command, boolean durable) throws IOException {
        lastSendNs = System.nanoTime();
        connections.recheck();
        if (!knowsTopology) {
            learnTopology();
        }
        Route<Address> route = client.route(settings.slot(), node);
        Reply reply = client.execute(route, command.toArray(byte[][]::new));
        knowsTopology = route.redirects().isEmpty();
        node = route.owner();
        accepted(reply);
        if (durable) {
            awaitDurability(route.node());
        }
        connections.closeAllBut(node);
        return reply;
    }

    /** Throws unless the stream's master runs a script for this user. */
    void probe() throws IOException {
        execute(EventQueue.words("EVAL", "return 1", "1", settings.stream()));
    }

    CentralNodes nodes() {
        return nodes;
    }

    /** Asks for the nodes of a cluster before the first event, because the configured address may be gone by then. */
    void explore() throws IOException {
        if (!nodes.isLearned()) {
            learnTopology();
        }
    }

    /** Learns the other nodes of a cluster, so that delivery continues if this one fails. */
    private void learnTopology() throws IOException {
        Route<Address> route = client.route(settings.slot(), node);
        Reply slots = client.execute(route, Bytes.utf8("CLUSTER"), Bytes.utf8("SLOTS"));
        if (slots.isError() && slots.text().startsWith("NOAUTH")) { // a batch would only get its connection reset
            throw new RejectedException(slots.readableText());
        }
        node = route.node();
        connections.learn(slots, node);
    }

    private void awaitDurability(Address master) throws IOException {
        String replicas = Integer.toString(settings.replicas());
        if (settings.fsync()) {
            Reply counts = call(master, "WAITAOF", "1", replicas, WAIT_MS);
            if (number(counts.at(0)) < 1 || number(counts.at(1)) < settings.replicas()) {
                throw new RejectedException("the batch was not fsynced by the master and " + replicas + " replicas");
            }
        } else if (settings.replicas() > 0 && number(call(master, "WAIT", replicas, WAIT_MS)) < settings.replicas()) {
            throw new RejectedException("fewer than " + replicas + " replicas acknowledged the batch");
        }
    }

    private Reply call(Address master, String... command) throws IOException {
        return accepted(
                connections.call(master, false, EventQueue.words(command).toArray(byte[][]::new)));
    }

    private static Reply accepted(Reply reply) throws RejectedException {
        if (reply.isError()) {
            throw new RejectedException(reply.readableText());
        }
        return reply;
    }

    private static long number(Reply reply) {
        return reply.type() == Reply.Type.INTEGER ? Long.parseLong(reply.text()) : 0;
    }

    /** Closes the connections. The next call resolves the host name again, and starts at another node of a cluster. */
    @Override
    public void disconnect() {
        connections.close();
        List<Address> seeds = connections.seeds();
        node = seeds.get((seeds.indexOf(node) + 1) % seeds.size());
        knowsTopology = false;
    }

    void disconnectIfIdle() {
        if (System.nanoTime() - lastSendNs >= IDLE_NS) {
            disconnect();
        }
    }

    /** Makes the current call and all later ones fail. Thread-safe. */
    void abort() {
        connections.abort();
    }

    boolean isAborted() {
        return !connections.canReach(node);
    }

    @Override
    public String toString() {
        return settings.stream() + " on " + settings.central();
    }
}

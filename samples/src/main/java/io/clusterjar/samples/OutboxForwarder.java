package io.clusterjar.samples;

import io.clusterjar.LocalClient;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Forwards events in order from a local stream to a stream on the central server, then deletes them locally.
 *
 * <p>Each event keeps its ID, and XADD rejects an ID that is not greater than the stream's last ID. A retry after a
 * lost reply or a crash therefore creates no duplicates.
 */
final class OutboxForwarder implements AutoCloseable {
    private static final String BATCH = "500";
    private static final int TIMEOUT_MS = 5000;
    private static final long POLL_MS = 200;
    private static final String DUPLICATE_ID = "equal or smaller";

    private static final Logger LOG = System.getLogger(OutboxForwarder.class.getName());

    private final LocalClient outbox;
    private final HostAndPort server;
    private final String target;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "courier");
    /** The last logged error, used to suppress repeats. Accessed only by the forwarder thread. */
    private String lastFailure = "";

    OutboxForwarder(LocalClient outbox, HostAndPort server, String target) {
        this.outbox = outbox;
        this.server = server;
        this.target = target;
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!closed.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                tryToDeliver();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryToDeliver() {
        try {
            if (!nextBatch().isEmpty()) {
                deliver();
            }
        } catch (RuntimeException e) { // for example BUSY from a script, or WRONGTYPE
            logFailure("cannot read the local events", e);
        }
    }

    /** Sends batches until the local stream is empty or an error occurs. */
    private void deliver() {
        var config = DefaultJedisClientConfig.builder()
                .connectionTimeoutMillis(TIMEOUT_MS)
                .socketTimeoutMillis(TIMEOUT_MS)
                .build();
        try (Jedis jedis = new Jedis(server, config)) {
            for (List<?> events = nextBatch(); !events.isEmpty() && closed.getCount() > 0; events = nextBatch()) {
                send(jedis, events);
                outbox.execute("XTRIM", EdgeStore.EVENTS, "MINID", nextId(idOf(events.get(events.size() - 1))));
                lastFailure = "";
            }
        } catch (JedisDataException e) {
            logFailure(server + " rejected the events", e);
        } catch (JedisException e) {
            logFailure("cannot reach " + server, e);
        }
    }

    /** Reads the next batch as bytes, because fields may be binary. */
    private List<?> nextBatch() {
        byte[][] args = SafeEncoder.encodeMany("XRANGE", EdgeStore.EVENTS, "-", "+", "COUNT", BATCH);
        return outbox.executeBytes(args) instanceof List<?> events ? events : List.of();
    }

    /** Sends a batch in one transaction. Once a later ID is accepted, a rejected event could never be resent. */
    private void send(Jedis jedis, List<?> events) {
        try (Transaction transaction = jedis.multi()) {
            for (Object event : events) {
                List<byte[]> args = new ArrayList<>(List.of(SafeEncoder.encodeMany(target, idOf(event))));
                ((List<?>) ((List<?>) event).get(1)).forEach(arg -> args.add((byte[]) arg));
                transaction.sendCommand(Protocol.Command.XADD, args.toArray(byte[][]::new));
            }
            for (Object reply : transaction.exec()) {
                if (reply instanceof JedisDataException error
                        && !String.valueOf(error.getMessage()).contains(DUPLICATE_ID)) {
                    throw error;
                }
            }
        }
    }

    /** Logs a delivery failure unless it repeats the previous one. */
    private void logFailure(String message, RuntimeException error) {
        String reason = String.valueOf(error.getMessage());
        // Connection errors vary during one outage, so they count as the same failure.
        String failure = error instanceof JedisConnectionException ? message : reason;
        if (!failure.equals(lastFailure)) {
            lastFailure = failure;
            LOG.log(Level.WARNING, target + ": " + message + ", will retry: " + reason);
        }
    }

    private static String idOf(Object event) {
        return SafeEncoder.encode((byte[]) ((List<?>) event).get(0));
    }

    /** Returns the next possible stream ID. */
    private static String nextId(String id) {
        int dash = id.indexOf('-');
        return id.substring(0, dash + 1) + (Long.parseUnsignedLong(id.substring(dash + 1)) + 1);
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        outbox.close();
    }
}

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
final class Courier implements AutoCloseable {
    private static final String BATCH = "500";
    private static final int TIMEOUT_MS = 5000;
    private static final long PAUSE_MS = 200;
    private static final String SENT_BEFORE = "equal or smaller";

    private static final Logger LOG = System.getLogger(Courier.class.getName());

    private final LocalClient box;
    private final HostAndPort centre;
    private final String target;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "courier");
    /** The last logged error, used to suppress repeats. Accessed only by the forwarder thread. */
    private String told = "";

    Courier(LocalClient box, HostAndPort centre, String target) {
        this.box = box;
        this.centre = centre;
        this.target = target;
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!closed.await(PAUSE_MS, TimeUnit.MILLISECONDS)) {
                tryToDeliver();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryToDeliver() {
        try {
            if (!next().isEmpty()) {
                deliver();
            }
        } catch (RuntimeException e) { // for example BUSY from a script, or WRONGTYPE
            refused("cannot read the local events", e);
        }
    }

    /** Sends batches until the local stream is empty or an error occurs. */
    private void deliver() {
        var config = DefaultJedisClientConfig.builder()
                .connectionTimeoutMillis(TIMEOUT_MS)
                .socketTimeoutMillis(TIMEOUT_MS)
                .build();
        try (Jedis jedis = new Jedis(centre, config)) {
            for (List<?> events = next(); !events.isEmpty() && closed.getCount() > 0; events = next()) {
                send(jedis, events);
                box.execute("XTRIM", EdgeBox.EVENTS, "MINID", after(idOf(events.get(events.size() - 1))));
                told = "";
            }
        } catch (JedisDataException e) {
            refused(centre + " rejected the events", e);
        } catch (JedisException e) {
            refused("cannot reach " + centre, e);
        }
    }

    /** Reads the next batch as bytes, because fields may be binary. */
    private List<?> next() {
        byte[][] words = SafeEncoder.encodeMany("XRANGE", EdgeBox.EVENTS, "-", "+", "COUNT", BATCH);
        return box.executeBytes(words) instanceof List<?> events ? events : List.of();
    }

    /** Sends a batch in one transaction. Once a later ID is accepted, a rejected event could never be resent. */
    private void send(Jedis jedis, List<?> events) {
        try (Transaction together = jedis.multi()) {
            for (Object event : events) {
                List<byte[]> words = new ArrayList<>(List.of(SafeEncoder.encodeMany(target, idOf(event))));
                ((List<?>) ((List<?>) event).get(1)).forEach(word -> words.add((byte[]) word));
                together.sendCommand(Protocol.Command.XADD, words.toArray(byte[][]::new));
            }
            for (Object answer : together.exec()) {
                if (answer instanceof JedisDataException refusal
                        && !String.valueOf(refusal.getMessage()).contains(SENT_BEFORE)) {
                    throw refusal;
                }
            }
        }
    }

    /** Logs a delivery failure unless it repeats the previous one. */
    private void refused(String what, RuntimeException refusal) {
        String reason = String.valueOf(refusal.getMessage());
        // Connection errors vary during one outage, so they count as the same failure.
        String failure = refusal instanceof JedisConnectionException ? what : reason;
        if (!failure.equals(told)) {
            told = failure;
            LOG.log(Level.WARNING, target + ": " + what + ", will retry: " + reason);
        }
    }

    private static String idOf(Object event) {
        return SafeEncoder.encode((byte[]) ((List<?>) event).get(0));
    }

    /** Returns the next possible stream ID. */
    private static String after(String id) {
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
        box.close();
    }
}

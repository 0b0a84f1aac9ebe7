package io.clusterjar.edge.internal.monitor;

import io.clusterjar.StartFailedException;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.internal.monitor.HttpExchange.Response;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.SafeText;
import io.clusterjar.runtime.os.Closeables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The read-only HTTP port of a machine. It opens before the nodes load their data and closes after they have stopped,
 * so that a liveness probe succeeds during both. One thread serves all connections without blocking, which needs only
 * the module {@code java.base}. Thread-safe.
 */
public final class HttpPort implements AutoCloseable {
    /** A further connection closes the oldest, so that idle clients cannot lock a probe out. */
    static final int MAX_CONNECTIONS = 64;

    /** The longest life of a connection. */
    static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);

    /** Far fewer than {@link #MAX_CONNECTIONS}, so that a burst cannot close a connection before it is read. */
    private static final int MAX_ACCEPTS_PER_ROUND = 8;

    private static final int BACKLOG = 1024;
    private static final Duration ACCEPT_RETRY = Duration.ofMillis(100);
    private static final String CONDITION = "http";

    private final String machine;
    private final EdgeHealth starting;
    private final Selector selector;
    private final ServerSocketChannel listener;
    private final Liveness liveness = new Liveness();
    private final EdgeThread thread;
    /** From the oldest to the newest. Owned by the thread. */
    private final Deque<HttpExchange> exchanges = new ArrayDeque<>();

    private volatile @Nullable Monitor monitor;
    private volatile boolean closed;

    private HttpPort(String machine, Selector selector, ServerSocketChannel listener) {
        this.machine = machine;
        this.selector = selector;
        this.listener = listener;
        starting = HealthReport.of(Impact.NOT_READY, ReasonCode.SETTLING, machine + " is starting");
        thread = liveness.newThread("clusterjar-" + machine + "-http", this::run);
    }

    /** Starts serving a machine that is live and not ready, or throws a {@link StartFailedException}. */
    public static HttpPort open(String machine, Address address) {
        Selector selector = null;
        ServerSocketChannel listener = null;
        try {
            selector = Selector.open();
            listener = ServerSocketChannel.open();
            listener.bind(new InetSocketAddress(InetAddress.getByName(address.host()), address.port()), BACKLOG);
            listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        } catch (IOException | IllegalArgumentException e) {
            if (listener != null) {
                Closeables.close(listener);
            }
            if (selector != null) {
                Closeables.close(selector);
            }
            throw new StartFailedException(
                    machine + " cannot listen for HTTP on " + address.toBracketedString() + ": " + e.getMessage(), e);
        }
        HttpPort port = new HttpPort(machine, selector, listener);
        port.thread.start();
        return port;
    }

    /** Serves the health and the meters of the machine from now on, and closes with it. */
    public void attach(Monitor started) {
        started.liveness().include(liveness);
        monitor = started;
        started.onClose(this::close);
    }

    private void run() throws InterruptedException {
        while (!closed) {
            try {
                selector.select(closeExpired());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            List<SelectionKey> keys = List.copyOf(selector.selectedKeys());
            selector.selectedKeys().clear();
            for (SelectionKey key : keys) {
                if (key.isValid() && key.attachment() instanceof HttpExchange exchange) {
                    advance(key, exchange);
                }
            }
            if (keys.contains(listener.keyFor(selector))) {
                accept();
            }
        }
        // Under Wine, the JDK corrupts its heap if a selector with pending polls is closed after its thread has ended.
        closeChannels();
    }

    /** Returns the milliseconds until the next connection expires, or 0 if there is none. */
    private long closeExpired() {
        while (!exchanges.isEmpty()) {
            long leftNs = exchanges.getFirst().deadlineNs() - System.nanoTime();
            if (leftNs > 0) {
                return TimeUnit.NANOSECONDS.toMillis(leftNs) + 1;
            }
            drop(exchanges.getFirst());
        }
        return 0;
    }

    private void accept() throws InterruptedException {
        Monitor current = monitor;
        try {
            SocketChannel channel;
            for (int i = 0; i < MAX_ACCEPTS_PER_ROUND && (channel = listener.accept()) != null; i++) {
                add(channel);
            }
            if (current != null) {
                current.clearCondition(CONDITION);
            }
        } catch (IOException e) { // as when the process has no file descriptor left
            if (current != null) {
                current.setCondition(
                        CONDITION,
                        Impact.DEGRADED,
                        ReasonCode.CONNECTION_LIMIT.because(
                                "the HTTP port cannot accept a connection: " + e.getMessage()));
            }
            EdgeThread.park(ACCEPT_RETRY.toNanos());
        }
    }

    private void add(SocketChannel channel) throws IOException {
        try {
            if (exchanges.size() == MAX_CONNECTIONS) {
                drop(exchanges.getFirst());
            }
            HttpExchange exchange = new HttpExchange(channel, System.nanoTime() + CONNECTION_TIMEOUT.toNanos());
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, exchange);
            exchanges.add(exchange);
        } catch (IOException | OutOfMemoryError e) {
            Closeables.close(channel);
            throw e;
        }
    }

    private void advance(SelectionKey key, HttpExchange exchange) {
        int operation;
        try {
            operation = exchange.advance(this::page);
        } catch (IOException clientHasGone) {
            operation = 0;
        }
        if (operation == 0) {
            drop(exchange);
        } else {
            key.interestOps(operation);
        }
    }

    private void drop(HttpExchange exchange) {
        exchanges.remove(exchange);
        Closeables.close(exchange.channel());
    }

    private Response page(String path) {
        Monitor current = monitor;
        try {
            EdgeHealth health = current == null ? starting : current.health();
            return switch (path) {
                case "/live" -> probe(health.isLive(), health);
                case "/ready" -> probe(health.isReady(), health);
                case "/health" -> new Response(status(health.isReady()), "application/json", json(health));
                case "/synced" -> probe(health.isReady() && current != null && current.hasSynced(), health);
                case "/stoppable" ->
                    advise(current == null ? StopAdvice.unsafe(health.toString()) : current.stopAdvice());
                case "/metrics" ->
                    new Response(
                            "200 OK",
                            PrometheusText.CONTENT_TYPE,
                            PrometheusText.of(machine, health, current == null ? List.of() : current.meters()));
                default ->
                    Response.text(
                            "404 Not Found", "The paths are /live, /ready, /synced, /stoppable, /health and /metrics");
            };
        } catch (RuntimeException e) { // a failing gauge must not end the probes
            return Response.text("500 Internal Server Error", SafeText.line(e.toString()));
        }
    }

    /** HTTP clients retry after 503, but not after 409. */
    private static Response advise(StopAdvice advice) {
        String status = switch (advice.kind()) {
            case SAFE -> "200 OK";
            case WAIT -> "503 Service Unavailable";
            case UNSAFE -> "409 Conflict";
        };
        return Response.text(status, SafeText.line(advice.text()));
    }

    private static Response probe(boolean passes, EdgeHealth health) {
        return Response.text(status(passes), health.toString());
    }

    private static String status(boolean passes) {
        return passes ? "200 OK" : "503 Service Unavailable";
    }

    private static String json(EdgeHealth health) {
        return "{\"live\":" + health.isLive() + ",\"ready\":" + health.isReady() + ",\"reasons\":"
                + jsonArray(health.reasons()) + ",\"reasonCodes\":" + jsonArray(health.reasonCodes()) + "}\n";
    }

    /** Quotes texts without control characters, which {@link Problem} has escaped. */
    private static String jsonArray(List<String> texts) {
        return texts.stream()
                .map(text -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                .collect(Collectors.joining(",", "[", "]"));
    }

    /** Ends the thread, and closes the port and its connections. Idempotent. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            selector.wakeup();
            thread.join();
            closeChannels(); // in case the thread has failed
        }
    }

    private void closeChannels() {
        exchanges.forEach(exchange -> Closeables.close(exchange.channel()));
        Closeables.close(listener);
        Closeables.close(selector);
    }
}

package io.clusterjar.testing.endurance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.condition.OS;

/** Loopback ports that fail every connection in one way. One thread serves them all. */
public final class BrokenPeer implements Closeable {
    private static final int BACKLOG = 1024;
    private static final String TLS_HANDSHAKE = "\026\003";
    private static final String TLS_HANDSHAKE_FAILURE = "\025\003\003\000\002\002\050";
    private static final Pattern COMMAND = Pattern.compile("\\*\\d+\r\n\\$\\d+\r\n(\\w+)");

    public enum Failure {
        REFUSED,
        /** Resets the connection at its first request. */
        RESET,
        /** Reads, and never answers. */
        SILENT,
        /** Rejects a TLS handshake or a login, and sends invalid data in any other protocol. */
        REJECTED,
        /** Accepts a replica, and closes in the middle of the snapshot. */
        TRUNCATED_SNAPSHOT,
        CORRUPT_SNAPSHOT
    }

    private final Failure failure;
    private final Selector selector;
    private final List<Closeable> sockets = new ArrayList<>();
    private final ByteBuffer input = ByteBuffer.allocate(64 * 1024);
    private final AtomicInteger accepted = new AtomicInteger();
    private final CompletableFuture<Void> thread;
    private final Semaphore caughtUp = new Semaphore(0);
    private final AtomicBoolean awaited = new AtomicBoolean();
    private int port;
    private volatile boolean closed;

    /** Opens a free port. */
    public BrokenPeer(Failure failure) throws IOException {
        this(failure, List.of(0));
    }

    public BrokenPeer(Failure failure, List<Integer> ports) throws IOException {
        assumeTrue(failure != Failure.REFUSED || OS.LINUX.isCurrentOs(), "only Linux refuses on a bound port at once");
        this.failure = failure;
        selector = Selector.open();
        for (int each : ports) {
            port = bind(new InetSocketAddress("127.0.0.1", each));
        }
        thread = CompletableFuture.runAsync(this::run, task -> new Thread(task, "broken-peer").start());
    }

    private int bind(InetSocketAddress address) throws IOException {
        if (failure == Failure.REFUSED) { // an unbound port could become the source port of its own client
            Socket bound = new Socket();
            sockets.add(bound);
            bound.setReuseAddress(true);
            bound.bind(address);
            return bound.getLocalPort();
        }
        ServerSocketChannel listener = ServerSocketChannel.open().bind(address, BACKLOG);
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        return listener.socket().getLocalPort();
    }

    public int port() {
        return port;
    }

    /**
     * Returns a step that runs {@code action}, lets this peer catch up, and counts the new connections.
     *
     * @param refusals the connects that one action causes while they are refused, which a peer cannot observe
     */
    public Endurance.Step counting(int refusals, Endurance.Attempt action) {
        return () -> {
            action.run();
            catchUp();
            return failure == Failure.REFUSED ? refusals : accepted.getAndSet(0);
        };
    }

    /** Keeps a clock that the test advances from timing connections out before this peer has handled them. */
    private void catchUp() throws InterruptedException {
        awaited.set(true);
        selector.wakeup();
        assertThat(caughtUp.tryAcquire(2, TimeUnit.MINUTES)).as("the peer runs").isTrue();
    }

    private void run() {
        try {
            while (!closed) {
                if (awaited.getAndSet(false)) {
                    selector.selectNow(this::onReady);
                    caughtUp.release();
                } else {
                    selector.select(this::onReady);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void onReady(SelectionKey key) {
        try {
            if (key.channel() instanceof ServerSocketChannel listener) {
                for (SocketChannel next = listener.accept(); next != null; next = listener.accept()) {
                    next.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                    accepted.incrementAndGet();
                }
            } else if (!answer((SocketChannel) key.channel())) {
                key.channel().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns false if the connection has to be closed. */
    private boolean answer(SocketChannel client) {
        try {
            client.socket().setSoLinger(true, 0); // leaves no port in TIME_WAIT
            if (client.read(input.clear()) < 0 || failure == Failure.RESET) {
                return false;
            }
            String request = new String(input.array(), 0, input.position(), ISO_8859_1);
            if (failure != Failure.SILENT) {
                client.write(ISO_8859_1.encode(replyTo(request)));
            }
            if (failure == Failure.TRUNCATED_SNAPSHOT && request.contains("PSYNC")) {
                client.shutdownOutput();
            }
            return true;
        } catch (IOException resetByClient) {
            return false;
        }
    }

    private String replyTo(String request) {
        if (!request.startsWith("*")) {
            return request.startsWith(TLS_HANDSHAKE) ? TLS_HANDSHAKE_FAILURE : "HTTP/1.1 400 Bad Request\r\n\r\n";
        }
        return COMMAND.matcher(request)
                .results()
                .map(command -> execute(command.group(1)))
                .collect(Collectors.joining());
    }

    private String execute(String command) {
        if (failure == Failure.REJECTED) {
            return command.equals("AUTH") ? "-WRONGPASS invalid password\r\n" : "-NOAUTH Authentication required.\r\n";
        } else if (!command.equals("PSYNC")) {
            return "+OK\r\n";
        }
        String rdb = "REDIS0011\0\1k\1v\177 is no value type";
        int lengthBytes = rdb.length() + (failure == Failure.TRUNCATED_SNAPSHOT ? 1000 : 0);
        return "+FULLRESYNC " + "a".repeat(40) + " 0\r\n$" + lengthBytes + "\r\n" + rdb;
    }

    @Override
    public void close() throws IOException {
        closed = true;
        selector.wakeup();
        thread.join();
        selector.keys().forEach(key -> sockets.add(key.channel()));
        selector.close();
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}

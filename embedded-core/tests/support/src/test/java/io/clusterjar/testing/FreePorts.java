package io.clusterjar.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A block of loopback ports, for servers that cannot bind port 0. Thread-safe.
 *
 * <p>The owner listens on the block's first port. That excludes all other JVMs, including those of other builds, until
 * the owner exits. Each port comes with its cluster bus port. A block returns its ports in rotation and skips those in
 * use, so a stopped server keeps its port until the rest of the block has been returned.
 */
public final class FreePorts implements AutoCloseable {
    static final int BLOCK_SIZE = 64;
    static final int BUS_OFFSET = 10_000;

    /** Above the ports that {@code EdgeSite} chooses. */
    private static final int FIRST_PORT = 20_100;

    /** The bus ports stay below the ephemeral ports, which start at 32768 on Linux and 49152 on macOS and Windows. */
    private static final int END_PORT = 32_768 - BUS_OFFSET;

    private static @Nullable FreePorts shared;

    private final ServerSocket lock;
    private int offset = 1;

    private FreePorts(ServerSocket lock) {
        this.lock = lock;
    }

    /** Returns a free port from this JVM's block. */
    public static int next() {
        return consecutive(1);
    }

    /** Returns the first of {@code count} consecutive free ports from this JVM's block. */
    public static synchronized int consecutive(int count) {
        if (shared == null) {
            shared = reserveBlock();
        }
        return shared.take(count);
    }

    /** Reserves a separate block until it is closed, for a test that needs many ports at once. */
    public static FreePorts reserveBlock() {
        SocketException last = null;
        for (int port = FIRST_PORT; port + BLOCK_SIZE <= END_PORT; port += BLOCK_SIZE) {
            try {
                return new FreePorts(listen(port));
            } catch (SocketException taken) {
                last = taken;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new IllegalStateException("No block of ports is free from " + FIRST_PORT + " to " + END_PORT, last);
    }

    /** Returns the first of {@code count} consecutive free ports from this block. */
    public synchronized int take(int count) {
        if (count < 1 || count >= BLOCK_SIZE) {
            throw new IllegalArgumentException("count=" + count + " is not within 1 to " + (BLOCK_SIZE - 1));
        }
        for (int attempt = 0; attempt < BLOCK_SIZE; attempt++, offset++) {
            if (offset + count > BLOCK_SIZE) {
                offset = 1;
            }
            int first = lock.getLocalPort() + offset;
            if (IntStream.range(first, first + count).allMatch(port -> isFree(port) && isFree(port + BUS_OFFSET))) {
                offset += count;
                return first;
            }
        }
        throw new IllegalStateException("No " + count + " consecutive ports are free in the block at "
                + lock.getLocalPort() + ". Close unused servers, or call reserveBlock().");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}

package io.clusterjar.net.tcp;

import io.clusterjar.base.Memory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The sockets of one event loop: a selector, and the one buffer that all reads of the loop go through. Used by one
 * thread at a time; only {@link #wakeup} may come from anywhere.
 */
public final class Poller {
    /** Length of the buffer that reads go through. */
    public static final int READ_BUFFER_BYTES = 64 * 1024;

    private final Memory memory;
    private final TcpPlatform platform;
    private final DescriptorReserve descriptors;
    private final Selector selector;
    private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(READ_BUFFER_BYTES);
    private final ByteBuffer writeBuffer = ByteBuffer.allocateDirect(READ_BUFFER_BYTES);
    private final byte[] readBytes = new byte[READ_BUFFER_BYTES];
    private final List<SelectionKey> ready = new ArrayList<>();
    private final Consumer<SelectionKey> collect = ready::add;

    /** Something whose channel is registered. */
    interface Channel {
        /** The channel can do what it was registered for. */
        void onReady(SelectionKey key);
    }

    /** Opens the selector; {@code memory} is what its sockets live in. */
    public Poller(Memory memory) {
        this(memory, TcpPlatform.SYSTEM);
    }

    /** Opens the selector for sockets that follow the rules of {@code platform}. */
    public Poller(Memory memory, TcpPlatform platform) {
        this.memory = memory;
        this.platform = platform;
        try {
            descriptors = new DescriptorReserve();
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open a selector: " + e.getMessage(), e);
        }
    }

    /** Looks for channels that are ready now; {@link #handleReady} is next when there are any. */
    public boolean selectNow() {
        try {
            selector.selectNow(collect);
        } catch (IOException e) {
            throw new UncheckedIOException("select: " + e.getMessage(), e);
        }
        return !ready.isEmpty();
    }

    /**
     * Waits until a channel is ready, somebody wakes it up, or time is over; {@link #handleReady} is next.
     *
     * @param timeoutMs 0 waits without end
     */
    public void await(long timeoutMs) {
        try {
            selector.select(collect, timeoutMs);
        } catch (IOException e) {
            throw new UncheckedIOException("select: " + e.getMessage(), e);
        }
    }

    /** Handles the channels that were found ready; returns how many. */
    public int handleReady() {
        int count = ready.size();
        if (count == 0) {
            return 0;
        }
        // Collected first: a handler may close channels, which must not happen inside a selection.
        try {
            for (int i = 0; i < count; i++) {
                SelectionKey key = ready.get(i);
                if (key.isValid()) {
                    ((Channel) key.attachment()).onReady(key);
                }
            }
        } finally {
            ready.clear();
        }
        return count;
    }

    /**
     * Leaves the channels that were found ready for the next poll, which finds them again; returns 0, for none was
     * handled.
     */
    public int forgetReady() {
        ready.clear();
        return 0;
    }

    /** Lets a waiting {@link #await} return. Any thread. */
    public void wakeup() {
        selector.wakeup();
    }

    /**
     * Makes the kernel forget closed channels now, so that their ports are free. Channels found ready meanwhile are
     * found again by the next poll.
     */
    public void releasePorts() {
        selector.wakeup(); // a guest would wait for the owner, who may wait already or be about to
        try {
            selector.selectNow(key -> {});
        } catch (IOException e) {
            throw new UncheckedIOException("select: " + e.getMessage(), e);
        }
        selector.wakeup(); // a guest may have come just before the owner's wait, and swallowed what was to end that
    }

    /** Closes the selector, and the channels of those who could not close them. Closing twice is fine. */
    public void close() {
        if (!selector.isOpen()) {
            return;
        }
        try {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            selector.close();
            descriptors.release();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot close the selector: " + e.getMessage(), e);
        }
    }

    SelectionKey register(SelectableChannel channel, int operations, Channel handler) throws IOException {
        channel.configureBlocking(false);
        SelectionKey key = channel.register(selector, operations, handler);
        selector.wakeup(); // a guest may have come while the owner waits, or is about to; a wait sees no changes
        return key;
    }

    static void interest(SelectionKey key, int operation, boolean wanted) {
        try {
            int before = key.interestOps();
            int after = wanted ? before | operation : before & ~operation;
            if (after != before) {
                key.interestOps(after);
                key.selector().wakeup(); // a guest may have changed it while the owner waits; a wait sees no changes
            }
        } catch (CancelledKeyException e) {
            // The channel was closed meanwhile: there is nothing left to be interested in.
            assert !key.isValid();
        }
    }

    /** What its sockets live in. */
    public Memory memory() {
        return memory;
    }

    /** Returns the operating system's TCP rules. */
    public TcpPlatform platform() {
        return platform;
    }

    DescriptorReserve descriptors() {
        return descriptors;
    }

    ByteBuffer readBuffer() {
        return readBuffer;
    }

    ByteBuffer writeBuffer() {
        return writeBuffer;
    }

    byte[] readBytes() {
        return readBytes;
    }
}

package io.clusterjar.runtime.tcp;

import io.clusterjar.engine.port.memory.Memory;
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
 * The selector of one event loop, and the I/O buffers that its sockets share. Used by one thread at a time, except for
 * {@link #wakeup}.
 */
public final class Poller {
    public static final int READ_BUFFER_BYTES = 64 * 1024;

    private final Memory memory;
    private final TcpPlatform platform;
    private final DescriptorReserve descriptors = new DescriptorReserve();
    private final Selector selector;
    private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(READ_BUFFER_BYTES);
    private final ByteBuffer writeBuffer = ByteBuffer.allocateDirect(READ_BUFFER_BYTES);
    private final byte[] readBytes = new byte[READ_BUFFER_BYTES];
    private final List<SelectionKey> ready = new ArrayList<>();
    private final Consumer<SelectionKey> collect = new Consumer<>() {
        @Override
        public void accept(SelectionKey key) {
            ready.add(key);
        }
    };

    /** The handler of a registered channel. */
    interface ChannelHandler {
        void onReady(SelectionKey key);
    }

    public Poller(Memory memory) {
        this(memory, TcpPlatform.SYSTEM);
    }

    /** Opens a selector whose sockets follow the rules of {@code platform}. */
    public Poller(Memory memory, TcpPlatform platform) {
        this.memory = memory;
        this.platform = platform;
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open a selector: " + e.getMessage(), e);
        }
    }

    /** Polls without blocking. If it returns true, the caller must call {@link #handleReady}. */
    public boolean selectNow() {
        try {
            selector.selectNow(collect);
        } catch (IOException e) {
            throw new UncheckedIOException("select: " + e.getMessage(), e);
        }
        return !ready.isEmpty();
    }

    /**
     * Blocks until a channel is ready, {@link #wakeup} is called or the timeout expires. The caller must then call
     * {@link #handleReady}.
     *
     * @param timeoutMs 0 for no timeout
     */
    public void await(long timeoutMs) {
        try {
            selector.select(collect, timeoutMs);
        } catch (IOException e) {
            throw new UncheckedIOException("select: " + e.getMessage(), e);
        }
    }

    /** Handles the ready channels and returns their number. */
    public int handleReady() {
        int count = ready.size();
        if (count == 0) {
            return 0;
        }
        // Keys are collected first because a handler may close channels, which is not allowed during a selection.
        try {
            for (int i = 0; i < count; i++) {
                SelectionKey key = ready.get(i);
                if (key.isValid()) {
                    ((ChannelHandler) key.attachment()).onReady(key);
                }
            }
        } finally {
            ready.clear();
        }
        return count;
    }

    /** Skips the ready channels and returns 0. The next poll selects them again. */
    public int skipReady() {
        ready.clear();
        return 0;
    }

    /** Wakes a blocked {@link #await}. Thread-safe. */
    public void wakeup() {
        selector.wakeup();
    }

    /**
     * Deregisters closed channels now, which frees their ports. Channels that are ready are selected again by the next
     * poll.
     */
    public void releasePorts() {
        selector.wakeup(); // otherwise an in-process caller would block behind the loop's own select
        try {
            selector.selectNow(new Consumer<>() {
                @Override
                public void accept(SelectionKey key) {}
            });
        } catch (IOException e) {
            throw new UncheckedIOException("select: " + e.getMessage(), e);
        }
        selector.wakeup(); // selectNow may have consumed a wakeup meant for the loop's thread
    }

    /** Closes the selector and any channels still registered. Idempotent. */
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

    SelectionKey register(SelectableChannel channel, int operations, ChannelHandler handler) throws IOException {
        channel.configureBlocking(false);
        SelectionKey key = channel.register(selector, operations, handler);
        selector.wakeup(); // the loop may be blocked in select, which does not see an in-process caller's change
        return key;
    }

    static void setInterest(SelectionKey key, int operation, boolean enabled) {
        try {
            int before = key.interestOps();
            int after = enabled ? before | operation : before & ~operation;
            if (after != before) {
                key.interestOps(after);
                // the loop may be blocked in select, which does not see an in-process caller's change
                key.selector().wakeup();
            }
        } catch (CancelledKeyException _) {
            // The channel was closed concurrently, so its interest set is irrelevant.
            assert !key.isValid();
        }
    }

    public Memory memory() {
        return memory;
    }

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

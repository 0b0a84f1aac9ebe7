package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.AddressMapper;
import io.clusterjar.engine.port.net.ArrivalTimes;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.IpFormat;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.runtime.tcp.TcpConnection;
import io.clusterjar.runtime.virtualnet.AbstractStream;
import io.clusterjar.runtime.virtualnet.BusPacketAssembler;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import io.clusterjar.runtime.virtualnet.Pipe;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's end of a real socket. On a healthy link, data passes directly between socket and handler. On a faulty link
 * it goes through one {@link Pipe} per direction. While the link is cut, the peer's data stays in the kernel or is
 * {@linkplain TcpConnection#holdInput held}.
 */
public final class SocketStream extends AbstractStream implements TcpConnection.Handler {
    private static final Logger LOG = LazyLogger.of(SocketStream.class);

    /** Inbound bytes in flight on a slow link at which reading stops. */
    static final long MAX_INBOUND_BYTES = 1024 * 1024;

    private final SocketOwner host;
    private final NetworkLoop loop;
    private final VirtualNetwork network;
    private final AddressMapper addressMapper;
    private final Pipe in;
    private final Pipe out;
    private @Nullable TcpConnection connection;
    private @Nullable StreamHandler handler;
    private boolean open = true;
    /** True after a power loss or timeout. This end then sends nothing. */
    private boolean silenced;

    private final SocketLiveness liveness;
    /** Null except on the cluster bus. */
    private final @Nullable BusPacketAssembler packets;

    /** Null unless the peer is a client. */
    private @Nullable ArrivalTimes arrivals;

    private long receivedBytes;
    private long dispatchedBytes;
    private boolean readEnabled = true;
    /** True while a request waits for replication data from another loop. Nothing more is read meanwhile. */
    private boolean catchingUp;

    private boolean inputEnded;
    private boolean connected;
    /** Null for an accepted stream. */
    private @Nullable PendingConnect pendingConnect;

    private SocketStream(
            SocketOwner host,
            VirtualNetwork network,
            String peerEndpoint,
            StreamPlane plane,
            AddressMapper addressMapper,
            Address local,
            Address remote) {
        super(host, plane, local, remote);
        this.host = host;
        this.loop = host.eventLoop();
        this.network = network;
        this.addressMapper = addressMapper;
        LinkId inbound = new LinkId(peerEndpoint, host.endpoint(), plane);
        LinkId outbound = new LinkId(host.endpoint(), peerEndpoint, plane);
        this.in = network.pipe(inbound, this, loop, new Inbound());
        this.out = network.pipe(outbound, this, loop, new Outbound());
        this.packets = plane == StreamPlane.BUS ? new BusPacketAssembler() : null;
        this.liveness = new SocketLiveness(in, out, loop, network.timeouts(), new Runnable() {
            @Override
            public void run() {
                host.deliver(SocketStream.this::timedOut);
            }
        });
    }

    static SocketStream accepted(
            SocketOwner host,
            VirtualNetwork network,
            String clientEndpoint,
            StreamPlane plane,
            AddressMapper addressMapper,
            SocketChannel channel)
            throws IOException {
        Address local = address(channel.getLocalAddress());
        // The client of a Unix socket has no name, so Redis shows the path for both ends.
        Address remote = local.isUnixSocket() ? local : address(channel.getRemoteAddress());
        SocketStream stream = new SocketStream(host, network, clientEndpoint, plane, addressMapper, local, remote);
        stream.connection = TcpConnection.accepted(host.poller(), channel, stream);
        if (plane == StreamPlane.CLIENT) {
            stream.connection.holdInput(new LongSupplier() {
                @Override
                public long getAsLong() {
                    return stream.loop.nowNs();
                }
            });
            stream.arrivals = new ArrivalTimes();
        }
        stream.connected = true;
        stream.register();
        stream.updateIo();
        return stream;
    }

    /** Connects to an address outside the runtime. */
    public static SocketStream connect(
            SocketOwner host,
            VirtualNetwork network,
            String peerEndpoint,
            Address local,
            Address to,
            StreamPlane plane,
            StreamHandler handler) {
        SocketStream stream = new SocketStream(host, network, peerEndpoint, plane, AddressMapper.IDENTITY, local, to);
        stream.handler = handler;
        stream.register();
        stream.pendingConnect = new PendingConnect(
                stream.loop,
                network.timeouts().connectTimeoutNs(),
                () -> host.deliver(() -> stream.terminate(CloseCause.TIMED_OUT)));
        stream.loop.submit(stream.loop, stream::connectIfLinkUp);
        return stream;
    }

    /** Opens the socket once the link is not cut. */
    private void connectIfLinkUp() {
        if (!open || connection != null || pendingConnect == null) {
            return;
        }
        boolean refused = in.isReset() || out.isReset();
        if (!refused && (in.isCut() || out.isCut())) {
            return;
        }
        if (!refused && !pendingConnect.resolve(host.names(), remote().host(), this::connectIfLinkUp)) {
            return;
        }
        connection = refused ? null : pendingConnect.connect(host, remote().port(), this);
        if (connection == null) {
            host.deliver(() -> terminate(CloseCause.REFUSED));
        } else {
            liveness.applyKeepAlive(connection);
            updateIo();
        }
    }

    static Address address(SocketAddress socket) {
        if (socket instanceof UnixDomainSocketAddress unix) {
            return new Address(unix.getPath().toString(), 0);
        }
        InetSocketAddress inet = (InetSocketAddress) socket;
        return new Address(IpFormat.format(inet.getAddress()), inet.getPort());
    }

    private void register() {
        host.addStream(this);
        network.watch(in);
        network.watch(out);
    }

    /** Passes an accepted stream to the node. */
    void accept(Net.StreamAcceptor acceptor) {
        if (!open) {
            return;
        }
        try {
            handler = acceptor.onAccept(this);
        } catch (OutOfMemoryError e) {
            loop.awaitMemory();
            abort();
            SafeLog.log(LOG, Level.WARNING, "", host.endpoint(), ": out of memory; closed a new connection", e);
        }
    }

    /** Enables reading and writing according to the state of the link and the node. */
    @Override
    public void updateIo() {
        if (connection != null) {
            boolean reads = readEnabled
                    && !inputEnded
                    && !catchingUp
                    && !host.isSuspended()
                    && !in.isCut()
                    && in.queuedBytes() < MAX_INBOUND_BYTES;
            // Data in the pipe has already left the node, so a pause does not delay it.
            boolean writes = !host.isSuspended() || !out.isClear() && !host.isAsleep();
            connection.setEnabled(reads, !silenced && writes && !out.isCut());
            if (reads && connection.hasHeldInput()) {
                loop.submit(loop, connection::deliverHeld);
            }
        }
    }

    @Override
    public void setReadEnabled(boolean enabled) {
        if (readEnabled != enabled) {
            readEnabled = enabled;
            updateIo();
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (!open) {
            countInFlight(this, length);
            return;
        }
        if (connection == null) {
            if (pendingConnect != null) {
                pendingConnect.write(bytes, offset, length);
            }
        } else if (out.isClear()) {
            out.recordBypass(bytes, offset, length);
            connection.write(bytes, offset, length);
            scheduleFlush();
        } else {
            countInFlight(this, length);
            out.send(bytes, offset, length);
        }
        liveness.onWrite();
    }

    @Override
    public void writeOwned(byte[] bytes, int length) {
        if (open && connection != null && out.isClear()) {
            out.recordBypass(bytes, 0, length);
            connection.writeOwned(bytes, length);
            scheduleFlush();
            liveness.onWrite();
        } else {
            write(bytes, 0, length);
        }
    }

    @Override
    public void shrink() {
        if (connection != null) {
            connection.shrink();
        }
    }

    @Override
    public void keepAlive(long idleMs, long intervalMs, int probes) {
        liveness.setKeepAlive(network.keepAlive(idleMs, intervalMs, probes));
        if (connection != null) {
            connection.keepAlive(idleMs, intervalMs, probes);
        }
    }

    @Override
    public void flush() {
        clearFlushPending();
        if (connection != null) {
            connection.flush();
        }
    }

    @Override
    public long queuedBytes() {
        long buffered = connection != null
                ? connection.pendingBytes()
                : pendingConnect != null ? pendingConnect.queuedBytes() : 0;
        return buffered + out.queuedBytes();
    }

    @Override
    public void close() {
        if (!open) {
            return;
        }
        if (connection == null || !connected) {
            abort();
            return;
        }
        open = false;
        if (out.isClear()) {
            connection.closeWhenSent();
        } else {
            out.sendEnd();
        }
    }

    @Override
    public void reset() {
        if (open) {
            abort();
        }
    }

    @Override
    public boolean releaseSocket() {
        abort();
        return true;
    }

    /** Resets the connection, leaving nothing in the kernel. */
    private void abort() {
        open = false;
        if (connection == null) {
            onClosed();
        } else {
            connection.reset();
        }
    }

    @Override
    public void abandon() {
        open = false;
        if (connection == null) {
            onClosed();
        } else if (out.isClear()) {
            connection.close();
        } else {
            out.sendEnd();
        }
    }

    /** Ends the stream without notifying the peer, which gets a reset when it next sends over a healed link. */
    private void timedOut() {
        if (open && connection != null) {
            onPowerLoss();
            if (handler != null) {
                handler.onClose(this, CloseCause.TIMED_OUT);
            }
        }
    }

    @Override
    public void onPowerLoss() {
        open = false;
        silenced = true;
        in.clear();
        out.clear();
        if (connection == null) {
            onClosed();
        } else {
            connection.setEnabled(false, false);
        }
    }

    @Override
    public String peerEndpoint() {
        return in.link().from();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public long inputDelayNs() {
        return arrivals == null ? 0 : loop.nowNs() - arrivals.timeOf(dispatchedBytes, loop.nowNs());
    }

    @Override
    public boolean delaysOutput() {
        return !out.isClear();
    }

    @Override
    public long sincePeerClosedNs() {
        return connection == null ? -1 : connection.sinceEndNs();
    }

    @Override
    public Address translate(Address node) {
        return addressMapper.translate(node);
    }

    @Override
    public Address translateBack(Address mapped) {
        return addressMapper.translateBack(mapped);
    }

    @Override
    public boolean isExternal() {
        return true;
    }

    /** Returns true if the peer is a server: this end has connected to it, or it uses the cluster bus. */
    public boolean leadsToServer() {
        return pendingConnect != null || plane() == StreamPlane.BUS;
    }

    public boolean isConnected() {
        return open && connected;
    }

    @Override
    public void onConnected() {
        connected = true;
        try {
            setLocal(address(Objects.requireNonNull(connection).local()));
        } catch (IOException e) {
            onConnectFailed(e);
            return;
        }
        if (pendingConnect != null) {
            pendingConnect.cancelTimeout();
        }
        updateIo();
        host.deliver(() -> {
            if (open && handler != null) {
                handler.onOpen(this);
            }
        });
    }

    @Override
    public void onConnectFailed(IOException cause) {
        CloseCause reason = pendingConnect == null ? CloseCause.REFUSED : pendingConnect.causeOfFailure();
        host.deliver(() -> terminate(reason));
    }

    @Override
    public void onBytes(byte[] bytes, int lengthBytes) {
        if (plane() != StreamPlane.CLIENT || host.catchUp()) {
            receive(bytes, lengthBytes);
            return;
        }
        byte[] copy = Arrays.copyOf(bytes, lengthBytes);
        host.whenCaughtUp(() -> {
            catchingUp = false;
            updateIo();
            receive(copy, lengthBytes);
        });
        catchingUp = true;
        updateIo();
    }

    private void receive(byte[] bytes, int lengthBytes) {
        if (silenced || !host.isAlive()) {
            abort(); // the stream no longer exists, so answer with a reset
        } else if (packets != null) {
            packets.accept(bytes, lengthBytes, this::onInbound);
        } else {
            onInbound(bytes, lengthBytes);
        }
    }

    private void onInbound(byte[] bytes, int lengthBytes) {
        if (arrivals != null && connection != null) {
            receivedBytes += lengthBytes;
            arrivals.forget(dispatchedBytes);
            arrivals.add(receivedBytes, loop.nowNs() - connection.heldNs());
        }
        if (!in.isClear()) {
            in.send(bytes, 0, lengthBytes);
            if (in.queuedBytes() >= MAX_INBOUND_BYTES) {
                updateIo();
            }
            return;
        }
        in.recordBypass(bytes, 0, lengthBytes);
        if (host.isReady()) {
            host.markDirty();
            try {
                dispatch(bytes, lengthBytes);
            } catch (Throwable e) {
                host.fail(e);
            }
        } else {
            byte[] copy = Arrays.copyOf(bytes, lengthBytes);
            host.deliver(() -> dispatch(copy, lengthBytes));
        }
    }

    private void dispatch(byte[] bytes, int lengthBytes) {
        dispatchedBytes += lengthBytes;
        if (open && handler != null) {
            handler.onData(this, bytes, 0, lengthBytes);
        }
    }

    @Override
    public void onEnd(boolean reset) {
        inputEnded = true;
        if (silenced || !host.isAlive()) {
            abort();
        } else if (reset) {
            in.clear();
            deliverEnd(CloseCause.RESET);
        } else if (in.isClear()) {
            deliverEnd(CloseCause.END_OF_STREAM);
        } else {
            in.sendEnd();
        }
    }

    private void deliverEnd(CloseCause cause) {
        host.deliver(new Runnable() {
            @Override
            public void run() {
                if (cause != CloseCause.END_OF_STREAM
                        || !open
                        || handler == null
                        || !handler.deferClose(SocketStream.this)) {
                    terminate(cause);
                }
            }
        });
    }

    private void terminate(CloseCause cause) {
        if (!open) {
            if (connection != null) {
                connection.close();
            }
            return;
        }
        open = false;
        if (connection == null) {
            onClosed();
        } else {
            connection.close();
        }
        if (handler != null) {
            handler.onClose(this, cause);
        }
    }

    @Override
    public void onDrained() {
        host.deliver(() -> {
            if (open && handler != null && queuedBytes() == 0) {
                handler.onDrained(this);
            }
        });
    }

    @Override
    public void onUndelivered(long lengthBytes) {
        countInFlight(this, lengthBytes);
    }

    @Override
    public void onClosed() {
        if (pendingConnect != null) {
            pendingConnect.cancelTimeout();
        }
        liveness.stop();
        in.clear();
        out.clear();
        network.unwatch(in);
        network.unwatch(out);
        host.removeStream(this);
    }

    /** The sink of one direction. Link changes and resets affect the whole stream. */
    private abstract class DirectionSink implements Pipe.Sink {
        @Override
        public void linkChanged() {
            liveness.onLinkChanged(open && connection != null);
            if (connection == null) {
                loop.submit(loop, SocketStream.this::connectIfLinkUp);
            } else {
                updateIo();
            }
        }

        @Override
        public boolean isStaleClientSocket() {
            return plane() == StreamPlane.CLIENT && (silenced || !in.isClear() || !out.isClear());
        }

        @Override
        public void resetByFault() {
            CloseCause cause = connection == null ? CloseCause.REFUSED : CloseCause.RESET;
            if (connection != null) {
                connection.reset();
            }
            loop.submit(loop, () -> host.deliver(() -> terminate(cause)));
        }

        /** Sends a FIN, because some systems discard received data after a reset. */
        @Override
        public void closeByFault() {
            loop.submit(loop, () -> {
                if (connection != null) {
                    connection.closeWhenSent();
                }
                host.deliver(() -> {
                    boolean wasOpen = open;
                    open = false;
                    if (wasOpen && handler != null) {
                        handler.onClose(SocketStream.this, CloseCause.END_OF_STREAM);
                    }
                });
            });
        }
    }

    private final class Inbound extends DirectionSink {
        @Override
        public void arrive(Pipe pipe, byte[] bytes, int lengthBytes) {
            if (lengthBytes < 0) {
                deliverEnd(CloseCause.END_OF_STREAM);
            } else {
                host.deliver(() -> dispatch(bytes, lengthBytes));
            }
            updateIo();
        }
    }

    private final class Outbound extends DirectionSink {
        @Override
        public void arrive(Pipe pipe, byte[] bytes, int lengthBytes) {
            TcpConnection socket = connection;
            if (socket == null) {
                return;
            }
            if (lengthBytes < 0) {
                socket.closeWhenSent();
            } else {
                countInFlight(SocketStream.this, -lengthBytes);
                socket.write(bytes, 0, lengthBytes);
                socket.flush();
                if (open && queuedBytes() == 0) {
                    onDrained();
                }
            }
        }
    }

    @Override
    public String toString() {
        return host.endpoint();
    }
}

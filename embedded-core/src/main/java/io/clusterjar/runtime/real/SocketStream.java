package io.clusterjar.runtime.real;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.IpText;
import io.clusterjar.net.Naming;
import io.clusterjar.net.Net;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.tcp.TcpConnection;
import io.clusterjar.net.virtual.Lane;
import io.clusterjar.net.virtual.LinkId;
import io.clusterjar.net.virtual.Pipe;
import io.clusterjar.net.virtual.StreamSide;
import io.clusterjar.net.virtual.VirtualNetwork;
import io.clusterjar.net.virtual.WholePackets;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node's end of a real socket. On a healthy link, data passes directly between socket and handler. On a faulty link
 * it goes through one {@link Pipe} per direction. While the link is cut the socket is not read, so the peer's data
 * stays in the kernel.
 */
public final class SocketStream extends StreamSide implements TcpConnection.Listener {
    private static final Logger LOG = LazyLogger.of(SocketStream.class);

    /** Inbound bytes in flight on a slow link at which reading stops. */
    static final long MAX_INBOUND_BYTES = 1024 * 1024;

    private final SocketOwner host;
    private final Lane loop;
    private final VirtualNetwork network;
    private final Naming naming;
    private final Pipe in;
    private final Pipe out;
    private @Nullable TcpConnection connection;
    private @Nullable StreamHandler handler;
    private boolean open = true;
    /** True after a power loss or timeout. This end then sends nothing. */
    private boolean vanished;

    private final Belief belief;
    /** Null except on the cluster bus. */
    private final @Nullable WholePackets packets;

    private boolean wanted = true;
    private boolean connected;
    /** Null for an accepted stream. */
    private @Nullable Dial dial;

    private SocketStream(
            SocketOwner host,
            VirtualNetwork network,
            String other,
            StreamPlane plane,
            Naming naming,
            Address local,
            Address remote) {
        super(host, plane, local, remote);
        this.host = host;
        this.loop = host.lane();
        this.network = network;
        this.naming = naming;
        LinkId inbound = new LinkId(other, host.endpoint(), plane);
        LinkId outbound = new LinkId(host.endpoint(), other, plane);
        this.in = network.pipe(inbound, loop, new Inbound());
        this.out = network.pipe(outbound, loop, new Outbound());
        this.packets = plane == StreamPlane.BUS ? new WholePackets() : null;
        this.belief = new Belief(in, out, loop, network.times(), () -> host.deliver(this::timedOut));
    }

    static SocketStream accepted(
            SocketOwner host,
            VirtualNetwork network,
            String clients,
            StreamPlane plane,
            Naming naming,
            SocketChannel channel)
            throws IOException {
        Address local = address(channel.getLocalAddress());
        // The client of a Unix socket has no name, so Redis shows the path for both ends.
        Address remote = local.isUnixSocket() ? local : address(channel.getRemoteAddress());
        SocketStream stream = new SocketStream(host, network, clients, plane, naming, local, remote);
        stream.connection = TcpConnection.accepted(host.poller(), channel, stream);
        stream.connected = true;
        stream.begin();
        stream.serve();
        return stream;
    }

    /** Connects to an address outside the runtime. */
    public static SocketStream connect(
            SocketOwner host,
            VirtualNetwork network,
            String other,
            Address local,
            Address to,
            StreamPlane plane,
            StreamHandler handler) {
        SocketStream stream = new SocketStream(host, network, other, plane, Naming.PLAIN, local, to);
        stream.handler = handler;
        stream.begin();
        stream.dial = new Dial(
                stream.loop,
                network.times().connectPatienceNs(),
                () -> host.deliver(() -> stream.ended(CloseCause.TIMED_OUT)));
        stream.loop.hand(stream.loop, stream::dial);
        return stream;
    }

    /** Opens the socket once the link is not cut. */
    private void dial() {
        if (!open || connection != null || dial == null) {
            return;
        }
        boolean refused = in.isReset() || out.isReset();
        if (!refused && (in.isCut() || out.isCut())) {
            return;
        }
        connection = refused ? null : dial.begin(host.poller(), remote(), this);
        if (connection == null) {
            host.deliver(() -> ended(CloseCause.REFUSED));
        } else {
            belief.tell(connection);
            serve();
        }
    }

    static Address address(SocketAddress socket) {
        if (socket instanceof UnixDomainSocketAddress unix) {
            return new Address(unix.getPath().toString(), 0);
        }
        InetSocketAddress inet = (InetSocketAddress) socket;
        return new Address(IpText.of(inet.getAddress()), inet.getPort());
    }

    private void begin() {
        host.adopt(this);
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
            cutOff();
            Warnings.log(LOG, Level.WARNING, "", host.endpoint(), ": out of memory; closed a new connection", e);
        }
    }

    /** Enables reading and writing according to the state of the link and the node. */
    @Override
    public void serve() {
        if (connection != null) {
            boolean reads = wanted && !host.standsStill() && !in.isCut() && in.queuedBytes() < MAX_INBOUND_BYTES;
            // Data in the pipe has already left the node, so a pause does not delay it.
            boolean writes = !host.standsStill() || !out.isClear() && !host.isAsleep();
            connection.serve(reads, !vanished && writes && !out.isCut());
        }
    }

    @Override
    public void receive(boolean isWanted) {
        if (wanted != isWanted) {
            wanted = isWanted;
            serve();
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (!open) {
            return;
        }
        if (connection == null) {
            if (dial != null) {
                dial.write(bytes, offset, length);
            }
        } else if (out.isClear()) {
            out.goPast(bytes, offset, length);
            connection.write(bytes, offset, length);
            flushAtEndOfTurn();
        } else {
            out.enter(bytes, offset, length);
        }
        belief.written();
    }

    @Override
    public void takeOver(byte[] bytes, int length) {
        if (open && connection != null && out.isClear()) {
            out.goPast(bytes, 0, length);
            connection.take(bytes, length);
            flushAtEndOfTurn();
            belief.written();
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
        belief.keepAlive(network.keepAlive(idleMs, intervalMs, probes));
        if (connection != null) {
            connection.keepAlive(idleMs, intervalMs, probes);
        }
    }

    @Override
    public void flush() {
        flushBegins();
        if (connection != null) {
            connection.flush();
        }
    }

    @Override
    public long queuedBytes() {
        long here = connection != null ? connection.pendingBytes() : dial != null ? dial.queuedBytes() : 0;
        return here + out.queuedBytes();
    }

    @Override
    public void close() {
        if (!open) {
            return;
        }
        if (connection == null) {
            cutOff();
            return;
        }
        open = false;
        if (out.isClear()) {
            connection.closeWhenSent();
        } else {
            out.enterEnd();
        }
    }

    @Override
    public void reset() {
        if (open) {
            cutOff();
        }
    }

    @Override
    public boolean clearAway() {
        cutOff();
        return true;
    }

    /** Resets the connection, leaving nothing in the kernel. */
    private void cutOff() {
        open = false;
        if (connection == null) {
            onGone();
        } else {
            connection.reset();
        }
    }

    @Override
    public void abandon() {
        open = false;
        if (connection == null) {
            onGone();
        } else if (out.isClear()) {
            connection.close();
        } else {
            out.enterEnd();
        }
    }

    /** Ends the stream without notifying the peer, which gets a reset when it next sends over a healed link. */
    private void timedOut() {
        if (open && connection != null) {
            vanish();
            if (handler != null) {
                handler.onClose(this, CloseCause.TIMED_OUT);
            }
        }
    }

    @Override
    public void vanish() {
        open = false;
        vanished = true;
        in.clear();
        out.clear();
        if (connection == null) {
            onGone();
        } else {
            connection.serve(false, false);
        }
    }

    @Override
    public String other() {
        return in.link().from();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public Address translate(Address node) {
        return naming.translate(node);
    }

    @Override
    public Address meant(Address told) {
        return naming.meant(told);
    }

    public boolean isConnected() {
        return open && connected;
    }

    @Override
    public void onConnected() {
        connected = true;
        try {
            local(address(Objects.requireNonNull(connection).local()));
        } catch (IOException e) {
            onConnectFailed(e);
            return;
        }
        if (dial != null) {
            dial.stop();
        }
        serve();
        host.deliver(() -> {
            if (open && handler != null) {
                handler.onOpen(this);
            }
        });
    }

    @Override
    public void onConnectFailed(IOException cause) {
        CloseCause reason = dial == null ? CloseCause.REFUSED : dial.causeOfFailure();
        host.deliver(() -> ended(reason));
    }

    @Override
    public void onBytes(byte[] bytes, int lengthBytes) {
        if (vanished || !host.isAlive()) {
            cutOff(); // the stream no longer exists, so answer with a reset
        } else if (packets != null) {
            packets.accept(bytes, lengthBytes, this::come);
        } else {
            come(bytes, lengthBytes);
        }
    }

    private void come(byte[] bytes, int lengthBytes) {
        if (!in.isClear()) {
            in.enter(bytes, 0, lengthBytes);
            if (in.queuedBytes() >= MAX_INBOUND_BYTES) {
                serve();
            }
            return;
        }
        in.goPast(bytes, 0, lengthBytes);
        if (host.isReady()) {
            host.touch();
            try {
                take(bytes, lengthBytes);
            } catch (Throwable e) {
                host.fail(e);
            }
        } else {
            byte[] copy = Arrays.copyOf(bytes, lengthBytes);
            host.deliver(() -> take(copy, lengthBytes));
        }
    }

    private void take(byte[] bytes, int lengthBytes) {
        if (open && handler != null) {
            handler.onData(this, bytes, 0, lengthBytes);
        }
    }

    @Override
    public void onEnd(boolean reset) {
        if (vanished || !host.isAlive()) {
            cutOff();
        } else if (reset) {
            in.clear();
            host.deliver(() -> ended(CloseCause.RESET));
        } else if (in.isClear()) {
            host.deliver(() -> ended(CloseCause.END_OF_STREAM));
        } else {
            in.enterEnd();
        }
    }

    private void ended(CloseCause cause) {
        if (!open) {
            if (connection != null) {
                connection.close();
            }
            return;
        }
        open = false;
        if (connection == null) {
            onGone();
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
    public void onGone() {
        if (dial != null) {
            dial.stop();
        }
        belief.stop();
        in.clear();
        out.clear();
        network.forget(in);
        network.forget(out);
        host.release(this);
    }

    /** The sink of one direction. Link changes and resets affect the whole stream. */
    private abstract class End implements Pipe.Sink {
        @Override
        public void linkChanged() {
            belief.look(open && connection != null);
            if (connection == null) {
                loop.hand(loop, SocketStream.this::dial);
            } else {
                serve();
            }
        }

        @Override
        public void resetByFault() {
            CloseCause cause = connection == null ? CloseCause.REFUSED : CloseCause.RESET;
            if (connection != null) {
                connection.reset();
            }
            loop.hand(loop, () -> host.deliver(() -> ended(cause)));
        }
    }

    private final class Inbound extends End {
        @Override
        public void arrive(Pipe pipe, byte[] bytes, int lengthBytes) {
            if (lengthBytes < 0) {
                host.deliver(() -> ended(CloseCause.END_OF_STREAM));
            } else {
                host.deliver(() -> take(bytes, lengthBytes));
            }
            serve();
        }
    }

    private final class Outbound extends End {
        @Override
        public void arrive(Pipe pipe, byte[] bytes, int lengthBytes) {
            TcpConnection socket = connection;
            if (socket == null) {
                return;
            }
            if (lengthBytes < 0) {
                socket.closeWhenSent();
            } else {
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

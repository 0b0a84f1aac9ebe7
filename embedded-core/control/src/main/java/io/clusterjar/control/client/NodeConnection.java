package io.clusterjar.control.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.ClusterClock;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerNode;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLSocket;

/**
 * A TCP connection to one server of a deployment. Used by one thread at a time.
 *
 * <p>Its timeout does not depend on the machine's load. A reply counts as missing only if {@link #REPLY_TIMEOUT} of
 * cluster time has passed, or the clock is frozen, and the nodes have also finished all work that is due.
 */
final class NodeConnection implements Closeable {
    /** The cluster time that a reply may take. It equals the default timeout of Jedis. */
    static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

    private static final int CONNECT_TIMEOUT_MS = 2000;
    private static final int POLL_MS = 10;

    /** How often the nodes must be idle without a reply. A new connection needs one round to be accepted. */
    private static final int IDLE_ROUNDS = 3;

    private final ServerNode node;
    private final RedisDeployment deployment;
    private final int maxReplyBytes;
    private final Duration realTimeLimit;
    private final PollingSocket plain = new PollingSocket();
    private Socket socket = plain;
    private InputStream in = InputStream.nullInputStream();
    private Instant sentAt = Instant.EPOCH;
    private long sentAtNs;
    private int idleRounds;
    private boolean runsScript;

    private NodeConnection(ServerNode node, int maxReplyBytes, Duration realTimeLimit) {
        this.node = node;
        this.deployment = node.deployment();
        this.maxReplyBytes = maxReplyBytes;
        this.realTimeLimit = realTimeLimit;
    }

    /**
     * Connects, with the deployment's certificates and credentials if it has any.
     *
     * @param port the node's own port, or its port in a client view
     * @param realTimeLimit ends the wait for a reply even if the nodes are never idle
     */
    static NodeConnection open(ServerNode node, int port, int maxReplyBytes, Duration realTimeLimit)
            throws IOException {
        NodeConnection connection = new NodeConnection(node, maxReplyBytes, realTimeLimit);
        try {
            connection.connect(port);
            connection.authenticate();
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void connect(int port) throws IOException {
        plain.connect(new InetSocketAddress(node.host(), port), CONNECT_TIMEOUT_MS);
        plain.setTcpNoDelay(true);
        plain.setSoTimeout(POLL_MS);
        if (deployment.usesTls() && !(node instanceof ProxyNode)) {
            SSLSocket secure = (SSLSocket)
                    deployment.tls().sslContext().getSocketFactory().createSocket(plain, node.host(), port, true);
            socket = secure;
            startTimeout();
            secure.startHandshake();
        }
        in = new BufferedInputStream(socket.getInputStream());
    }

    private void authenticate() throws IOException {
        String user = deployment.username();
        String password = deployment.password();
        if (node instanceof SentinelNode && deployment instanceof EmbeddedSentinel sentinels) {
            user = sentinels.sentinelUsername();
            password = sentinels.sentinelPassword();
        }
        if (!password.isEmpty()) {
            Reply reply = user.isEmpty() ? call("AUTH", password) : call("AUTH", user, password);
            // A proxy has its own password, or none. Its reply to the next command shows which.
            if (reply.isError() && !(node instanceof ProxyNode)) {
                throw new IOException("authentication failed: " + reply.text());
            }
        }
    }

    /** Returns the UTF-8 encoding of a text, one character per byte. */
    static String bytesOf(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /** Sends a command of text arguments and returns its reply. */
    Reply call(String... args) throws IOException {
        send(Arrays.stream(args).map(NodeConnection::bytesOf).toList());
        return receive();
    }

    /** Sends a command whose arguments have one character per byte. */
    void send(List<String> args) throws IOException {
        StringBuilder request = new StringBuilder("*").append(args.size()).append("\r\n");
        for (String arg : args) {
            request.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
        }
        socket.getOutputStream().write(request.toString().getBytes(ISO_8859_1));
    }

    /**
     * Reads the next reply. The connection is unusable after an exception.
     *
     * @throws SocketTimeoutException if the node does not reply
     */
    Reply receive() throws IOException {
        startTimeout();
        return Reply.read(in, maxReplyBytes);
    }

    /** Waits for {@link #REPLY_TIMEOUT} of real time from now on, because a node that runs a script can appear idle. */
    void expectScript() {
        runsScript = true;
    }

    /** Returns true if the node has closed this idle connection, so that a request would certainly fail. */
    boolean isStale() {
        try {
            return plain.hasInput();
        } catch (IOException reset) {
            return true;
        }
    }

    private void startTimeout() {
        sentAt = deployment.clock().now();
        sentAtNs = System.nanoTime();
        idleRounds = 0;
    }

    private void checkTimeout() throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the request was cancelled");
        }
        Duration real = Duration.ofNanos(System.nanoTime() - sentAtNs);
        if (real.compareTo(realTimeLimit) > 0) {
            throw new SocketTimeoutException("no reply within " + realTimeLimit.toSeconds() + "s");
        }
        ClusterClock clock = deployment.clock();
        if (runsScript && real.compareTo(REPLY_TIMEOUT) < 0) {
            return;
        }
        boolean frozen = clock.isFrozen() && !runsScript;
        if (frozen || real.compareTo(REPLY_TIMEOUT) >= 0 || !clock.now().isBefore(sentAt.plus(REPLY_TIMEOUT))) {
            if (idleRounds++ == IDLE_ROUNDS) {
                throw new SocketTimeoutException(
                        frozen
                                ? "no reply while the clock is frozen"
                                : "no reply within " + REPLY_TIMEOUT.toSeconds() + "s");
            }
            finishDueWork(clock);
        }
    }

    private static void finishDueWork(ClusterClock clock) throws IOException {
        try {
            // Unlike an advance by zero, this also waits for background tasks, such as TLS handshakes and fsync.
            clock.advanceUntil(() -> false, Duration.ofNanos(1));
        } catch (IllegalStateException e) { // the deployment is closed, or linked to a real server
            throw new IOException("no reply in time", e);
        }
    }

    /** Closes the TCP connection without a TLS shutdown, which would wait for the node. */
    @Override
    public void close() throws IOException {
        plain.close();
    }

    /** A socket whose reads continue after {@code SO_TIMEOUT}, so that TLS never sees the short timeouts. */
    private final class PollingSocket extends Socket {
        PollingSocket() {
            super(Proxy.NO_PROXY);
        }

        boolean hasInput() throws IOException {
            setSoTimeout(1);
            try {
                super.getInputStream().read();
                return true;
            } catch (SocketTimeoutException idle) {
                return false;
            } finally {
                setSoTimeout(POLL_MS);
            }
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
                }

                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    while (true) {
                        try {
                            int count = super.read(buffer, offset, length);
                            idleRounds = 0;
                            return count;
                        } catch (SocketTimeoutException nothingYet) {
                            checkTimeout();
                        }
                    }
                }
            };
        }
    }
}

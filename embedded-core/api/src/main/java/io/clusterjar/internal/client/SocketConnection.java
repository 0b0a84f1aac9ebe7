package io.clusterjar.internal.client;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.ReplyScanner;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.IpLiterals;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A blocking TCP connection to one server. Used by one thread at a time. It is unusable after any exception but {@link
 * ErrorReplyException}. Sending has no timeout: it blocks if the server does not read and the send buffer is full.
 */
public final class SocketConnection implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 2000;
    private static final int BUFFER_BYTES = 64 * 1024;

    /**
     * The settings of a connection.
     *
     * @param timeoutMs the longest silence of the server while a reply is due
     */
    public record Options(
            int timeoutMs,
            int maxReplyBytes,
            Login login,
            @Nullable Tls tls) {}

    /**
     * The authentication of a new connection.
     *
     * @param credentials the arguments of {@code AUTH}, or none
     * @param required false to ignore an error reply
     */
    public record Login(List<String> credentials, boolean required) {
        @Override
        public String toString() {
            return "Login"; // keeps the password out of messages
        }
    }

    /**
     * The TLS settings. With {@code verifiesHost}, the server's certificate must name the host.
     *
     * @param serviceName a DNS name that the certificate may have instead if the host is an IP address, or null
     */
    public record Tls(
            SSLContext context,
            boolean verifiesHost,
            @Nullable SNIHostName serviceName) {
        public Tls(SSLContext context, boolean verifiesHost) {
            this(context, verifiesHost, null);
        }
    }

    /** Decides when a reply is overdue. By default, that is after one silence of {@link Options#timeoutMs()}. */
    public interface Watchdog {
        /** Called when the wait for a reply or a handshake begins. */
        default void onWait() {}

        /** Called when bytes arrive. */
        default void onData() {}

        /** Called after each silence. Returns to keep waiting. */
        default void onSilence(SocketTimeoutException timeout) throws IOException {
            throw timeout;
        }
    }

    /** Thrown for an error reply to a command that must succeed. */
    public static final class ErrorReplyException extends IOException {
        private static final long serialVersionUID = 1;

        private final String code;

        ErrorReplyException(String subject, Reply error) {
            // A server without AUTH quotes the password.
            super(subject + ": " + error.text().split(", with args beginning with", 2)[0]);
            code = error.text().split(" ", 2)[0];
        }

        /** Returns true if this is the first word of the error, such as {@code NOAUTH}. */
        public boolean hasCode(String expected) {
            return code.equals(expected);
        }
    }

    /** Thrown if a reply exceeds a limit or cannot be decoded. The command has been executed. */
    public static final class UnusableReplyException extends IOException {
        private static final long serialVersionUID = 1;

        public UnusableReplyException(String message) {
            super(message);
        }
    }

    private final WatchedSocket plain = new WatchedSocket();
    private final ReplyScanner replies = new ReplyScanner(Memory.UNLIMITED);
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final int maxReplyBytes;
    private final Watchdog watchdog;
    private Socket socket = plain;
    /** The bytes that were received and not yet returned. */
    private long pendingBytes;

    /** Connects and authenticates. */
    public SocketConnection(String host, int port, Options options) throws IOException {
        this(host, port, options, new Watchdog() {});
    }

    /** Connects and authenticates, with a custom timeout. */
    public SocketConnection(String host, int port, Options options, Watchdog watchdog) throws IOException {
        this(host, host, port, options, watchdog);
    }

    /** Connects to {@code ip} without a look-up, and authenticates. TLS uses the name {@code host}. */
    public SocketConnection(String host, String ip, int port, Options options, Watchdog watchdog) throws IOException {
        this.maxReplyBytes = options.maxReplyBytes();
        this.watchdog = watchdog;
        try {
            plain.connect(new InetSocketAddress(ip, port), CONNECT_TIMEOUT_MS);
            plain.setTcpNoDelay(true);
            setTimeout(options.timeoutMs());
            if (options.tls() != null) {
                startTls(host, port, options.tls());
            }
            authenticate(options.login());
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void startTls(String host, int port, Tls tls) throws IOException {
        SSLSocket secure = (SSLSocket) tls.context().getSocketFactory().createSocket(plain, host, port, true);
        if (tls.verifiesHost()) {
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            if (tls.serviceName() != null && IpLiterals.isScopedLiteral(host)) {
                parameters.setServerNames(List.of(tls.serviceName())); // the JDK checks this name, and then the host
            }
            secure.setSSLParameters(parameters);
        }
        socket = secure;
        watchdog.onWait();
        secure.startHandshake();
    }

    private void authenticate(Login login) throws IOException {
        if (!login.credentials().isEmpty()) {
            Reply reply = call(Stream.concat(Stream.of("AUTH"), login.credentials().stream())
                    .toArray(String[]::new));
            if (reply.isError() && login.required()) {
                throw new ErrorReplyException("authentication failed", reply);
            }
        }
    }

    /** Replaces {@link Options#timeoutMs()}. */
    public void setTimeout(int timeoutMs) throws IOException {
        plain.setSoTimeout(timeoutMs);
    }

    /** Sends a command of text arguments and returns its reply, which can be an error. */
    public Reply call(String... command) throws IOException {
        sendEncoded(List.of(RespWriter.request(command)));
        return receive();
    }

    /** Like {@link #call}, but throws an {@link ErrorReplyException} for an error reply. */
    public Reply require(String... command) throws IOException {
        return require(command[0], call(command));
    }

    /** Returns the reply to a command, or throws an {@link ErrorReplyException} if it is an error. */
    public static Reply require(String command, Reply reply) throws ErrorReplyException {
        if (reply.isError()) {
            throw new ErrorReplyException(command, reply);
        }
        return reply;
    }

    /** Sends a command without waiting for its reply. */
    public void send(byte[]... command) throws IOException {
        sendEncoded(List.of(RespWriter.request(command)));
    }

    /** Sends RESP requests in one write. */
    public void sendEncoded(List<byte[]> requests) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        requests.forEach(all::writeBytes);
        all.writeTo(socket.getOutputStream());
    }

    /** Sends RESP requests in one write, and returns their replies. */
    public List<Reply> pipeline(List<byte[]> requests) throws IOException {
        sendEncoded(requests);
        List<Reply> results = new ArrayList<>();
        while (results.size() < requests.size()) {
            results.add(receive());
        }
        return results;
    }

    /**
     * Returns the next reply.
     *
     * @throws SocketTimeoutException if the server does not reply
     */
    public Reply receive() throws IOException {
        byte[] bytes = receiveEncoded();
        RespReader reader = new RespReader();
        reader.feed(bytes, 0, bytes.length);
        try {
            RespValue value = reader.next();
            if (value == null) {
                throw new UnusableReplyException("the reply is not valid RESP");
            }
            return new Reply(value);
        } catch (RespProtocolException e) {
            throw new UnusableReplyException("the reply cannot be decoded: " + e.text());
        }
    }

    /** Returns the next reply as RESP. */
    public byte[] receiveEncoded() throws IOException {
        watchdog.onWait();
        try {
            while (!replies.next()) {
                checkSize(pendingBytes);
                replies.retainUnread();
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    throw new EOFException("the connection was closed");
                }
                pendingBytes += count;
                replies.feed(buffer, 0, count);
            }
        } catch (RespProtocolException e) {
            throw new IOException(e.text(), e);
        }
        checkSize(replies.length());
        pendingBytes -= replies.length();
        return Arrays.copyOfRange(replies.buffer(), replies.offset(), replies.offset() + replies.length());
    }

    private void checkSize(long lengthBytes) throws UnusableReplyException {
        if (lengthBytes > maxReplyBytes) {
            throw new UnusableReplyException("the reply is larger than " + maxReplyBytes + " bytes");
        }
    }

    /** Returns true if the server has closed this idle connection, so that a request would fail. Takes 1 ms. */
    public boolean isStale() {
        try {
            return plain.hasInput();
        } catch (IOException reset) {
            return true;
        }
    }

    /** Closes the TCP connection without a TLS shutdown, which would wait for the server. */
    @Override
    public void close() {
        try {
            plain.close();
        } catch (IOException alreadyBroken) {
            return; // nothing left to release
        }
    }

    /** A socket whose reads ask the watchdog after {@code SO_TIMEOUT}, so that TLS sees only the final timeout. */
    private final class WatchedSocket extends Socket {
        WatchedSocket() {
            super(Proxy.NO_PROXY);
        }

        boolean hasInput() throws IOException {
            int timeoutMs = getSoTimeout();
            setSoTimeout(1);
            try {
                super.getInputStream().read();
                return true;
            } catch (SocketTimeoutException idle) {
                return false;
            } finally {
                setSoTimeout(timeoutMs);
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
                public int read(byte[] target, int offset, int length) throws IOException {
                    while (true) {
                        try {
                            int count = super.read(target, offset, length);
                            watchdog.onData();
                            return count;
                        } catch (SocketTimeoutException silence) {
                            watchdog.onSilence(silence);
                        }
                    }
                }
            };
        }
    }
}

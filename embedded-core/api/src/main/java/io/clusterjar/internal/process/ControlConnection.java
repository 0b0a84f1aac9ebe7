package io.clusterjar.internal.process;

import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.ReplyScanner;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A blocking connection to a server that bypasses the deployment's network and its faults. */
final class ControlConnection implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 1000;
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Socket socket = new Socket();
    private final ReplyScanner replies = new ReplyScanner(Memory.UNLIMITED);
    private final byte[] buffer = new byte[BUFFER_BYTES];

    /** Thrown for an error reply. */
    static final class ErrorReplyException extends IOException {
        private static final long serialVersionUID = 1;

        ErrorReplyException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Connects. The caller must then call {@link #setTimeout}. */
    ControlConnection(Address server) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress(server.host(), server.port()), CONNECT_TIMEOUT_MS);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Sets the reply timeout. */
    void setTimeout(int timeoutMs) throws IOException {
        socket.setSoTimeout(timeoutMs);
    }

    /** Pipelines requests and returns their RESP replies. The connection is unusable after an exception. */
    byte[][] call(byte[][] requests) throws IOException {
        int length = 0;
        for (byte[] request : requests) {
            length += request.length;
        }
        byte[] all = new byte[length];
        int at = 0;
        for (byte[] request : requests) {
            System.arraycopy(request, 0, all, at, request.length);
            at += request.length;
        }
        socket.getOutputStream().write(all);
        byte[][] results = new byte[requests.length][];
        for (int i = 0; i < results.length; i++) {
            results[i] = next();
        }
        return results;
    }

    private byte[] next() throws IOException {
        try {
            while (!replies.next()) {
                replies.retainUnread();
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    throw new IOException("Connection closed by the server");
                }
                replies.feed(buffer, 0, count);
            }
        } catch (RespProtocolException e) {
            throw new IOException(e);
        }
        return Arrays.copyOfRange(replies.buffer(), replies.offset(), replies.offset() + replies.length());
    }

    /** Sends a command. An error reply is thrown as a {@link ErrorReplyException}. */
    @Nullable
    Object call(String... args) throws IOException {
        return decode(call(new byte[][] {RespWriter.request(args)})[0], args);
    }

    /** Pipelines commands. An error reply is thrown as a {@link ErrorReplyException}. */
    List<@Nullable Object> callAll(List<String[]> commands) throws IOException {
        byte[][] replies = call(commands.stream().map(RespWriter::request).toArray(byte[][]::new));
        List<@Nullable Object> results = new ArrayList<>();
        for (int i = 0; i < replies.length; i++) {
            results.add(decode(replies[i], commands.get(i)));
        }
        return results;
    }

    private static @Nullable Object decode(byte[] reply, String... args) throws IOException {
        try {
            return JavaReplyDecoder.decode(reply, IllegalStateException::new);
        } catch (IllegalStateException e) {
            throw new ErrorReplyException(args[0] + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            return; // nothing left to release
        }
    }
}

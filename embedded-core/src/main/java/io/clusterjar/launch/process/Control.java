package io.clusterjar.launch.process;

import io.clusterjar.base.Memory;
import io.clusterjar.client.JavaReply;
import io.clusterjar.net.Address;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.ReplyScanner;
import io.clusterjar.protocol.RespWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A blocking connection to a server that bypasses the deployment's network and its faults. */
final class Control implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 1000;
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Socket socket = new Socket();
    private final ReplyScanner replies = new ReplyScanner(Memory.PLENTY);
    private final byte[] buffer = new byte[BUFFER_BYTES];

    /** Thrown for an error reply. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Connects. The caller must then call {@link #patience}. */
    Control(Address server) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress(server.host(), server.port()), CONNECT_TIMEOUT_MS);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Sets the reply timeout. */
    void patience(int patienceMs) throws IOException {
        socket.setSoTimeout(patienceMs);
    }

    /** Pipelines requests and returns their RESP replies. The connection is unusable after an exception. */
    byte[][] ask(byte[][] requests) throws IOException {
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
        byte[][] answers = new byte[requests.length][];
        for (int i = 0; i < answers.length; i++) {
            answers[i] = next();
        }
        return answers;
    }

    private byte[] next() throws IOException {
        try {
            while (!replies.next()) {
                replies.keepRest();
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    throw new IOException("Connection closed by the server");
                }
                replies.feed(buffer, 0, count);
            }
        } catch (ProtocolError e) {
            throw new IOException(e);
        }
        return Arrays.copyOfRange(replies.buffer(), replies.offset(), replies.offset() + replies.length());
    }

    /** Sends a command. An error reply is thrown as a {@link Refusal}. */
    @Nullable
    Object ask(String... words) throws IOException {
        return decode(ask(new byte[][] {RespWriter.request(words)})[0], words);
    }

    /** Pipelines commands. An error reply is thrown as a {@link Refusal}. */
    List<@Nullable Object> askAll(List<String[]> questions) throws IOException {
        byte[][] replies = ask(questions.stream().map(RespWriter::request).toArray(byte[][]::new));
        List<@Nullable Object> answers = new ArrayList<>();
        for (int i = 0; i < replies.length; i++) {
            answers.add(decode(replies[i], questions.get(i)));
        }
        return answers;
    }

    private static @Nullable Object decode(byte[] reply, String... words) throws IOException {
        try {
            return JavaReply.decode(reply, IllegalStateException::new);
        } catch (IllegalStateException e) {
            throw new Refusal(words[0] + ": " + e.getMessage(), e);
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

package io.clusterjar.proxy.twemproxy;

import io.clusterjar.testing.RespText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A client that sends raw bytes and reports the outcome: replies, a timeout or a closed connection. */
final class ProxySocket implements AutoCloseable {
    /** Read timeout. To allow for machine load, it counts only after a second client has been served. */
    private static final int QUIET_MS = 50;

    private static final int PATIENCE_MS = 60_000;
    /** Enough keys to reach every server. */
    private static final int KEYS = 20;

    private final int port;
    private final int timeoutMs;
    private Socket socket;

    ProxySocket(int port) {
        this(port, QUIET_MS);
    }

    private ProxySocket(int port, int timeoutMs) {
        this.port = port;
        this.timeoutMs = timeoutMs;
        socket = open();
    }

    /** Returns a client with a long read timeout. */
    static ProxySocket patient(int port) {
        return new ProxySocket(port, PATIENCE_MS);
    }

    private Socket open() {
        try {
            Socket opened = new Socket(InetAddress.getLoopbackAddress(), port);
            opened.setTcpNoDelay(true);
            opened.setSoTimeout(timeoutMs);
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String request(List<String> words) {
        StringBuilder out = new StringBuilder("*" + words.size() + "\r\n");
        words.forEach(word -> out.append("$" + word.length() + "\r\n" + word + "\r\n"));
        return out.toString();
    }

    /** Sends Latin-1 {@code bytes} in one write, and returns up to {@code replies} replies. */
    String say(String bytes, int replies) {
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        try {
            socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
            for (int i = 0; i < replies; i++) {
                readReply(seen);
            }
            return RespText.show(seen.toByteArray());
        } catch (SocketTimeoutException e) {
            reopen();
            return RespText.show(seen.toByteArray()) + " and silence";
        } catch (EndException | SocketException e) {
            reopen();
            return RespText.show(seen.toByteArray()) + " and the end";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class EndException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private void reopen() {
        close();
        socket = open();
    }

    private void readReply(ByteArrayOutputStream seen) throws IOException {
        String line = readLine(seen);
        int size = "$*".indexOf(line.charAt(0)) < 0 ? -1 : Integer.parseInt(line.substring(1));
        if (line.charAt(0) == '$' && size >= 0) {
            for (int i = 0; i < size + 2; i++) {
                seen.write(readByte());
            }
        } else if (line.charAt(0) == '*') {
            for (int i = 0; i < size; i++) {
                readReply(seen);
            }
        }
    }

    private String readLine(ByteArrayOutputStream seen) throws IOException {
        StringBuilder line = new StringBuilder();
        int last = readByte();
        while (last != '\n') {
            seen.write(last);
            line.append((char) last);
            last = readByte();
        }
        seen.write('\n');
        return line.toString().strip();
    }

    private int readByte() throws IOException {
        int read;
        try {
            read = socket.getInputStream().read();
        } catch (SocketTimeoutException quiet) {
            if (timeoutMs != QUIET_MS) {
                throw quiet;
            }
            askAllServers();
            read = socket.getInputStream().read();
        }
        if (read < 0) {
            throw new EndException();
        }
        return read;
    }

    /** Makes a round trip to every server. Servers reply in order, so earlier replies have arrived afterwards. */
    private void askAllServers() {
        try (ProxySocket other = patient(port)) {
            for (int i = 0; i < KEYS; i++) {
                other.say(request(List.of("GET", i + ":cart:" + i)), 1);
            }
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs a multi-client script against an engine and redis-server, and compares what every client receives after each
 * step. {@code #b} in a request is replaced by the ID of client b.
 */
final class MultiClientComparison implements AutoCloseable {
    private final RealRedis redis;
    private final EngineFixture fixture;
    private final EngineCommands commands;
    private final Socket control;
    private final Map<Character, Socket> redisClients = new TreeMap<>();
    private final Map<Character, EngineFixture.Client> engineClients = new TreeMap<>();
    private final Map<Character, String> redisIds = new TreeMap<>();

    MultiClientComparison(RealRedis redis, String... settings) throws IOException {
        this.redis = redis;
        fixture = new EngineFixture(
                List.of(settings), new GenericCommands(), new HashCommands(), new ListCommands(), new StreamCommands());
        commands = new EngineCommands(fixture.engine());
        control = connect();
        callControl("flushall");
        callControl("config resetstat");
    }

    EngineFixture fixture() {
        return fixture;
    }

    EngineCommands commands() {
        return commands;
    }

    /** Runs semicolon-separated steps. Each is a client's letter followed by a command. */
    void play(String script) throws IOException {
        List<String> expected = new ArrayList<>();
        List<String> actual = new ArrayList<>();
        for (String step : script.split("; ")) {
            char name = step.charAt(0);
            if (!redisClients.containsKey(name)) {
                open(name);
            }
            String line = step.substring(2);
            send(redisClients.get(name), withIds(line, redisIds::get));
            callControl("ping");
            callControl("ping");
            redisClients.forEach(
                    (clientName, from) -> expected.add(step + " -> " + clientName + ": " + available(from)));
            engineClients.get(name).raw(EngineFixture.request(withIds(line, clientName -> engineId(clientName))));
            engineClients.forEach((clientName, from) -> actual.add(step + " -> " + clientName + ": " + from.replies()));
        }
        assertThat(String.join("\n", actual)).isEqualTo(String.join("\n", expected));
    }

    /** Sends a command on new connections. Returns redis-server's reply, then the engine's. */
    String[] replies(String line) throws IOException {
        try (Socket socket = connect()) {
            send(socket, line);
            callControl("ping");
            callControl("ping");
            return new String[] {available(socket), fixture.client().call(line)};
        }
    }

    private void open(char name) throws IOException {
        Socket socket = connect();
        redisClients.put(name, socket);
        engineClients.put(name, fixture.client());
        send(socket, "client id");
        redisIds.put(name, readLine(socket).substring(1));
    }

    private String engineId(char name) {
        return Long.toString(engineClients.get(name).connection().id());
    }

    private interface Ids {
        String of(char name);
    }

    private static String withIds(String line, Ids ids) {
        int at = line.indexOf('#');
        return at < 0 ? line : line.substring(0, at) + ids.of(line.charAt(at + 1)) + line.substring(at + 2);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), redis.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static void send(Socket socket, String line) throws IOException {
        socket.getOutputStream().write(EngineFixture.request(line).getBytes(StandardCharsets.ISO_8859_1));
    }

    private void callControl(String line) throws IOException {
        send(control, line);
        readLine(control);
    }

    /** Reads one line, blocking, and strips the CRLF. */
    private static String readLine(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder line = new StringBuilder();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new IOException("the real Redis has gone");
            }
            line.append((char) b);
        }
        return line.substring(0, line.length() - 1);
    }

    private static String available(Socket socket) {
        try {
            return RespText.show(
                    socket.getInputStream().readNBytes(socket.getInputStream().available()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        control.close();
        for (Socket socket : redisClients.values()) {
            socket.close();
        }
    }
}

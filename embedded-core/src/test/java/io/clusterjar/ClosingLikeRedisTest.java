package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a node closes connections gracefully, like Redis: the client reads end-of-stream, not a reset. */
@BesideRedis
@Tag("once")
class ClosingLikeRedisTest {
    private static final int READ_TIMEOUT_MS = 60_000;

    private final RealRedis redis;
    private EmbeddedRedis ours;

    ClosingLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    @BeforeEach
    void start() {
        ours = EmbeddedRedis.builder().start();
    }

    @AfterEach
    void stop() {
        ours.close();
    }

    private interface Play {
        String on(int port) throws IOException;
    }

    private void shouldBeTheSame(Play play) throws IOException {
        assertThat(play.on(ours.port())).isEqualTo(play.on(redis.port())).endsWith(" END");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PING",
                "BLPOP nothing 0",
                "SUBSCRIBE channel",
                "MONITOR",
                "MULTI",
                "XREAD BLOCK 0 STREAMS nothing $",
                "WAIT 5 0"
            })
    void shouldLetAKilledClientWriteOnceAndReadTheEnd(String before) throws IOException {
        shouldBeTheSame(port -> {
            try (Socket victim = connect(port);
                    Socket killer = connect(port)) {
                String id = ask(victim, "CLIENT ID");
                send(victim, before);
                ask(killer, "PING");
                boolean replies = !before.startsWith("BLPOP") && !before.startsWith("X") && !before.startsWith("W");
                int first = replies ? victim.getInputStream().read() : 0;
                String killed = ask(killer, "CLIENT KILL ID " + id.substring(1));
                send(victim, "PING");
                return killed + " " + (char) first + " " + endOf(victim);
            }
        });
    }

    @Test
    void shouldLetKilledReplicasReadTheEnd() throws IOException {
        shouldBeTheSame(port -> {
            try (Socket replica = connect(port);
                    Socket killer = connect(port)) {
                // Wait for the snapshot first: Redis' child process shares the socket and keeps it open.
                send(replica, "PSYNC ? -1");
                String line = "";
                while (!line.startsWith("$")) {
                    line = line(replica);
                }
                replica.getInputStream().skipNBytes(Long.parseLong(line.substring(1)));
                ask(killer, "SET k v");
                String killed = ask(killer, "CLIENT KILL TYPE replica");
                send(replica, "REPLCONF ACK 0");
                return killed + " " + endOf(replica);
            }
        });
    }

    @Test
    void shouldEndWithoutAResetWhenAClientDoesNotReadWhatItAskedFor() throws IOException {
        shouldBeTheSame(port -> {
            try (Socket client = connect(port);
                    Socket control = connect(port)) {
                ask(control, "SET big " + "x".repeat(1_000_000));
                ask(control, "CONFIG SET client-output-buffer-limit \"normal 100000 0 0\"");
                send(client, "GET big");
                String end = endOf(client);
                ask(control, "CONFIG SET client-output-buffer-limit \"normal 0 0 0\"");
                ask(control, "DEL big");
                return end;
            }
        });
    }

    @Test
    void shouldEndWithoutAResetWhenARequestIsTooLong() throws IOException {
        shouldBeTheSame(port -> {
            try (Socket client = connect(port);
                    Socket control = connect(port)) {
                ask(control, "CONFIG SET client-query-buffer-limit 1048576");
                client.getOutputStream().write(bytes("*2\r\n$3\r\nGET\r\n$100000000\r\n" + "x".repeat(1_100_000)));
                String end = endOf(client);
                ask(control, "CONFIG SET client-query-buffer-limit 1gb");
                return end;
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"*x\r\n", "*1\r\n:1\r\n", "POST / HTTP/1.1\r\n", "Host: here\r\n", "*-5\r\n*9999999999\r\n"})
    void shouldEndWithoutAResetWhenWhatComesIsNoRequest(String garbage) throws IOException {
        shouldBeTheSame(port -> {
            try (Socket client = connect(port)) {
                client.getOutputStream().write(bytes(garbage));
                return all(client);
            }
        });
    }

    @Test
    void shouldEndWithoutAResetWhenAClientHasBeenIdleForTooLong() throws IOException {
        shouldBeTheSame(port -> {
            try (Socket client = connect(port);
                    Socket control = connect(port)) {
                ask(client, "PING");
                ask(control, "CONFIG SET timeout 1");
                String end = endOf(client);
                allowIdling(port);
                return end;
            }
        });
    }

    /** Disables the idle timeout. Retries, because on a busy machine this connection can time out too. */
    private static void allowIdling(int port) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (Socket next = connect(port)) {
                ask(next, "CONFIG SET timeout 0");
                return;
            } catch (IOException closed) {
                if (attempt == 20) {
                    throw closed;
                }
            }
        }
    }

    @Test
    void shouldEndWithoutAResetWhenThereAreTooManyClients() throws IOException {
        shouldBeTheSame(port -> {
            try (Socket control = connect(port)) {
                ask(control, "CONFIG SET maxclients 1");
                try (Socket client = connect(port)) {
                    return all(client);
                } finally {
                    ask(control, "CONFIG SET maxclients 10000");
                }
            }
        });
    }

    // ---- Clients that disconnect

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDoWhatClientsHadAskedForThatLeaveWhileAScriptRuns(boolean reset) throws IOException {
        shouldBeTheSame(port -> {
            try (Socket control = connect(port)) {
                ask(control, "DEL asked behind");
                ask(control, "CONFIG SET busy-reply-threshold 600000"); // Avoids BUSY on a slow machine.
                try (Socket runs = connect(port);
                        Socket asks = connect(port)) {
                    ask(asks, "PING");
                    send(runs, "EVAL \"for i = 1, 3e7 do end\" 0", "SET behind 1");
                    send(asks, "INCR asked");
                    if (reset) {
                        runs.setSoLinger(true, 0);
                        asks.setSoLinger(true, 0);
                    }
                }
                ask(control, "PING"); // Waits for the script to finish.
                return ask(control, "EXISTS asked") + ask(control, "EXISTS behind") + " END";
            }
        });
    }

    @Test
    void shouldDoAllThatAClientHadAskedForThatLeavesBeforeItsReplies() throws IOException {
        shouldBeTheSame(port -> {
            try (Socket control = connect(port)) {
                ask(control, "DEL done");
                ask(control, "SET big " + "x".repeat(100_000));
                try (Socket client = connect(port)) {
                    String[] lines = new String[31];
                    Arrays.fill(lines, "GET big");
                    lines[30] = "SET done 1";
                    send(client, lines);
                }
                String done = ask(control, "EXISTS done");
                for (int tries = 0; tries < 1000 && done.equals(":0"); tries++) {
                    done = ask(control, "EXISTS done");
                }
                return done + " END";
            }
        });
    }

    @Test
    void shouldNotDoWhatAClientHadAskedForThatLeavesWhileAllArePaused() throws IOException {
        shouldBeTheSame(port -> {
            try (Socket control = connect(port)) {
                ask(control, "CLIENT PAUSE 100000 WRITE");
                try (Socket client = connect(port)) {
                    ask(client, "PING");
                    send(client, "SET paused 1");
                }
                for (int turns = 0; turns < 5; turns++) {
                    ask(control, "PING"); // Lets the server detect the disconnect.
                }
                ask(control, "CLIENT UNPAUSE");
                return ask(control, "PING") + ask(control, "EXISTS paused") + " END";
            }
        });
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_TIMEOUT_MS);
        return socket;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Sends the requests in one write. */
    private static void send(Socket socket, String... lines) throws IOException {
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        for (String line : lines) {
            byte[][] words = RespText.words(line);
            requests.writeBytes(bytes("*" + words.length + "\r\n"));
            for (byte[] word : words) {
                requests.writeBytes(bytes("$" + word.length + "\r\n"));
                requests.writeBytes(word);
                requests.writeBytes(bytes("\r\n"));
            }
        }
        socket.getOutputStream().write(requests.toByteArray());
    }

    /** Sends a request and returns its one-line reply. */
    private static String ask(Socket socket, String line) throws IOException {
        send(socket, line);
        return line(socket);
    }

    private static String line(Socket socket) throws IOException {
        StringBuilder reply = new StringBuilder();
        InputStream in = socket.getInputStream();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new IOException("ended after " + reply);
            }
            reply.append((char) b);
        }
        return reply.toString().strip();
    }

    /** Discards all input and returns how the connection ended. */
    private static String endOf(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        byte[] some = new byte[65_536];
        try {
            while (in.read(some) >= 0) {
                // The amount of data depends on buffer sizes.
            }
            return "and END";
        } catch (SocketException e) {
            return e.getMessage();
        }
    }

    /** Returns all input, followed by how the connection ended. */
    private static String all(Socket socket) throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        InputStream in = socket.getInputStream();
        try {
            for (int b = in.read(); b >= 0; b = in.read()) {
                sent.write(b);
            }
            return RespText.show(sent.toByteArray()) + " END";
        } catch (SocketException e) {
            return RespText.show(sent.toByteArray()) + " " + e.getMessage();
        }
    }
}

package io.clusterjar.api.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.ProcessExit;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A real node or sentinel that runs one file of a {@link FileSet} on loopback. Used by one thread. */
final class ServerProcess implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    private final Path file;
    private final List<String> lines;
    private final Certificates certificates;
    private final int port;
    private final int tlsPort;
    private final int busPort;
    private final List<String> command = new ArrayList<>();
    private final Thread killAtExit = new Thread(this::kill);
    private volatile @Nullable Process process;
    private @Nullable RespClient client;

    /** @param lines the lines of {@code file} and of the files that it names */
    ServerProcess(Path binary, Path file, List<String> lines, Certificates certificates, FreePorts ports) {
        this.file = file;
        this.lines = lines;
        this.certificates = certificates;
        this.port = lines.contains("port 0") ? 0 : ports.take(1);
        this.tlsPort = value("tls-port").isPresent() ? ports.take(1) : 0;
        this.busPort = lines.contains("cluster-enabled yes") ? ports.take(1) : 0;
        command.addAll(List.of(binary.toString(), file.toString()));
        if (file.endsWith(FileSet.SENTINEL_FILE) || file.endsWith(FileSet.OTHER_SENTINELS_FILE)) {
            command.add("--sentinel");
        }
        Runtime.getRuntime().addShutdownHook(killAtExit);
    }

    private Optional<String> value(String directive) {
        return lines.stream()
                .filter(line -> line.startsWith(directive + " "))
                .map(line -> line.substring(directive.length() + 1))
                .findFirst();
    }

    boolean has(String line) {
        return lines.contains(line);
    }

    /** Returns the port of the given kind if the server has one, or else its other port. */
    int port(boolean tls) {
        return (tls && tlsPort != 0) || port == 0 ? tlsPort : port;
    }

    int busPort() {
        return busPort;
    }

    /** Returns the address of {@code master} as this server's file would contain it. */
    String addressOf(ServerProcess master) {
        return HOST + " " + master.port(has("tls-replication yes"));
    }

    /** Replaces the master's address in the file, and appends this server's addresses and {@code added}. */
    void configure(ServerProcess master, List<String> added) throws IOException {
        List<String> all = new ArrayList<>();
        all.add(Files.readString(file).replace(HOST + " 6379", addressOf(master)));
        all.addAll(List.of("bind " + HOST, "port " + port));
        if (tlsPort != 0) {
            all.add("tls-port " + tlsPort);
        }
        if (busPort != 0) {
            all.add("cluster-port " + busPort);
        }
        all.addAll(added);
        Files.write(file, all);
    }

    void start() throws IOException {
        process = new ProcessBuilder(command)
                .directory(file.getParent().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                .start();
    }

    boolean isAlive() {
        Process current = process;
        return current != null && current.isAlive();
    }

    private Path logFile() {
        return file.resolveSibling("log");
    }

    String log() throws IOException {
        return Files.exists(logFile()) ? Files.readString(logFile(), ISO_8859_1) : "";
    }

    /**
     * Returns the words of the reply, without the lengths of RESP. If the connection fails, as it does when a sentinel
     * sends {@code CLIENT KILL}, returns an error reply, and the next call reconnects.
     */
    String call(String request) {
        try {
            if (client == null) {
                client = new RespClient(connect());
                logIn(client);
            }
            return client.call(request.split(" ", -1))
                    .replaceAll("(?m)^[$*]\\d+\r\n", "")
                    .replace("\r\n", " ")
                    .strip();
        } catch (IOException | UncheckedIOException e) {
            disconnect();
            return "-" + e;
        }
    }

    private Socket connect() throws IOException {
        return port == 0
                ? certificates.client().getSocketFactory().createSocket(HOST, tlsPort)
                : new Socket(HOST, port);
    }

    /** Uses {@code HELLO}, because a row can rename {@code AUTH}. */
    private void logIn(RespClient connection) {
        if (value("user admin").isPresent()) {
            connection.call("HELLO", "2", "AUTH", "admin", FileSet.SECRET + "admin");
        } else {
            value("requirepass").ifPresent(password -> connection.call("HELLO", "2", "AUTH", "default", password));
        }
    }

    private void disconnect() {
        RespClient closing = client;
        client = null;
        if (closing != null) {
            closing.close();
        }
    }

    /** Kills the server and its forked children, and waits for their exit. */
    void kill() {
        Process current = process;
        if (current != null && current.isAlive()) {
            List<ProcessHandle> all = Stream.concat(Stream.of(current.toHandle()), current.children())
                    .toList();
            all.forEach(ProcessHandle::destroyForcibly);
            all.forEach(ProcessExit::await);
        }
    }

    @Override
    public void close() {
        try {
            disconnect();
        } finally {
            kill();
            Runtime.getRuntime().removeShutdownHook(killAtExit);
        }
    }
}

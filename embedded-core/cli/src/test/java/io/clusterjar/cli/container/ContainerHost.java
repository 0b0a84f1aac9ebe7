package io.clusterjar.cli.container;

import static io.clusterjar.testing.OptionalProgram.IP;
import static io.clusterjar.testing.OptionalProgram.MOUNT;

import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.Poll;
import io.clusterjar.testing.RedisCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Two linked network namespaces: a host that runs servers, and a container that runs {@code redis-cli}. */
final class ContainerHost implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path scratch;
    private final Path log;
    private final Namespace host;
    private final Namespace container;
    private final List<Process> processes = new ArrayList<>();

    ContainerHost(Path scratch) throws IOException {
        this.scratch = scratch;
        log = Files.writeString(scratch.resolve("log"), "");
        host = new Namespace(scratch);
        container = new Namespace(scratch);
    }

    /** Links the namespaces, and gives each its hosts file. */
    void connect() throws IOException, InterruptedException {
        host.run(IP, "link", "add", "eth0", "type", "veth", "peer", "name", "eth0", "netns", "" + container.pid());
        configure(host, Recipe.HOST_IP, "127.0.0.1");
        configure(container, "172.17.0.2", Recipe.HOST_IP);
    }

    private void configure(Namespace namespace, String address, String forwardedIp)
            throws IOException, InterruptedException {
        namespace.run(IP, "address", "add", address + "/24", "dev", "eth0");
        namespace.run(IP, "link", "set", "eth0", "up");
        namespace.run(IP, "link", "set", "lo", "up");
        Path hosts = Files.writeString(
                scratch.resolve("hosts-" + address),
                "127.0.0.1 localhost\n" + forwardedIp + " " + Recipe.FORWARDED_NAME + "\n");
        namespace.run(MOUNT, "--no-mtab", "--bind", hosts.toString(), "/etc/hosts");
    }

    Path scratch() {
        return scratch;
    }

    static List<String> java(Class<?> main, List<String> arguments) {
        return OtherJvm.command(
                System.getProperty("java.home"),
                List.of("-XX:TieredStopAtLevel=1"),
                main,
                arguments.toArray(String[]::new));
    }

    /** Starts a process on the host, which runs until {@link #close}. */
    Process start(List<String> command) throws IOException {
        ProcessBuilder builder = host.command(command).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("CLUSTERJAR_"));
        builder.environment().put("CLUSTERJAR_HOME", scratch.resolve("home").toString());
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    /** Runs a command on the host that must succeed. */
    void run(List<String> command) throws IOException, InterruptedException {
        Process process = start(command);
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new AssertionError(command + " failed:\n" + log());
        }
    }

    /** Returns the output of the host's processes. */
    String log() throws IOException {
        return Files.readString(log);
    }

    /** Returns the output of {@code redis-cli} in the container. */
    String call(String server, int port, String command) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(RedisCli.binary(), "-h", server, "-p", "" + port));
        line.addAll(List.of(command.split(" ")));
        return container.tryRun(line, "").output().strip();
    }

    /** Repeats a command until its output meets the condition, and returns that output. */
    String await(String server, int port, String command, Predicate<String> condition) throws Exception {
        return poll(command + " at port " + port, () -> call(server, port, command), condition);
    }

    /** Waits until a process of the host has printed the text. */
    void awaitLog(String text) throws Exception {
        poll("the log (" + text + ")", this::log, output -> output.contains(text));
    }

    private String poll(String subject, Callable<String> source, Predicate<String> condition) throws Exception {
        AtomicReference<String> output = new AtomicReference<>("");
        try {
            Poll.until(subject + " has the expected output", () -> {
                output.set(source.call());
                return condition.test(output.get());
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ": " + output + "\n" + log(), e);
        }
        return output.get();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
        container.close();
        host.close();
    }
}

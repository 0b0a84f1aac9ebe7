package io.clusterjar.durability;

import static io.clusterjar.testing.OptionalProgram.IP;

import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A computer of a {@link Lan}, with an address, a {@link Disk} and the process of one {@link Example}. */
final class Host implements AutoCloseable {
    static final int PORT = 6379;
    static final String PASSWORD = "secret";

    private static final List<String> JVM_OPTIONS =
            List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");

    private final String name;
    private final String address;
    private final Class<? extends Example> example;
    private final Path scratch;
    private final Path log;
    private final Namespace namespace;
    private @Nullable Disk disk;
    private @Nullable ExampleProcess process;
    private List<String> arguments = List.of();

    Host(String name, String address, Class<? extends Example> example, Path scratch, Path log) throws IOException {
        this.name = name;
        this.address = address;
        this.example = example;
        this.scratch = scratch;
        this.log = Files.writeString(log, "");
        namespace = new Namespace(scratch);
    }

    /** Configures the interface that the {@link Lan} has added, and mounts the disk. */
    void install() throws IOException, InterruptedException {
        namespace.run(IP, "address", "add", address + "/24", "dev", "eth0");
        namespace.run(IP, "link", "set", "eth0", "up");
        namespace.run(IP, "link", "set", "lo", "up");
        disk = new Disk(namespace, scratch);
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    long pid() {
        return namespace.pid();
    }

    Disk disk() {
        return Objects.requireNonNull(disk);
    }

    ExampleProcess process() {
        return Objects.requireNonNull(process);
    }

    void start(List<String> options) throws IOException {
        arguments = List.copyOf(options);
        restart();
    }

    void restart() throws IOException {
        List<String> command = OtherJvm.command(
                System.getProperty("java.home"), JVM_OPTIONS, example, arguments.toArray(String[]::new));
        process = new ExampleProcess(namespace.command(command), log);
    }

    /** Cuts the power of all these hosts at once. */
    static void cutPower(List<Host> hosts) throws IOException, InterruptedException {
        hosts.forEach(host -> host.process().kill());
        for (Host host : hosts) {
            host.process().close();
            host.disk().cutPower();
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
        namespace.close();
    }
}

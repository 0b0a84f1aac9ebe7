package io.clusterjar.edge.site;

import static io.clusterjar.testing.OptionalProgram.IP;
import static io.clusterjar.testing.OptionalProgram.MOUNT;
import static io.clusterjar.testing.OptionalProgram.NFT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One machine: a namespace with an address and a small disk, in which a {@link WritingApplication} runs. */
final class Host implements AutoCloseable {
    private static final int DISK_MB = 128;
    static final List<String> JVM_OPTIONS =
            List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");

    String address;
    /** False sets {@code confirmReplies(false)} from the next start. */
    boolean confirmsReplies = true;

    private final String name;
    private final Path disk;
    private final Namespace namespace;
    private @Nullable Process jvm;
    private @Nullable Thread reader;
    private int starts;

    Host(String address, Path scratch) throws IOException {
        this.address = address;
        this.name = address;
        this.disk = Files.createDirectory(scratch.resolve(address));
        this.namespace = new Namespace(scratch);
    }

    /** Connects the machine to the bridge of {@code hub}, and mounts its disk. */
    void install(Namespace hub, String bridge, String link) throws IOException, InterruptedException {
        hub.run(IP, "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", "" + namespace.pid());
        hub.run(IP, "link", "set", link, "master", bridge, "up");
        namespace.run(IP, "address", "add", address + "/24", "dev", "eth0");
        namespace.run(IP, "link", "set", "eth0", "up");
        namespace.run(IP, "link", "set", "lo", "up");
        namespace.run(MOUNT, "--no-mtab", "-t", "tmpfs", "-o", "size=" + DISK_MB + "m", "tmpfs", disk.toString());
    }

    /** Returns the part of a key that identifies the current JVM. */
    String run() {
        return name + "#" + starts;
    }

    /** Takes another address, as from a DHCP server after a power cut. */
    void moveTo(String other) throws IOException, InterruptedException {
        namespace.run(IP, "address", "flush", "dev", "eth0");
        namespace.run(IP, "address", "add", other + "/24", "dev", "eth0");
        address = other;
    }

    /** Changes a byte in the middle of each incremental AOF, and returns the number of these files. */
    int damageAofs() throws IOException {
        List<Path> aofs = files().stream()
                .filter(file -> file.toString().endsWith(".incr.aof"))
                .toList();
        for (Path aof : aofs) {
            byte[] content = Files.readAllBytes(aof);
            int padding = new String(content, StandardCharsets.ISO_8859_1).indexOf("####");
            content[(padding < 0 ? content.length : padding) / 2] ^= 1;
            Files.write(aof, content);
        }
        return aofs.size();
    }

    List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(namespace.resolve(disk))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /**
     * Starts the application.
     *
     * @param library a jar that precedes the class path, or an empty string
     */
    void start(List<String> peers, int replicas, String library, Consumer<String> output) throws IOException {
        starts++;
        List<String> arguments =
                new ArrayList<>(List.of(run(), disk.resolve("data").toString(), address, "" + replicas));
        arguments.addAll(peers);
        List<String> command = OtherJvm.command(
                System.getProperty("java.home"),
                JVM_OPTIONS,
                WritingApplication.class,
                arguments.toArray(String[]::new));
        command.add(command.indexOf("-cp"), "-D" + WritingApplication.CONFIRM_REPLIES + "=" + confirmsReplies);
        if (!library.isEmpty()) {
            int classPath = command.indexOf("-cp") + 1;
            command.set(classPath, library + File.pathSeparator + command.get(classPath));
        }
        Process started = namespace.command(command).start();
        jvm = started;
        reader = new Thread(() -> started.inputReader(UTF_8).lines().forEach(output));
        reader.start();
    }

    /** Sends SIGKILL. */
    void kill() throws InterruptedException {
        Objects.requireNonNull(jvm).toHandle().destroyForcibly();
        awaitExit();
    }

    /** Sends SIGTERM. */
    void terminate() throws InterruptedException {
        Objects.requireNonNull(jvm).toHandle().destroy();
        awaitExit();
    }

    void signal(String name) throws IOException, InterruptedException {
        String command = "kill -" + name + " " + Objects.requireNonNull(jvm).pid();
        assertThat(namespace.tryRun(List.of("/bin/sh", "-c", command), "").exitCode())
                .isZero();
    }

    private void awaitExit() throws InterruptedException {
        assertThat(Objects.requireNonNull(jvm).waitFor(60, TimeUnit.SECONDS))
                .as("%s has exited", address)
                .isTrue();
        Objects.requireNonNull(reader).join();
    }

    /** Drops every packet to and from the other machines. */
    void partition() throws IOException, InterruptedException {
        namespace.run(
                NFT,
                "table inet partition {"
                        + " chain in { type filter hook input priority 0; iifname eth0 drop; };"
                        + " chain out { type filter hook output priority 0; oifname eth0 drop; }; }");
    }

    /** Drops the packets that arrive, except those of a client. */
    void dropIncoming(String client) throws IOException, InterruptedException {
        drop("input", "iifname eth0 ip saddr != " + client);
    }

    /** Drops the packets that leave, except those for a client. */
    void dropOutgoing(String client) throws IOException, InterruptedException {
        drop("output", "oifname eth0 ip daddr != " + client);
    }

    private void drop(String hook, String packets) throws IOException, InterruptedException {
        namespace.run(
                NFT,
                "table inet partition { chain one { type filter hook " + hook + " priority 0; " + packets
                        + " drop; }; }");
    }

    void heal() throws IOException, InterruptedException {
        namespace.run(NFT, "delete table inet partition");
    }

    void fillDisk() throws IOException {
        try (OutputStream out = Files.newOutputStream(filler())) {
            assertThatIOException().isThrownBy(() -> {
                byte[] megabyte = new byte[1 << 20];
                for (int i = 0; i <= DISK_MB; i++) {
                    out.write(megabyte);
                }
            });
        }
    }

    void freeDisk() throws IOException {
        Files.delete(filler());
    }

    private Path filler() {
        return namespace.resolve(disk.resolve("filler"));
    }

    @Override
    public void close() {
        if (jvm != null) {
            jvm.toHandle().destroyForcibly();
            jvm.onExit().join();
        }
        namespace.close();
    }
}

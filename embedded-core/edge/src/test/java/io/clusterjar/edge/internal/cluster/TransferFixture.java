package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.transfer.LiveBackup;
import io.clusterjar.edge.internal.transfer.LiveRestore;
import io.clusterjar.edge.internal.transfer.NodeCalls;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.backup.ReservedKeys;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A site in virtual time, and a caller whose requests a test can delay or interrupt. */
abstract class TransferFixture {
    static final int ITEMS = 200;
    static final String OUTBOX_KEY = "clusterjar:outbox:{a}";
    static final String MARKER = ReservedKeys.UNFINISHED_RESTORE;

    /** Ends the caller as a kill does: it sends nothing more, and its connections stay open. */
    static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @TempDir
    Path directory;

    SimulatedSite site;
    final ChainedWrites chain = new ChainedWrites((key, value) -> execute("SET", key, value));
    private final List<NodeAccess> accesses = new ArrayList<>();
    /** Runs before each request, with its name. */
    BiConsumer<Address, String> beforeRequest = (node, request) -> {};

    /** The heap that the nodes appear to have. Virtual time has no limit. */
    long heapBytes = Long.MAX_VALUE;

    void start(int machines) {
        site = new SimulatedSite(1, machines, 3, 1, ServerVersion.REDIS_7_2);
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(3);
        fill("old");
    }

    @AfterEach
    void close() {
        accesses.forEach(NodeAccess::close);
        site.close();
    }

    void fill(String value) {
        IntStream.range(0, ITEMS).forEach(item -> execute("SET", "item:" + item, value));
    }

    Address masterOf(String key) {
        return Handles.server(site.cluster.masterOf(key)).clientAddress();
    }

    /** Runs a command on the master of its key, and repeats it while the site is changing. */
    String execute(String... command) {
        String last = "";
        for (int attempt = 0; attempt < 600; attempt++, site.run(100)) {
            try (NodeAccess access = new SiteAccess(Handles.server(site.cluster.masterOf(command[1])))) {
                Reply reply =
                        access.call(masterOf(command[1]), Duration.ofSeconds(10), NodeAccess.utf8(List.of(command)));
                if (!reply.isError()) {
                    return reply.type() == Reply.Type.NIL ? null : reply.text();
                }
                last = reply.text();
            } catch (IOException | IllegalStateException e) {
                last = e.toString();
            }
        }
        throw new AssertionError(last + "\n" + site.describe());
    }

    List<String> items() {
        return IntStream.range(0, ITEMS)
                .mapToObj(item -> execute("GET", "item:" + item))
                .toList();
    }

    /** Returns the connections of a caller on machine 0. */
    NodeCalls caller() {
        NodeAccess access = new SiteAccess(site.servers(0).get(0));
        accesses.add(access);
        List<Address> seeds =
                site.servers(0).stream().map(Server::clientAddress).toList();
        return new NodeCalls() {
            private boolean killed;

            @Override
            public List<Address> seeds() {
                return seeds;
            }

            @Override
            public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
                if (killed) {
                    throw new Killed();
                }
                try {
                    beforeRequest.accept(node, Bytes.text(command[Math.min(2, command.length - 1)]));
                } catch (Killed e) {
                    killed = true;
                    throw e;
                }
                Reply reply = access.call(node, timeout, command);
                return Bytes.text(command[command.length - 1]).equals("DESCRIBE") && !reply.isError()
                        ? new Reply(new RespValue.Status(reply.text().replace("" + Long.MAX_VALUE, "" + heapBytes)))
                        : reply;
            }

            @Override
            public long nowMs() {
                return access.nowMs();
            }

            @Override
            public void sleep(long durationMs) throws InterruptedException {
                access.sleep(durationMs);
            }
        };
    }

    /** Runs an action before the given occurrence of a request, counted from 1. */
    void before(String request, int occurrence, Consumer<Address> action) {
        AtomicInteger count = new AtomicInteger();
        beforeRequest = (node, name) -> {
            if (name.equals(request) && count.incrementAndGet() == occurrence) {
                action.accept(node);
            }
        };
    }

    static void kill(Address node) {
        throw new Killed();
    }

    Path file() {
        return directory.resolve("site.rdb");
    }

    Path oldData() {
        return directory.resolve("old.rdb");
    }

    void backUp() {
        LiveBackup.write(caller(), file(), false);
    }

    LiveRestore.Result restore() {
        return LiveRestore.run(caller(), file(), oldData());
    }

    /** Returns the string keys of a file, and its functions with an empty value. Fails if a key occurs twice. */
    static Map<String, String> contentOf(Path file) throws IOException {
        Map<String, String> content = new HashMap<>();
        RdbReader.readAll(
                Files.readAllBytes(file),
                new RdbVisitor() {
                    @Override
                    public void function(byte[] source) {
                        content.put(Bytes.text(source), "");
                    }

                    @Override
                    public void entry(int db, byte[] key, Value value, long expireAtMs, int idle, int frequency) {
                        assertThat(content.put(Bytes.text(key), Bytes.text(((StringValue) value).toBytes())))
                                .isNull();
                    }
                },
                EncodingLimits.of(new ServerConfig()));
        return content;
    }

    /** Checks a backup that began after the given number of chained writes. */
    void assertIsAStateThatExisted(long acknowledged) throws IOException {
        Map<String, String> content = contentOf(file());
        assertThat(ChainedWrites.assertExisted(content::get)).isGreaterThanOrEqualTo(acknowledged);
        content.keySet().removeIf(key -> key.startsWith("chain:"));
        assertThat(content)
                .hasSize(ITEMS)
                .allSatisfy((key, value) -> assertThat(key).startsWith("item:"));
    }

    void writeRounds(int rounds) {
        IntStream.range(0, rounds * ChainedWrites.KEYS).forEach(write -> chain.write());
    }

    void startWriter() {
        site.startThread("writer", () -> {
            while (true) {
                chain.write();
                site.run(5);
            }
        });
    }
}

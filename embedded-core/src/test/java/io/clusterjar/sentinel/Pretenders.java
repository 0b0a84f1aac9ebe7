package io.clusterjar.sentinel;

import io.clusterjar.base.Bytes;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Door;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.node.NodeLife;
import io.clusterjar.node.NodePorts;
import io.clusterjar.persistence.MemoryDisk;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RequestParser;
import io.clusterjar.runtime.LiveWorld;
import io.clusterjar.runtime.NodeHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Scripted servers on real ports for sentinels to monitor. Each is configured in advance and changes its behaviour by
 * request count instead of time, so runs are repeatable.
 */
final class Pretenders implements AutoCloseable {
    /** Process control for a sentinel that never stops itself. */
    static final NodeLife IMMORTAL = new NodeLife() {
        @Override
        public void crash() {}

        @Override
        public void exit() {}

        @Override
        public void sleep(long durationMs) {}
    };

    private final LiveWorld world = new LiveWorld("pretenders", 1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final NodeHost host = world.host("pretenders");
    private final Map<Integer, Pretender> byPort = new ConcurrentHashMap<>();

    Pretenders() {
        world.atSafepoint(() -> host.attach(() -> {}, failure::set));
    }

    Pretender add(String label) {
        Pretender added = new Pretender(label);
        world.atSafepoint(() -> {
            Door door = Door.ofClients(new Address("127.0.0.1", 0));
            added.port = host.net()
                    .listen(door, stream -> added.new Visit())
                    .address()
                    .port();
        });
        byPort.put(added.port, added);
        return added;
    }

    /** Starts a sentinel in the same runtime. */
    SentinelServer add(Function<NodePorts, SentinelServer> maker) {
        NodeHost home = world.host("sentinel");
        List<SentinelServer> made = new ArrayList<>();
        world.atSafepoint(() -> {
            SentinelServer sentinel = maker.apply(new NodePorts(
                    home.clock(), home.timers(), home.random(), home.net(), new MemoryDisk("sentinel"), home.memory()));
            home.attach(sentinel::endTurn, failure::set);
            sentinel.start();
            made.add(sentinel);
        });
        return made.get(0);
    }

    /** Returns a server with the given label. */
    Pretender at(String label) {
        return byPort.values().stream()
                .filter(each -> each.label.equals(label))
                .findFirst()
                .orElseThrow();
    }

    /** Replaces the ports in {@code text} with labels. */
    String named(String text) {
        String named = text;
        for (Pretender each : byPort.values()) {
            named = named.replaceAll("\\b" + each.port + "\\b", each.label);
        }
        return named;
    }

    @Override
    public void close() {
        world.close();
        if (failure.get() != null) {
            throw new AssertionError("a pretender has failed", failure.get());
        }
    }

    /** A scripted server. By default, a master without replicas that accepts {@code SLAVEOF}. */
    final class Pretender {
        private final String label;
        final List<Pretender> replicas = new ArrayList<>();
        int port;

        @Nullable
        Pretender master;

        boolean obeys = true;
        /** The digit that makes up the run ID. Among equal replicas, the smallest ID is promoted. */
        char id = '5';
        /** The server stops replying after this many {@code INFO} requests. */
        int lastInfo = Integer.MAX_VALUE;
        /** The number of the first {@code INFO} reply with a new run ID. */
        int rebornAt = Integer.MAX_VALUE;
        /** Selects the {@code INFO} replies that report the replica role regardless of the actual role. */
        IntPredicate doubts = number -> false;

        /** The first hello message that a sentinel published here. */
        final CompletableFuture<String> hello = new CompletableFuture<>();

        private int infos;

        private Pretender(String label) {
            this.label = label;
        }

        private final class Visit implements StreamHandler {
            private final RequestParser requests = new RequestParser();

            @Override
            public void onData(Stream stream, byte[] bytes, int offset, int length) {
                requests.feed(bytes, offset, length);
                for (Args args = requests.next(); args != null; args = requests.next()) {
                    if (infos < lastInfo) {
                        byte[] reply = Bytes.latin1(answer(args) + "\r\n");
                        stream.write(reply, 0, reply.length);
                    }
                }
                requests.keepRest();
            }

            @Override
            public void onClose(Stream stream, CloseCause cause) {}
        }

        private String answer(Args args) {
            if (args.is(0, "slaveof") && obeys) {
                master = args.is(1, "no") ? null : byPort.get(Integer.parseInt(args.text(2)));
            }
            return switch (args.text(0).toLowerCase(Locale.ROOT)) {
                case "ping" -> "+PONG";
                case "info" -> bulk(info());
                case "publish" -> {
                    hello.complete(args.text(2));
                    yield ":1";
                }
                case "subscribe" -> "*3\r\n" + bulk("subscribe") + "\r\n" + bulk(args.text(1)) + "\r\n:1";
                default -> "+OK";
            };
        }

        private String bulk(String text) {
            return "$" + text.length() + "\r\n" + text;
        }

        private String info() {
            infos++;
            char digit = infos < rebornAt ? id : 'e';
            List<String> lines = new ArrayList<>(
                    List.of("# Server", "run_id:" + String.valueOf(digit).repeat(40), ""));
            Pretender followed = master;
            if (followed != null || doubts.test(infos)) {
                lines.add("role:slave\r\nmaster_host:127.0.0.1");
                lines.add("master_port:" + (followed == null ? port : followed.port));
                lines.add("master_link_status:up\r\nslave_repl_offset:10\r\nslave_priority:100");
            } else {
                lines.add("role:master");
            }
            for (Pretender replica : replicas) {
                lines.add("slave" + replicas.indexOf(replica) + ":ip=127.0.0.1,port=" + replica.port + ",state=online");
            }
            return String.join("\r\n", lines) + "\r\n";
        }
    }
}

package io.clusterjar.engine.replication;

import io.clusterjar.engine.cluster.RecordedLog;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.disk.MemoryDisk;
import io.clusterjar.testing.RespText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Fully assembled standalone nodes in virtual time, with raw client connections. */
public final class ReplicationFixture implements AutoCloseable {
    final VirtualTimeRuntime runtime = new VirtualTimeRuntime(7);
    private final NodeHost clientHost = runtime.createHost("outside");

    /** Starts a master. Each setting has the form {@code name=value}. */
    Node node(String name, String... settings) {
        return new Node(name, new ServerConfig(), settings);
    }

    public Node node(String name, ServerProfile profile) {
        return new Node(name, new ServerConfig(profile));
    }

    void advance(long ms) {
        runtime.advance(Duration.ofMillis(ms));
    }

    @Override
    public void close() {
        runtime.close();
    }

    public final class Node {
        final NodeHost host;
        final RedisNode node;
        final Address address;
        final RecordedLog log = new RecordedLog();

        private Node(String name, ServerConfig config, String... settings) {
            host = runtime.createHost(name);
            config.set("cluster-enabled", "no");
            config.set("repl-diskless-sync-delay", "0");
            for (String setting : settings) {
                int equals = setting.indexOf('=');
                config.set(setting.substring(0, equals), setting.substring(equals + 1));
            }
            NodePorts ports =
                    new NodePorts(host.clock(), host.timers(), host.random(), host.net(), new MemoryDisk("/" + name));
            ProcessControl control = new ProcessControl() {
                @Override
                public void exit() {
                    crash();
                }

                @Override
                public void crash() {
                    host.kill();
                }

                @Override
                public void sleep(long durationMs) {
                    throw new AssertionError("nobody asked for that");
                }
            };
            node = runtime.call(host, () -> new RedisNode(ports, config, new Address("127.0.0.1", 0), log, control));
            host.attach(node::endIteration, failure -> {
                throw new AssertionError(name, failure);
            });
            runtime.call(host, () -> {
                node.start();
                return name;
            });
            address = node.address();
        }

        /** Sends {@code REPLICAOF} and advances time far enough for the initial synchronisation. */
        public Node replicateFrom(Node master) {
            call("REPLICAOF 127.0.0.1 " + master.address.port());
            advance(1200);
            return this;
        }

        Client client() {
            return new Client(this);
        }

        /** Sends a request on a new connection and returns the reply received so far. */
        public String call(String line) {
            return client().call(line);
        }

        public String info(String field) {
            for (String line : call("INFO ALL").split("\r\n")) {
                if (line.startsWith(field + ":")) {
                    return line.substring(field.length() + 1);
                }
            }
            return "";
        }

        long offset() {
            return Long.parseLong(info("master_repl_offset"));
        }
    }

    /** Starts a fake master that sends {@code snapshot} to every replica. */
    FakeMaster fakeMaster(String snapshot) {
        return new FakeMaster("100", snapshot.length(), snapshot);
    }

    /** Starts a fake master that sends {@code snapshot} and announces {@code offset}. */
    FakeMaster fakeMaster(String offset, String snapshot) {
        return new FakeMaster(offset, snapshot.length(), snapshot);
    }

    /** Starts a fake master that announces a snapshot but never sends it. */
    FakeMaster stalledMaster() {
        return new FakeMaster("100", 1000, "");
    }

    /** A master that completes the handshake and sends a fixed payload. */
    final class FakeMaster {
        final Address address;
        int psyncCount;

        private FakeMaster(String offset, int lengthBytes, String snapshot) {
            address = runtime.call(
                            clientHost,
                            () -> clientHost
                                    .net()
                                    .listen(
                                            Listener.ofClients(new Address("127.0.0.1", 0)),
                                            stream -> new StreamHandler() {
                                                @Override
                                                public void onData(Stream from, byte[] bytes, int at, int length) {
                                                    String text =
                                                            new String(bytes, at, length, StandardCharsets.ISO_8859_1);
                                                    String reply =
                                                            "+OK\r\n".repeat(text.split("\\*[0-9]", -1).length - 1);
                                                    if (text.contains("PSYNC")) {
                                                        psyncCount++;
                                                        reply = "+FULLRESYNC " + "a".repeat(40) + " " + offset + "\r\n$"
                                                                + lengthBytes + "\r\n" + snapshot;
                                                    }
                                                    stream.write(
                                                            reply.getBytes(StandardCharsets.ISO_8859_1),
                                                            0,
                                                            reply.length());
                                                }

                                                @Override
                                                public void onClose(Stream from, CloseCause cause) {}
                                            }))
                    .address();
        }
    }

    /** A connection that returns raw RESP. */
    final class Client implements StreamHandler {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final Stream stream;
        boolean closed;

        private Client(Node node) {
            stream = runtime.call(clientHost, () -> clientHost.net().connect(Listener.ofClients(node.address), this));
        }

        @Override
        public void onData(Stream from, byte[] bytes, int offset, int length) {
            received.write(bytes, offset, length);
        }

        @Override
        public void onClose(Stream from, CloseCause cause) {
            closed = true;
        }

        String call(String line) {
            byte[][] args = RespText.splitArgs(line);
            StringBuilder request = new StringBuilder("*" + args.length + "\r\n");
            for (byte[] arg : args) {
                request.append('$').append(arg.length).append("\r\n");
                request.append(new String(arg, StandardCharsets.ISO_8859_1)).append("\r\n");
            }
            return raw(request.toString());
        }

        String raw(String request) {
            byte[] bytes = request.getBytes(StandardCharsets.ISO_8859_1);
            runtime.call(clientHost, () -> {
                stream.write(bytes, 0, bytes.length);
                return request;
            });
            return text();
        }

        /** Returns the data received since the previous call. */
        String text() {
            advance(5);
            String text = received.toString(StandardCharsets.ISO_8859_1);
            received.reset();
            return text;
        }

        void close() {
            runtime.call(clientHost, () -> {
                stream.reset();
                return stream;
            });
        }
    }
}

package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.internal.process.Scheduler;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.internal.simulation.app.AppDatabase;
import io.clusterjar.runtime.NodeHost;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The database server of one run. H2 executes statements on the threads of a process of its own, which no fault kills
 * or pauses, so the end of a client cannot leave the engine in the middle of a change.
 *
 * <p>Used only by the thread that has control.
 */
final class Database {
    /** In a range that is reserved for documentation, so that no node or instance has it. */
    static final Address ADDRESS = new Address("192.0.2.250", 9092);

    /** Ends the sessions of clients whose close or reset a fault has lost. */
    private static final int KEEPALIVE_SECONDS = 60;

    private final Scheduler scheduler;
    private final H2 h2;
    private final SimProcess process;
    private final AppDatabase model;

    /** The clients that have yet to identify themselves on their stream. */
    private final Map<Integer, ClientLink> connecting = new HashMap<>();

    private long commits;
    private int connections;
    private int transactions;

    private Database(Scheduler scheduler, H2 h2) {
        this.scheduler = scheduler;
        this.h2 = h2;
        this.model = AppWorkload.instancesOf(scheduler.run()).database();
        this.process = scheduler.startProcess(AppDatabase.ENDPOINT);
        process.setContextClassLoader(h2.loader());
        h2.reset();
        scheduler.onClose(h2::reset);
        scheduler.onClose(h2::deregister); // DriverManager would retain the class loader
        Schemas.of(scheduler).onDiscard(h2::forget);
        NodeHost host = scheduler.runtime().createHost(AppDatabase.ENDPOINT);
        host.attach(() -> {}, scheduler::fail);
        var _ = host.net().listen(Listener.ofClients(ADDRESS), stream -> {
            stream.keepAlive(KEEPALIVE_SECONDS);
            return new Accepted();
        });
        model.onStarted();
    }

    /** Returns the server of a run, starting it on first use. */
    static Database of(Scheduler scheduler, H2 h2) {
        return scheduler.run().shared(Database.class, () -> new Database(scheduler, h2));
    }

    static boolean isServer(SimProcess process) {
        return process.name().equals(AppDatabase.ENDPOINT);
    }

    Scheduler scheduler() {
        return scheduler;
    }

    H2 h2() {
        return h2;
    }

    SimProcess process() {
        return process;
    }

    AppDatabase model() {
        return model;
    }

    /** Returns the number of commits that may have changed rows. */
    long commits() {
        return commits;
    }

    void onCommit() {
        commits++;
    }

    int nextTransaction() {
        return ++transactions;
    }

    /** Returns the number that a client sends first. */
    int expect(ClientLink client) {
        connecting.put(++connections, client);
        return connections;
    }

    void stopExpecting(int number) {
        connecting.remove(number);
    }

    /** Reads the client's number, and then passes the stream's events to its session. */
    private final class Accepted implements StreamHandler {
        private int number;
        private int numberBytes;
        private @Nullable Session session;

        @Override
        public void onData(Stream stream, byte[] bytes, int offset, int length) {
            int read = 0;
            for (; numberBytes < Integer.BYTES && read < length; numberBytes++) {
                number = number << Byte.SIZE | (bytes[offset + read++] & 0xff);
            }
            if (read == length) {
                return;
            }
            Session current = session;
            if (current == null) {
                ClientLink client = connecting.remove(number);
                if (client == null) {
                    stream.reset(); // the client has given up
                    return;
                }
                current = new Session(Database.this, client, stream);
                session = current;
                current.start();
            }
            current.onData(length - read);
        }

        @Override
        public void onClose(Stream stream, CloseCause cause) {
            if (session != null) {
                session.onClose();
            }
        }
    }
}

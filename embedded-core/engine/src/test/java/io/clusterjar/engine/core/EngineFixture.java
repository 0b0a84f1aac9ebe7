package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.NodeLog;
import io.clusterjar.testing.RespText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;

/** An engine with a manually advanced clock and in-memory clients that record the bytes they receive. */
public final class EngineFixture {
    private final ServerConfig config;
    private final FakeTimers timers = new FakeTimers();
    private long wallMs = 1_700_000_000_000L;
    private long monotonicNs = 1_000_000_000L;
    private final Engine engine;
    private NodeLog log = new NodeLog() {};
    private int nextPort = 40_000;

    /**
     * Creates an engine with the string commands, {@link TestCommands} and {@code more}. Settings have the form
     * {@code name=value}.
     */
    public EngineFixture(List<String> settings, CommandGroup... more) {
        this(Memory.UNLIMITED, settings, more);
    }

    public EngineFixture(ServerProfile profile, List<String> settings, CommandGroup... more) {
        this(profile, Memory.UNLIMITED, settings, more);
    }

    EngineFixture(Memory memory, List<String> settings, CommandGroup... more) {
        this(ServerProfile.REDIS_7_2, memory, settings, more);
    }

    private EngineFixture(ServerProfile profile, Memory memory, List<String> settings, CommandGroup... more) {
        config = new ServerConfig(profile);
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            config.set(setting.substring(0, equals), setting.substring(equals + 1));
        }
        engine = new Engine(
                new NodeEnvironment.Ports(new FakeClock(), timers, new SeededRandom(7), memory, new ForwardingLog()),
                config);
        List.of(more).forEach(engine.commands()::add);
        engine.commands().add(new StringCommands());
        engine.commands().add(new TestCommands(engine, this::sleep));
    }

    public EngineFixture() {
        this(List.of());
    }

    public Engine engine() {
        return engine;
    }

    /** Installs a recorder as the engine's replicator and only propagation sink. */
    Recorder record() {
        Recorder recorder = new Recorder();
        engine.role().attachReplicator(recorder);
        engine.dataset().propagation().add(recorder);
        return recorder;
    }

    ServerConfig config() {
        return config;
    }

    long wallMs() {
        return wallMs;
    }

    /** Sets the wall clock back. Monotonic time is unaffected. */
    void rewindWallClock(long ms) {
        wallMs -= ms;
    }

    Client client() {
        return client("127.0.0.1");
    }

    Client client(String host) {
        return new Client(host);
    }

    /** Advances time. Due timers run in order, each in its own event-loop iteration. */
    public void advance(long ms) {
        long target = monotonicNs + ms * 1_000_000;
        for (FakeTimers.Task task = timers.due(target); task != null; task = timers.due(target)) {
            long step = Math.max(0, task.atNs - monotonicNs);
            monotonicNs += step;
            wallMs += step / 1_000_000;
            task.run.run();
            engine.endIteration();
        }
        wallMs += (target - monotonicNs) / 1_000_000;
        monotonicNs = target;
        engine.endIteration();
    }

    /** Advances time within the current iteration, without running timers. */
    private void sleep(long ms) {
        wallMs += ms;
        monotonicNs += ms * 1_000_000;
    }

    int pendingTimers() {
        return timers.size();
    }

    final class Client extends DirectStream {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final Connection connection;
        private boolean wasReset;
        private boolean stalled;
        private long queued;

        Client(String host) {
            super(new Address("127.0.0.1", 6379), new Address(host, nextPort++), "client", StreamPlane.CLIENT);
            connection = engine.acceptor().onAccept(this);
            engine.endIteration();
        }

        Connection connection() {
            return connection;
        }

        /** Sends a request, ends the iteration and returns all received bytes in escaped form. */
        String call(String line) {
            send(line);
            return replies();
        }

        void send(String line) {
            raw(request(line));
        }

        void raw(String text) {
            byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
            raw(bytes);
        }

        void raw(byte[] bytes) {
            byte[] reused = bytes.clone();
            connection.onData(this, reused, 0, reused.length);
            java.util.Arrays.fill(reused, (byte) '!'); // exposes code that retains a view of the receive buffer
            engine.endIteration();
        }

        String replies() {
            String text = RespText.show(received.toByteArray());
            received.reset();
            return text;
        }

        /** Returns and clears the received bytes. */
        byte[] take() {
            byte[] bytes = received.toByteArray();
            received.reset();
            return bytes;
        }

        void disconnect() {
            close();
            connection.onClose(this, CloseCause.END_OF_STREAM);
            engine.endIteration();
        }

        void stall(boolean stalled) {
            this.stalled = stalled;
        }

        /** Ends a stall and drains the simulated output queue. */
        void resumeReading() {
            stalled = false;
            queued = 0;
        }

        boolean wasReset() {
            return wasReset;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (isOpen()) {
                received.write(bytes, offset, length);
                queued += stalled ? length : 0;
            }
        }

        @Override
        public long queuedBytes() {
            return queued;
        }

        @Override
        public void reset() {
            super.reset();
            wasReset = true;
        }
    }

    /** Encodes a command line as a RESP array. */
    static String request(String line) {
        StringBuilder text = new StringBuilder();
        byte[][] args = RespText.splitArgs(line);
        text.append('*').append(args.length).append("\r\n");
        for (byte[] word : args) {
            text.append('$').append(word.length).append("\r\n");
            text.append(new String(word, StandardCharsets.ISO_8859_1)).append("\r\n");
        }
        return text.toString();
    }

    /** A stub replicator that records propagated commands. */
    static class Recorder implements Replicator, PropagationSink {
        final List<String> propagated = new ArrayList<>();
        boolean replica;
        boolean linkUp = true;
        boolean loading;
        int goodReplicaCount = 1;
        int iterations;

        @Override
        public boolean isReplica() {
            return replica;
        }

        @Override
        public boolean isMasterLinkUp() {
            return linkUp;
        }

        @Override
        public boolean isLoading() {
            return loading;
        }

        @Override
        public int goodReplicaCount() {
            return goodReplicaCount;
        }

        @Override
        public boolean isIdle() {
            return replica;
        }

        @Override
        public void feed(int db, Args args) {
            propagated.add(db + ":" + RespText.line(args.toArray()));
        }

        @Override
        public long offset() {
            return propagated.size();
        }

        @Override
        public void endIteration() {
            iterations++;
        }
    }

    private final class FakeClock implements Clock {
        @Override
        public long nowMs() {
            return wallMs;
        }

        @Override
        public long nowUs() {
            return wallMs * 1000;
        }

        @Override
        public long monotonicNs() {
            return monotonicNs;
        }
    }

    private final class FakeTimers implements Timers, Processor {
        @Override
        public Processor processor() {
            return this;
        }

        /** Treats the fixture's clock as real time, so that {@code T.SLEEP} counts as a script's work. */
        @Override
        public boolean isRealTime() {
            return true;
        }

        @Override
        public long realNs() {
            return monotonicNs;
        }

        @Override
        public void limitClockSpeed(boolean limited) {}

        @Override
        public Timer nextSlice(long delayMs, Runnable slice) {
            return after(delayMs, slice);
        }

        private final class Task implements Timer {
            final long atNs;
            final long order;
            final Runnable run;

            Task(long atNs, long order, Runnable run) {
                this.atNs = atNs;
                this.order = order;
                this.run = run;
            }

            @Override
            public void cancel() {
                tasks.remove(this);
            }
        }

        private final PriorityQueue<Task> tasks = new PriorityQueue<>(
                Comparator.<Task>comparingLong(task -> task.atNs).thenComparingLong(task -> task.order));
        private long nextOrder;

        @Override
        public Timer after(long delayMs, Runnable task) {
            Task scheduled = new Task(monotonicNs + delayMs * 1_000_000, nextOrder++, task);
            tasks.add(scheduled);
            return scheduled;
        }

        Task due(long untilNs) {
            Task next = tasks.peek();
            return next == null || next.atNs > untilNs ? null : tasks.poll();
        }

        int size() {
            return tasks.size();
        }
    }

    private static final class SeededRandom implements RandomSource {
        private final Random random;

        SeededRandom(long seed) {
            random = new Random(seed);
        }

        @Override
        public long nextLong() {
            return random.nextLong();
        }

        @Override
        public int nextInt(int bound) {
            return random.nextInt(bound);
        }

        @Override
        public double nextDouble() {
            return random.nextDouble();
        }

        @Override
        public RandomSource secret() {
            return fork("secret");
        }

        @Override
        public RandomSource fork(String purpose) {
            return new SeededRandom(purpose.hashCode());
        }
    }

    /** Sends the engine's further log lines to {@code log}. */
    void setLog(NodeLog log) {
        this.log = log;
    }

    private final class ForwardingLog implements NodeLog {
        @Override
        public void log(Severity severity, String text) {
            log.log(severity, text);
        }
    }
}

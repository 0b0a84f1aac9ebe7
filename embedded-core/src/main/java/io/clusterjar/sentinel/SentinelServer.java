package io.clusterjar.sentinel;

import io.clusterjar.base.Bytes;
import io.clusterjar.client.LocalStream;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.config.ConfigFile;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ConfigSource;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.DryRun;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.ServerMode;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.server.EngineCommands;
import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.node.ClientDoors;
import io.clusterjar.node.Encryption;
import io.clusterjar.node.NodeLife;
import io.clusterjar.node.NodePorts;
import io.clusterjar.node.Resident;
import io.clusterjar.protocol.Args;
import io.clusterjar.sentinel.brain.InstanceAddress;
import io.clusterjar.sentinel.brain.MonitoredMaster;
import io.clusterjar.sentinel.brain.ScriptProcess;
import io.clusterjar.sentinel.brain.SentinelActions;
import io.clusterjar.sentinel.brain.SentinelBrain;
import io.clusterjar.sentinel.brain.SentinelTrace;
import io.clusterjar.sentinel.brain.Wire;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A sentinel: an engine restricted to Sentinel commands, the state machine and the configuration file. Accessed only on
 * the node's thread or at a safepoint.
 */
public final class SentinelServer implements Resident {
    static final String HELLO_CHANNEL = "__sentinel__:hello";

    private static final String FILE = "sentinel.conf";
    private static final int ID_LENGTH = 40;
    private static final int MIN_HZ = 10;

    private final NodePorts ports;
    private final ServerConfig config;
    private final SentinelTrace trace;
    private final NodeLife life;
    private final Surroundings surroundings;
    private final Engine engine;
    private final EngineCommands commands;
    private final ClientDoors doors;
    private final RandomSource random;
    private final String fileName;

    private SentinelBrain brain;
    /** Master addresses before the last reset, by name. Subscribers get {@code +switch-master} if one has changed. */
    private final Map<String, InstanceAddress> before = new HashMap<>();

    /** The file as read at start-up. A rewrite preserves its encoding and line endings. */
    private final ConfigSource source;
    /** The current text of the file, one char per byte. */
    private String file;

    private Timers.@Nullable Timer timer;

    /**
     * Binds the listeners and loads the configuration file, if it exists. Monitoring begins with {@link #start()}.
     *
     * @param config the parameters; of a configuration file path, only the file name is used, on the node's disk
     * @param address the client address; port 0 selects a free port
     * @throws UncheckedIOException if a port is in use
     * @throws IllegalArgumentException if the file contains an invalid directive
     */
    public SentinelServer(
            NodePorts ports,
            ServerConfig config,
            Address address,
            SentinelTrace trace,
            NodeLife life,
            Surroundings surroundings) {
        this(ports, config, address, trace, life, surroundings, null);
    }

    /**
     * Creates a sentinel whose directives may also come from included files and the command line.
     *
     * @param directives the arguments of each {@code sentinel} line, one char per byte; null to read the sentinel's
     *     file
     */
    public SentinelServer(
            NodePorts ports,
            ServerConfig config,
            Address address,
            SentinelTrace trace,
            NodeLife life,
            Surroundings surroundings,
            @Nullable List<List<String>> directives) {
        this.ports = ports;
        this.config = config;
        this.trace = trace;
        this.life = life;
        this.surroundings = surroundings;
        random = ports.random().fork("sentinel");
        engine = new Engine(
                new Engine.Ports(ports.clock(), ports.timers(), ports.random(), ports.memory()),
                config,
                ServerMode.SENTINEL);
        engine.setLog(trace.nodeLog());
        brain = newBrain();
        engine.add(new SentinelCommands(this));
        commands = new EngineCommands(engine);
        engine.commands().rename(config.renamed());
        Encryption.begin(ports.net(), config, trace.nodeLog());
        doors = new ClientDoors(ports.net(), config, address, engine);
        String told = config.filePath();
        fileName = told == null ? FILE : told.substring(Math.max(told.lastIndexOf('/'), told.lastIndexOf('\\')) + 1);
        config.filePath(ports.disk().path() + "/" + fileName);
        byte[] before = ports.disk().read(fileName);
        source = ConfigSource.decode(fileName, before == null ? Bytes.EMPTY : before);
        file = source.text();
        brain.options().file().read(directives == null ? SentinelConf.read(file) : directives);
        commands.host(new SentinelHost(life, ports.disk()));
        commands.users().load();
    }

    private SentinelBrain newBrain() {
        StringBuilder id = new StringBuilder(ID_LENGTH);
        for (int i = 0; i < ID_LENGTH; i++) {
            id.append(Character.forDigit(random.nextInt(16), 16));
        }
        return new SentinelBrain(id.toString(), new Actions(), trace, random, config::has);
    }

    // ---- lifecycle

    /**
     * Monitors new or relocated masters, in addition to the other masters in the file. Lines omit the {@code sentinel}
     * keyword.
     *
     * @param whom directives for the masters and their known replicas and sentinels
     * @param options further directives, which override those in the file
     * @throws IllegalArgumentException if a directive is invalid
     */
    public void adopt(List<String> whom, List<String> options) {
        List<List<String>> lines = new ArrayList<>();
        whom.forEach(line -> lines.add(SentinelConf.words(line)));
        options.forEach(line -> lines.add(SentinelConf.words(line)));
        if (!file.isEmpty()) {
            lines.addAll(SentinelConf.rest(file, List.copyOf(lines)));
            brain.close();
            brain = newBrain();
        }
        brain.options().file().read(lines);
        save();
    }

    /**
     * Applies additional directives, given without the {@code sentinel} keyword.
     *
     * @throws IllegalArgumentException if a directive is invalid
     */
    public void tell(List<String> lines) {
        brain.options().file().read(lines.stream().map(SentinelConf::words).toList());
    }

    /** Returns true if this or an earlier incarnation has saved a configuration file. */
    public boolean remembers() {
        return !file.isEmpty();
    }

    @Override
    public void start() {
        save();
        brain.start();
        tellOfOtherMasters();
        tick();
    }

    private void tellOfOtherMasters() {
        for (MonitoredMaster master : brain.masters()) {
            InstanceAddress old = before.getOrDefault(master.name(), master.address());
            if (!old.equals(master.address())) {
                String message = brain.switched(master, old);
                trace.onSentinelWarning("+switch-master", message);
                publish("+switch-master", message);
            }
        }
        before.clear();
    }

    private void publish(String type, String message) {
        commands.pubSub()
                .publish(Bytes.latin1(type), client -> Bytes.latin1(EventText.translate(message, client::translate)));
    }

    /** Runs the timer with a random period, so that sentinels that start together do not stay in lockstep. */
    private void tick() {
        brain.onTimer();
        timer = ports.timers().after(1000 / (MIN_HZ + random.nextInt(MIN_HZ)), this::tick);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    @Override
    public boolean survives(OutOfMemoryError error) {
        return engine.survives(error);
    }

    @Override
    public void endTurn() {
        engine.endTurn();
    }

    @Override
    public void prepareToEnd() {
        // the configuration is saved on every change
    }

    @Override
    public void close() {
        stopTimer();
        brain.close();
        engine.close();
        doors.close();
    }

    @Override
    public void died() {
        brain.scripts().close();
    }

    @Override
    public void beginAnew(ServerConfig first) {
        stopTimer();
        engine.leaveThoseOfBefore();
        brain.masters().forEach(master -> before.put(master.name(), master.address()));
        brain.close();
        brain = newBrain();
        file = "";
        config.restore(doors.atHome(first));
        commands.beginAnew();
    }

    @Override
    public void releaseMovedPorts() {
        doors.releaseMovedPorts();
    }

    void exit() {
        life.exit();
    }


    /** Saves the configuration and state. Logs the error and returns false on failure. */
    boolean save() {
        List<String> users = config.text(ConfigKey.ACLFILE).isEmpty()
                ? engine.access().users().all().stream().map(User::toString).toList()
                : List.of();
        String text = SentinelConf.rewrite(
                ConfigFile.rewrite(config, file, users), brain.options().file().lines());
        try {
            ports.disk().replace(fileName, source.encode(text));
            file = text;
            return true;
        } catch (UncheckedIOException e) {
            trace.onNotSaved("Sentinel was not able to save the new configuration on disk: " + e.getMessage());
            return false;
        }
    }


    @Override
    public Address address() {
        return doors.address();
    }

    @Override
    public LocalStream connectLocally() {
        return new LocalStream(address(), doors.acceptor());
    }

    /** Executes a command as a superuser and returns the RESP2 reply. */
    public byte[] execute(Args words) {
        return engine.execute(0, words);
    }

    /** Simulates a new client connection. */
    public DryRun dryRun() {
        return new DryRun(engine);
    }

    public List<CommandSpec> commands() {
        return engine.commands().specs();
    }

    public SentinelBrain brain() {
        return brain;
    }

    /** Translates an address for the client view of {@code client}. */
    Address shown(InstanceAddress address, Connection client) {
        return client.translate(new Address(brain.shown(address), address.port()));
    }

    long nowMs() {
        return ports.clock().nowMs();
    }

    String info(List<String> sections, Connection asker) {
        return commands.info().text(sections, asker);
    }

    private final class Actions implements SentinelActions {
        @Override
        public long nowMs() {
            return SentinelServer.this.nowMs();
        }

        @Override
        public Wire dial(String ip, int port, Runnable onEnd) {
            Address to = new Address(ip, port);
            boolean tls = config.flag(ConfigKey.TLS_REPLICATION);
            return new SentinelWire(ports.net(), tls ? Door.ofTlsClients(to) : Door.ofClients(to), onEnd);
        }

        @Override
        public @Nullable String resolve(String hostname) {
            return surroundings.resolve(hostname);
        }

        @Override
        public int ownPort() {
            int tlsPort = config.integer(ConfigKey.TLS_PORT);
            return tlsPort != 0 && config.flag(ConfigKey.TLS_REPLICATION)
                    ? tlsPort
                    : address().port();
        }

        @Override
        public String ownPassword() {
            return config.text(ConfigKey.REQUIREPASS);
        }

        @Override
        public void publish(String type, String message) {
            SentinelServer.this.publish(type, message);
        }

        @Override
        public boolean save() {
            return SentinelServer.this.save();
        }

        @Override
        public void crash() {
            life.crash();
        }

        @Override
        public boolean isExecutable(String path) {
            return surroundings.isExecutable(ofMachine(path));
        }

        @Override
        public ScriptProcess run(List<String> words) {
            List<String> told = words.stream().map(Actions::ofMachine).toList();
            trace.onScript(told);
            return surroundings.run(told);
        }

        /** Decodes the state machine's one-char-per-byte text as UTF-8. */
        private static String ofMachine(String bytes) {
            return Bytes.fromUtf8(Bytes.latin1(bytes));
        }
    }
}

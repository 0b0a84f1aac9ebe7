package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigRewriter;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.CoreOptions;
import io.clusterjar.engine.core.DryRun;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.ServerMode;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.node.CommandServer;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.node.TlsConfigurer;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.sentinel.monitor.InstanceAddress;
import io.clusterjar.engine.sentinel.monitor.MonitoredMaster;
import io.clusterjar.engine.sentinel.monitor.ScriptProcess;
import io.clusterjar.engine.sentinel.monitor.SentinelActions;
import io.clusterjar.engine.sentinel.monitor.SentinelConnection;
import io.clusterjar.engine.sentinel.monitor.SentinelStateMachine;
import io.clusterjar.engine.sentinel.monitor.SentinelTrace;
import io.clusterjar.engine.util.Bytes;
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
public final class SentinelServer implements CommandServer {
    static final String HELLO_CHANNEL = "__sentinel__:hello";

    private static final String FILE = "sentinel.conf";
    private static final int ID_LENGTH = 40;
    private static final int MIN_HZ = 10;

    private final NodePorts ports;
    private final ServerConfig config;
    private final SentinelTrace trace;
    private final ProcessControl control;
    private final SentinelEnvironment environment;
    private final Engine engine;
    private final EngineCommands commands;
    private final ClientListeners listeners;
    private final RandomSource random;
    private final String fileName;

    private SentinelStateMachine stateMachine;
    /** Master addresses before the last reset, by name. Subscribers get {@code +switch-master} if one has changed. */
    private final Map<String, InstanceAddress> previousMasters = new HashMap<>();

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
            ProcessControl control,
            SentinelEnvironment environment) {
        this(ports, config, address, trace, control, environment, null);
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
            ProcessControl control,
            SentinelEnvironment environment,
            @Nullable List<List<String>> directives) {
        this.ports = ports;
        this.config = config;
        this.trace = trace;
        this.control = control;
        this.environment = environment;
        random = ports.random().fork("sentinel");
        engine = new Engine(
                new NodeEnvironment.Ports(
                        ports.clock(), ports.timers(), ports.random(), ports.memory(), trace.nodeLog()),
                config,
                ServerMode.SENTINEL);
        stateMachine = newStateMachine();
        engine.commands().add(new SentinelCommands(this));
        commands = new EngineCommands(engine);
        engine.commands().rename(config, CoreOptions.REDIS);
        TlsConfigurer.install(ports.net(), config, trace.nodeLog());
        listeners = new ClientListeners(ports.net(), config, address, engine.acceptor());
        String configuredPath = config.filePath();
        fileName = configuredPath == null
                ? FILE
                : configuredPath.substring(
                        Math.max(configuredPath.lastIndexOf('/'), configuredPath.lastIndexOf('\\')) + 1);
        config.filePath(ports.disk().path() + "/" + fileName);
        byte[] content = ports.disk().read(fileName);
        file = content == null ? "" : ConfigSource.decode(fileName, content).text();
        stateMachine.options().directives().read(directives == null ? SentinelConfRewriter.read(file) : directives);
        commands.setHost(new SentinelHost(control, ports.disk()));
        commands.users().load();
        ports.timers().allowSkipping(new CurrentSkipping());
    }

    private SentinelStateMachine newStateMachine() {
        StringBuilder id = new StringBuilder(ID_LENGTH);
        for (int i = 0; i < ID_LENGTH; i++) {
            id.append(Character.forDigit(random.nextInt(16), 16));
        }
        return new SentinelStateMachine(id.toString(), new Actions(), trace, random, config::isInjected);
    }

    // ---- lifecycle

    /**
     * Monitors new or relocated masters, in addition to the other masters in the file. Lines omit the {@code sentinel}
     * keyword.
     *
     * @param topology directives for the masters and their known replicas and sentinels
     * @param options further directives, which override those in the file
     * @throws IllegalArgumentException if a directive is invalid
     */
    public void configureMasters(List<String> topology, List<String> options) {
        List<List<String>> lines = new ArrayList<>();
        topology.forEach(line -> lines.add(SentinelConfRewriter.parseLine(line)));
        options.forEach(line -> lines.add(SentinelConfRewriter.parseLine(line)));
        if (!file.isEmpty()) {
            lines.addAll(SentinelConfRewriter.retained(file, List.copyOf(lines)));
            stateMachine.close();
            stateMachine = newStateMachine();
        }
        stateMachine.options().directives().read(lines);
        save();
    }

    /**
     * Applies additional directives, given without the {@code sentinel} keyword.
     *
     * @throws IllegalArgumentException if a directive is invalid
     */
    public void applyDirectives(List<String> lines) {
        stateMachine
                .options()
                .directives()
                .read(lines.stream().map(SentinelConfRewriter::parseLine).toList());
    }

    /** Returns true if this or an earlier incarnation has saved a configuration file. */
    public boolean hasConfigFile() {
        return !file.isEmpty();
    }

    @Override
    public void start() {
        save();
        stateMachine.start();
        publishMasterChanges();
        tick();
    }

    private void publishMasterChanges() {
        for (MonitoredMaster master : stateMachine.masters()) {
            InstanceAddress old = previousMasters.getOrDefault(master.name(), master.address());
            if (!old.equals(master.address())) {
                String message = stateMachine.switchMasterMessage(master, old);
                trace.onSentinelWarning("+switch-master", message);
                publish("+switch-master", message);
            }
        }
        previousMasters.clear();
    }

    private void publish(String type, String message) {
        commands.pubSub()
                .publish(
                        Bytes.latin1(type),
                        client -> Bytes.latin1(
                                EventAddresses.translate(message, config.localHosts(), client::translate)));
    }

    /** Runs the timer with a random period, so that sentinels that start together do not stay in lockstep. */
    private void tick() {
        stateMachine.onTimer();
        timer = ports.timers().heartbeat().after(1000 / (MIN_HZ + random.nextInt(MIN_HZ)), this::tick);
    }

    private void stopTimer() {
        Timers.cancel(timer);
        timer = null;
    }

    @Override
    public boolean canRecoverFrom(OutOfMemoryError error) {
        return engine.inProcessCalls().tryRecover(error);
    }

    @Override
    public void endIteration() {
        engine.endIteration();
    }

    @Override
    public void prepareShutdown() {
        // the configuration is saved on every change
    }

    @Override
    public void close() {
        stopTimer();
        stateMachine.close();
        engine.close();
        listeners.close();
    }

    @Override
    public void onTerminated() {
        stateMachine.scripts().close();
    }

    @Override
    public void reset(ServerConfig initialConfig) {
        stopTimer();
        engine.dropRequestsOnReset();
        stateMachine.masters().forEach(master -> previousMasters.put(master.name(), master.address()));
        stateMachine.close();
        stateMachine = newStateMachine();
        file = "";
        config.restore(listeners.withInitialAddresses(initialConfig));
        commands.reset();
    }

    @Override
    public void releaseMovedPorts() {
        listeners.releaseMovedPorts();
    }

    void exit() {
        control.exit();
    }

    /** Saves the configuration and state. Logs the error and returns false on failure. */
    boolean save() {
        List<String> users = config.text(ConfigKey.ACLFILE).isEmpty()
                ? engine.access().users().all().stream().map(User::toString).toList()
                : List.of();
        String text = SentinelConfRewriter.rewrite(
                ConfigRewriter.rewrite(config, file, users),
                stateMachine.options().directives().lines());
        try {
            ports.disk().replace(fileName, Bytes.latin1(text));
            file = text;
            return true;
        } catch (UncheckedIOException e) {
            trace.onSaveFailed("Sentinel was not able to save the new configuration on disk: " + e.getMessage());
            return false;
        }
    }

    @Override
    public Address address() {
        return listeners.address();
    }

    @Override
    public InProcessStream connectLocally() {
        return new InProcessStream(address(), listeners.acceptor());
    }

    /** Executes a command as a superuser and returns the RESP2 reply. */
    @Override
    public byte[] execute(Args args) {
        return engine.inProcessCalls().execute(0, args);
    }

    /** Simulates a new client connection. */
    public DryRun dryRun() {
        return new DryRun(engine.access(), engine.commands());
    }

    @Override
    public List<CommandSpec> commands() {
        return engine.commands().specs();
    }

    public SentinelStateMachine stateMachine() {
        return stateMachine;
    }

    /** Translates an address for the client view of {@code client}. */
    Address clientAddress(InstanceAddress address, Connection client) {
        return client.translate(new Address(stateMachine.announcedHost(address), address.port()));
    }

    /** Returns heartbeat time, so that skipped time neither triggers TILT mode nor makes an instance appear down. */
    long nowMs() {
        return ports.clock().heartbeat().nowMs();
    }

    String info(List<String> sections, Connection client) {
        return commands.info().render(sections, client);
    }

    /** Adapts the current state machine, which a reset replaces, to the port. */
    private final class CurrentSkipping implements Skippable {
        @Override
        public long idleForMs() {
            return stateMachine.skipping().idleForMs();
        }

        @Override
        public long settlingMs() {
            return stateMachine.skipping().settlingMs();
        }

        @Override
        public long stateVersion() {
            return stateMachine.skipping().stateVersion();
        }

        @Override
        public void onSkipped(long skippedMs) {
            stateMachine.skipping().onSkipped(skippedMs);
        }
    }

    private final class Actions implements SentinelActions {
        @Override
        public long nowMs() {
            return SentinelServer.this.nowMs();
        }

        @Override
        public SentinelConnection connect(String ip, int port, Runnable onClose) {
            Address to = new Address(ip, port);
            boolean tls = config.flag(ConfigKey.TLS_REPLICATION);
            return new RespSentinelConnection(
                    ports.net(), tls ? Listener.ofTlsClients(to) : Listener.ofClients(to), onClose);
        }

        @Override
        public @Nullable String resolve(String hostname) {
            return environment.resolve(hostname);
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
            control.crash();
        }

        @Override
        public boolean isExecutable(String path) {
            return environment.isExecutable(Bytes.fromByteString(path));
        }

        @Override
        public ScriptProcess run(List<String> args) {
            List<String> decoded = args.stream().map(Bytes::fromByteString).toList();
            trace.onScript(decoded);
            return environment.run(decoded);
        }
    }
}

package io.clusterjar.engine.admin;

import io.clusterjar.engine.connection.ClientCommands;
import io.clusterjar.engine.connection.ClientLibrary;
import io.clusterjar.engine.connection.ConnectionCommands;
import io.clusterjar.engine.connection.Tracking;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.introspection.CommandCommands;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.engine.pubsub.PubSubCommands;

/** The connection, pub/sub and administrative commands of one node, and their state. */
public final class EngineCommands {
    private final PubSub pubSub = new PubSub();
    private final Tracking tracking;
    private final InfoSections info = new InfoSections();
    private final SlowLog slowLog;
    private final LatencyMonitor latency;
    private final MemoryInfo memory;
    private final String runId;
    private final ConfiguredUsers users;
    private final AclLog aclLog;
    private final Engine engine;
    private final AofFlushSleep aofFlushSleep;
    private ServerHost host = new ServerHost() {};

    /** Registers the commands. Create one instance per engine. */
    public EngineCommands(Engine engine) {
        this.engine = engine;
        aofFlushSleep = new AofFlushSleep(engine, durationMs -> host.sleep(durationMs));
        tracking = new Tracking(engine);
        engine.addCommands(new ConnectionCommands(pubSub, tracking));
        engine.addCommands(new ClientCommands(tracking));
        engine.addCommands(new PubSubCommands(pubSub));
        engine.addCommands(new ServerCommands(this));
        engine.addCommands(new CommandCommands());
        users = new ConfiguredUsers(engine, () -> host);
        aclLog = new AclLog(engine);
        engine.addCommands(new AclCommands(users, aclLog));
        engine.setPublisher(pubSub);
        slowLog = new SlowLog(engine);
        latency = new LatencyMonitor(engine);
        engine.addCallListener(new DiagnosticsListener(engine, slowLog, latency, aclLog));
        memory = new MemoryInfo(engine);
        EngineInfo engineInfo = new EngineInfo(engine, pubSub, tracking, memory, () -> host.processId());
        engineInfo.register(info);
        runId = engineInfo.runId();
    }

    public void setHost(ServerHost host) {
        this.host = host;
    }

    /** Resets the users, statistics, logs and {@code DEBUG} settings to their state at start-up. */
    public void reset() {
        engine.stats().reset();
        engine.commands().resetStats();
        slowLog.reset();
        latency.resetAll();
        aclLog.clear();
        aofFlushSleep.set(0);
        engine.nestedCalls().allowNoScriptCommands(false);
        users.reset();
    }

    public PubSub pubSub() {
        return pubSub;
    }

    public ConfiguredUsers users() {
        return users;
    }

    public Tracking tracking() {
        return tracking;
    }

    /** Returns the {@code INFO} sections, which other packages can replace or extend. */
    public InfoSections info() {
        return info;
    }

    /** Returns the {@code run_id}. */
    public String runId() {
        return runId;
    }

    /** Returns the client's library name, or an empty string. */
    public String libraryOf(Connection client) {
        return ClientLibrary.nameOf(client);
    }

    ServerHost host() {
        return host;
    }

    AofFlushSleep aofFlushSleep() {
        return aofFlushSleep;
    }

    SlowLog slowLog() {
        return slowLog;
    }

    MemoryInfo memory() {
        return memory;
    }

    LatencyMonitor latency() {
        return latency;
    }
}

package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.sentinel.monitor.InstanceAddress;
import io.clusterjar.engine.sentinel.monitor.InvalidInstanceException;
import io.clusterjar.engine.sentinel.monitor.KnownReplica;
import io.clusterjar.engine.sentinel.monitor.MonitoredInstance;
import io.clusterjar.engine.sentinel.monitor.MonitoredMaster;
import io.clusterjar.engine.sentinel.monitor.SentinelStateMachine;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handlers of the <a
 * href="https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#sentinel-api">Sentinel API</a>.
 */
final class SentinelCommands implements CommandGroup {
    private final SentinelServer server;
    private final SentinelReports reports;
    private final SentinelConfigCommands settings;

    SentinelCommands(SentinelServer server) {
        this.server = server;
        this.reports = new SentinelReports(server);
        this.settings = new SentinelConfigCommands(server);
    }

    @Override
    public CommandDefinition[] definitions() {
        return SentinelCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        Args args = call.args();
        Reply reply = call.reply();
        return switch ((SentinelCommand) definition) {
            case INFO -> reply.bulk(Bytes.utf8(reports.info(EngineCall.of(call))));
            case ROLE -> role(reply);
            case PUBLISH -> publish(call);
            case SHUTDOWN -> shutdown(call);
            case SENTINEL, SENTINEL_HELP -> Help.reply(call, "SENTINEL");
            case SENTINEL_CKQUORUM -> checkQuorum(reply, master(args));
            case SENTINEL_CONFIG -> settings.config(call);
            case SENTINEL_DEBUG -> settings.debug(call);
            case SENTINEL_FAILOVER -> failOver(reply, args);
            case SENTINEL_FLUSHCONFIG -> settings.saveAndReply(reply);
            case SENTINEL_GET_MASTER_ADDR_BY_NAME, SENTINEL_GET_PRIMARY_ADDR_BY_NAME ->
                replyAddress(call, server.stateMachine().master(args.text(2)));
            case SENTINEL_INFO_CACHE -> reports.infoCache(call);
            case SENTINEL_IS_MASTER_DOWN_BY_ADDR, SENTINEL_IS_PRIMARY_DOWN_BY_ADDR -> isMasterDownByAddr(call);
            case SENTINEL_MASTER, SENTINEL_PRIMARY -> describe(call, master(args));
            case SENTINEL_MASTERS, SENTINEL_PRIMARIES ->
                describe(call, server.stateMachine().masters());
            case SENTINEL_MONITOR -> monitor(call);
            case SENTINEL_MYID -> reply.bulk(server.stateMachine().id());
            case SENTINEL_PENDING_SCRIPTS -> reports.pendingScripts(call);
            case SENTINEL_REMOVE -> remove(reply, master(args));
            case SENTINEL_REPLICAS, SENTINEL_SLAVES ->
                describe(
                        call,
                        master(args).replicas().stream()
                                .filter(KnownReplica::isAnnounced)
                                .toList());
            case SENTINEL_RESET -> reset(call);
            case SENTINEL_SENTINELS -> describe(call, master(args).sentinels());
            case SENTINEL_SET -> settings.set(call, master(args));
            case SENTINEL_SIMULATE_FAILURE -> simulateFailure(call);
        };
    }

    private MonitoredMaster master(Args args) {
        MonitoredMaster master = server.stateMachine().master(args.text(2));
        if (master == null) {
            throw new CommandError("ERR No such master with that name");
        }
        return master;
    }

    // ---- commands shared with data nodes

    private CallOutcome role(Reply reply) {
        reply.array(2);
        reply.bulk("sentinel");
        reply.array(server.stateMachine().masters().size());
        server.stateMachine().masters().forEach(master -> reply.bulk(master.name()));
        return reply.done();
    }

    private CallOutcome publish(Call call) {
        if (!call.args().text(1).equals(SentinelServer.HELLO_CHANNEL)) {
            throw new CommandError("ERR Only HELLO messages are accepted by Sentinel instances.");
        }
        server.stateMachine().onHello(call.args().text(2));
        return call.reply().integer(1);
    }

    private CallOutcome shutdown(Call call) {
        Args args = call.args();
        for (int i = 1; i < args.count(); i++) {
            if (args.is(i, "abort") && args.count() == 2) {
                throw new CommandError("ERR No shutdown in progress.");
            }
            if (!args.is(i, "nosave") && !args.is(i, "save") && !args.is(i, "now") && !args.is(i, "force")) {
                throw CommandError.syntax();
            }
        }
        server.exit();
        return call.noReply();
    }

    // ---- queries

    /** Replies with the master's address, translated for the caller's client view. */
    private CallOutcome replyAddress(Call call, @Nullable MonitoredMaster master) {
        if (master == null) {
            return call.reply().nullArray();
        }
        Address clientAddress = clientAddress(call, master.currentAddress());
        call.reply().array(2);
        call.reply().bulk(clientAddress.host());
        return call.reply().bulkInteger(clientAddress.port());
    }

    private Address clientAddress(Call call, InstanceAddress address) {
        return server.clientAddress(address, EngineCall.of(call).connection());
    }

    private CallOutcome describe(Call call, Collection<? extends MonitoredInstance> instances) {
        call.reply().array(instances.size());
        instances.forEach(instance -> describe(call, instance));
        return call.reply().done();
    }

    private CallOutcome describe(Call call, MonitoredInstance instance) {
        List<String> fields = server.stateMachine().describe(instance);
        Address clientAddress = clientAddress(call, instance.address());
        Reply reply = call.reply();
        reply.map(fields.size() / 2);
        for (int i = 0; i < fields.size(); i += 2) {
            reply.bulk(fields.get(i));
            switch (fields.get(i)) {
                case "ip" -> reply.bulk(clientAddress.host());
                case "port" -> reply.bulkInteger(clientAddress.port());
                case "master-host" -> reply.bulk(masterAddress(call, fields, i).host());
                case "master-port" ->
                    reply.bulkInteger(masterAddress(call, fields, i - 2).port());
                default -> reply.bulk(fields.get(i + 1));
            }
        }
        return reply.done();
    }

    /**
     * Returns a replica's master address, translated for the caller. {@code at} is the index of {@code master-host}.
     */
    private static Address masterAddress(Call call, List<String> fields, int at) {
        Address reported = new Address(fields.get(at + 1), Integer.parseInt(fields.get(at + 3)));
        return EngineCall.of(call).connection().translate(reported);
    }

    private CallOutcome isMasterDownByAddr(Call call) {
        long port = NumericArgs.parseLong(call.args(), 3);
        long epoch = NumericArgs.parseLong(call.args(), 4);
        int validPort = port < 0 || port > Address.MAX_PORT ? 0 : (int) port;
        List<Object> result = server.stateMachine()
                .onMasterDownQuery(
                        call.args().text(2), validPort, epoch, call.args().text(5));
        Reply reply = call.reply();
        reply.array(3);
        reply.integer((Long) result.get(0));
        reply.bulk((String) result.get(1));
        return reply.integer((Long) result.get(2));
    }

    private CallOutcome checkQuorum(Reply reply, MonitoredMaster master) {
        SentinelStateMachine.Quorum quorum = server.stateMachine().quorum(master);
        if (quorum.hasQuorum() && quorum.hasMajority()) {
            return reply.status(
                    "OK " + quorum.usable() + " usable Sentinels. Quorum and failover authorization can be reached");
        }
        List<String> reasons = new ArrayList<>();
        if (!quorum.hasQuorum()) {
            reasons.add("Not enough available Sentinels to reach the specified quorum for this master");
        }
        if (!quorum.hasMajority()) {
            reasons.add("Not enough available Sentinels to reach the majority and authorize a failover");
        }
        throw new CommandError("NOQUORUM " + quorum.usable() + " usable Sentinels. " + String.join(". ", reasons));
    }

    // ---- administration

    private CallOutcome failOver(Reply reply, Args args) {
        if (args.count() > 4) {
            throw new CommandError("ERR wrong number of arguments for 'sentinel|failover' command");
        }
        MonitoredMaster master = master(args);
        boolean coordinated = args.count() == 4; // only the arity of Valkey 9 allows an option
        if (coordinated && !args.is(3, "coordinated")) {
            throw new CommandError("ERR Unknown failover option specified");
        }
        if (master.isFailingOver()) {
            throw new CommandError("INPROG Failover already in progress");
        }
        if (!server.stateMachine().failOver(master, coordinated)) {
            throw new CommandError("NOGOODSLAVE No suitable replica to promote");
        }
        return reply.ok();
    }

    private CallOutcome monitor(Call call) {
        Args args = call.args();
        long quorum = NumericArgs.parseLong(args, 5, "ERR Invalid quorum");
        long port = NumericArgs.parseLong(args, 4, "ERR Invalid port");
        if (quorum <= 0) {
            throw new CommandError("ERR Quorum must be 1 or greater.");
        }
        if (!server.stateMachine().canResolve(args.text(3))) {
            throw new CommandError("ERR Invalid IP address or hostname specified");
        }
        try {
            server.stateMachine().monitor(args.text(2), args.text(3), Math.clamp(port, -1, Integer.MAX_VALUE), (int)
                    Math.min(quorum, Integer.MAX_VALUE));
        } catch (InvalidInstanceException e) {
            throw new CommandError("ERR " + e.text());
        }
        return settings.saveAndReply(call.reply());
    }

    private CallOutcome remove(Reply reply, MonitoredMaster master) {
        server.stateMachine().remove(master);
        return settings.saveAndReply(reply);
    }

    private CallOutcome reset(Call call) {
        int count = 0;
        byte[] pattern = call.args().copy(2);
        for (MonitoredMaster master : server.stateMachine().masters()) {
            if (Glob.matches(pattern, Bytes.latin1(master.name()))) {
                server.stateMachine().reset(master);
                count++;
            }
        }
        return call.reply().integer(count);
    }

    private CallOutcome simulateFailure(Call call) {
        server.stateMachine().clearSimulatedFailures();
        for (int i = 2; i < call.args().count(); i++) {
            if (call.args().is(i, "help")) {
                call.reply().array(2);
                call.reply().bulk("crash-after-election");
                return call.reply().bulk("crash-after-promotion");
            }
            if (!server.stateMachine().simulateFailure(call.args().text(i))) {
                throw new CommandError("ERR Unknown failure simulation specified");
            }
        }
        return call.reply().ok();
    }
}

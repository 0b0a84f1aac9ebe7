package io.clusterjar.sentinel;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Glob;
import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.Help;
import io.clusterjar.command.Reply;
import io.clusterjar.command.Words;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.net.Address;
import io.clusterjar.protocol.Args;
import io.clusterjar.sentinel.brain.Instance;
import io.clusterjar.sentinel.brain.InstanceAddress;
import io.clusterjar.sentinel.brain.KnownReplica;
import io.clusterjar.sentinel.brain.MonitoredMaster;
import io.clusterjar.sentinel.brain.RefusedInstance;
import io.clusterjar.sentinel.brain.SentinelBrain;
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
    private final SentinelSettings settings;

    SentinelCommands(SentinelServer server) {
        this.server = server;
        this.reports = new SentinelReports(server);
        this.settings = new SentinelSettings(server);
    }

    @Override
    public CommandRow[] rows() {
        return SentinelCommand.values();
    }

    @Override
    public CallOutcome run(CommandRow row, Call call) {
        Args args = call.args();
        Reply reply = call.reply();
        return switch ((SentinelCommand) row) {
            case INFO -> reply.bulk(Bytes.utf8(reports.info(EngineCall.of(call))));
            case ROLE -> role(reply);
            case PUBLISH -> publish(call);
            case SHUTDOWN -> shutDown(call);
            case SENTINEL, HELP -> Help.reply(call, "SENTINEL");
            case CKQUORUM -> checkQuorum(reply, master(args));
            case CONFIG -> settings.config(call);
            case DEBUG -> settings.debug(call);
            case FAILOVER -> failOver(reply, master(args));
            case FLUSHCONFIG -> saved(reply);
            case GET_MASTER_ADDR_BY_NAME -> address(call, server.brain().master(args.text(2)));
            case INFO_CACHE -> reports.infoCache(call);
            case IS_MASTER_DOWN_BY_ADDR -> isDown(call);
            case MASTER -> describe(call, master(args));
            case MASTERS -> describe(call, server.brain().masters());
            case MONITOR -> monitor(call);
            case MYID -> reply.bulk(server.brain().id());
            case PENDING_SCRIPTS -> reports.scripts(call);
            case REMOVE -> remove(reply, master(args));
            case REPLICAS, SLAVES ->
                describe(
                        call,
                        master(args).replicas().stream()
                                .filter(KnownReplica::isAnnounced)
                                .toList());
            case RESET -> reset(call);
            case SENTINELS -> describe(call, master(args).sentinels());
            case SET -> settings.set(call, master(args));
            case SIMULATE_FAILURE -> simulateFailure(call);
        };
    }

    private MonitoredMaster master(Args args) {
        MonitoredMaster master = server.brain().master(args.text(2));
        if (master == null) {
            throw new CommandError("ERR No such master with that name");
        }
        return master;
    }

    // ---- commands shared with data nodes

    private CallOutcome role(Reply reply) {
        reply.array(2);
        reply.bulk("sentinel");
        reply.array(server.brain().masters().size());
        server.brain().masters().forEach(master -> reply.bulk(master.name()));
        return reply.done();
    }

    private CallOutcome publish(Call call) {
        if (!call.args().text(1).equals(SentinelServer.HELLO_CHANNEL)) {
            throw new CommandError("ERR Only HELLO messages are accepted by Sentinel instances.");
        }
        server.brain().onHello(call.args().text(2));
        return call.reply().integer(1);
    }

    private CallOutcome shutDown(Call call) {
        Args args = call.args();
        for (int word = 1; word < args.count(); word++) {
            if (args.is(word, "abort") && args.count() == 2) {
                throw new CommandError("ERR No shutdown in progress.");
            }
            if (!args.is(word, "nosave")
                    && !args.is(word, "save")
                    && !args.is(word, "now")
                    && !args.is(word, "force")) {
                throw CommandError.syntax();
            }
        }
        server.exit();
        return call.noReply();
    }

    // ---- queries

    /** Replies with the master's address, translated for the caller's client view. */
    private CallOutcome address(Call call, @Nullable MonitoredMaster master) {
        if (master == null) {
            return call.reply().nullArray();
        }
        Address shown = shown(call, master.currentAddress());
        call.reply().array(2);
        call.reply().bulk(shown.host());
        return call.reply().bulkInteger(shown.port());
    }

    private Address shown(Call call, InstanceAddress address) {
        return server.shown(address, EngineCall.of(call).connection());
    }

    private CallOutcome describe(Call call, Collection<? extends Instance> instances) {
        call.reply().array(instances.size());
        instances.forEach(instance -> describe(call, instance));
        return call.reply().done();
    }

    private CallOutcome describe(Call call, Instance instance) {
        List<String> facts = server.brain().describe(instance);
        Address shown = shown(call, instance.address());
        Reply reply = call.reply();
        reply.map(facts.size() / 2);
        for (int i = 0; i < facts.size(); i += 2) {
            reply.bulk(facts.get(i));
            switch (facts.get(i)) {
                case "ip" -> reply.bulk(shown.host());
                case "port" -> reply.bulkInteger(shown.port());
                case "master-host" -> reply.bulk(followed(call, facts, i).host());
                case "master-port" ->
                    reply.bulkInteger(followed(call, facts, i - 2).port());
                default -> reply.bulk(facts.get(i + 1));
            }
        }
        return reply.done();
    }

    /**
     * Returns a replica's master address, translated for the caller. {@code at} is the index of {@code master-host}.
     */
    private static Address followed(Call call, List<String> facts, int at) {
        Address told = new Address(facts.get(at + 1), Integer.parseInt(facts.get(at + 3)));
        return EngineCall.of(call).connection().translate(told);
    }

    private CallOutcome isDown(Call call) {
        long port = Words.integer(call.args(), 3);
        long epoch = Words.integer(call.args(), 4);
        int asked = port < 0 || port > Address.MAX_PORT ? 0 : (int) port;
        List<Object> answer = server.brain()
                .onQuestion(call.args().text(2), asked, epoch, call.args().text(5));
        Reply reply = call.reply();
        reply.array(3);
        reply.integer((Long) answer.get(0));
        reply.bulk((String) answer.get(1));
        return reply.integer((Long) answer.get(2));
    }

    private CallOutcome checkQuorum(Reply reply, MonitoredMaster master) {
        SentinelBrain.Quorum quorum = server.brain().quorum(master);
        if (quorum.agrees() && quorum.elects()) {
            return reply.status(
                    "OK " + quorum.usable() + " usable Sentinels. Quorum and failover authorization can be reached");
        }
        List<String> reasons = new ArrayList<>();
        if (!quorum.agrees()) {
            reasons.add("Not enough available Sentinels to reach the specified quorum for this master");
        }
        if (!quorum.elects()) {
            reasons.add("Not enough available Sentinels to reach the majority and authorize a failover");
        }
        throw new CommandError("NOQUORUM " + quorum.usable() + " usable Sentinels. " + String.join(". ", reasons));
    }

    // ---- administration

    private CallOutcome saved(Reply reply) {
        if (!server.save()) {
            throw new CommandError("ERR Failed to save config file. Check server logs.");
        }
        return reply.ok();
    }

    private CallOutcome failOver(Reply reply, MonitoredMaster master) {
        if (master.isFailingOver()) {
            throw new CommandError("INPROG Failover already in progress");
        }
        if (!server.brain().failOver(master)) {
            throw new CommandError("NOGOODSLAVE No suitable replica to promote");
        }
        return reply.ok();
    }

    private CallOutcome monitor(Call call) {
        Args args = call.args();
        long quorum = Words.integer(args, 5, "ERR Invalid quorum");
        long port = Words.integer(args, 4, "ERR Invalid port");
        if (quorum <= 0) {
            throw new CommandError("ERR Quorum must be 1 or greater.");
        }
        if (!server.brain().canFind(args.text(3))) {
            throw new CommandError("ERR Invalid IP address or hostname specified");
        }
        try {
            server.brain()
                    .monitor(args.text(2), args.text(3), (int) Math.max(-1, Math.min(port, Integer.MAX_VALUE)), (int)
                            Math.min(quorum, Integer.MAX_VALUE));
        } catch (RefusedInstance e) {
            throw new CommandError("ERR " + e.text());
        }
        return saved(call.reply());
    }

    private CallOutcome remove(Reply reply, MonitoredMaster master) {
        server.brain().remove(master);
        return saved(reply);
    }

    private CallOutcome reset(Call call) {
        int count = 0;
        byte[] pattern = call.args().copy(2);
        for (MonitoredMaster master : server.brain().masters()) {
            if (Glob.matches(pattern, Bytes.latin1(master.name()))) {
                server.brain().reset(master);
                count++;
            }
        }
        return call.reply().integer(count);
    }

    private CallOutcome simulateFailure(Call call) {
        server.brain().simulateNoFailure();
        for (int word = 2; word < call.args().count(); word++) {
            if (call.args().is(word, "help")) {
                call.reply().array(2);
                call.reply().bulk("crash-after-election");
                return call.reply().bulk("crash-after-promotion");
            }
            if (!server.brain().simulateFailure(call.args().text(word))) {
                throw new CommandError("ERR Unknown failure simulation specified");
            }
        }
        return call.reply().ok();
    }
}

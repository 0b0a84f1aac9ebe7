package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.sentinel.monitor.MonitoredMaster;
import io.clusterjar.engine.sentinel.monitor.MonitoredServer;
import io.clusterjar.engine.sentinel.monitor.ScriptQueue;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Builds the replies to {@code INFO}, {@code SENTINEL INFO-CACHE} and {@code SENTINEL PENDING-SCRIPTS}. */
final class SentinelReports {
    private static final List<String> SECTIONS = List.of("server", "clients", "stats", "cpu");
    private static final String SENTINEL_SECTION = "sentinel";

    private final SentinelServer server;

    SentinelReports(SentinelServer server) {
        this.server = server;
    }

    /** Returns the requested sections, or all sections if none is named. */
    String info(EngineCall call) {
        Args args = call.args();
        boolean all = args.count() == 1;
        Set<String> requested = new LinkedHashSet<>();
        for (int i = 1; i < args.count(); i++) {
            String section = args.text(i).toLowerCase(Locale.ROOT);
            all |= section.equals("all") || section.equals("default") || section.equals("everything");
            requested.add(section);
        }
        List<String> sections = new ArrayList<>(SECTIONS);
        if (!all) {
            sections.retainAll(requested);
        }
        String text = sections.isEmpty() ? "" : server.info(sections, call.connection());
        return all || requested.contains(SENTINEL_SECTION)
                ? text + (text.isEmpty() ? "" : "\r\n") + Bytes.fromByteString(sentinelSection(call))
                : text;
    }

    private String sentinelSection(EngineCall call) {
        Connection client = call.connection();
        StringBuilder out = new StringBuilder("# Sentinel\r\n");
        appendField(out, "sentinel_masters", server.stateMachine().masters().size());
        appendField(out, "sentinel_tilt", server.stateMachine().isTilted() ? 1 : 0);
        appendField(out, "sentinel_tilt_since_seconds", server.stateMachine().tiltSeconds());
        if (call.has(ClusterFeature.TILT_COUNT)) {
            appendField(out, "sentinel_total_tilt", server.stateMachine().tiltCount());
        }
        appendField(
                out, "sentinel_running_scripts", server.stateMachine().scripts().running());
        appendField(
                out,
                "sentinel_scripts_queue_length",
                server.stateMachine().scripts().jobs().size());
        appendField(
                out, "sentinel_simulate_failure_flags", server.stateMachine().simulatedFailures());
        int number = 0;
        for (MonitoredMaster master : server.stateMachine().masters()) {
            Address address = server.clientAddress(master.address(), client);
            String status = master.isObjectivelyDown() ? "odown" : master.isDown() ? "sdown" : "ok";
            out.append("master").append(number++).append(":name=").append(master.name());
            out.append(",status=").append(status);
            out.append(",address=").append(address);
            out.append(",slaves=").append(master.replicas().size());
            out.append(",sentinels=").append(master.sentinels().size() + 1).append("\r\n");
        }
        return out.toString();
    }

    private static void appendField(StringBuilder out, String name, long value) {
        out.append(name).append(':').append(value).append("\r\n");
    }

    CallOutcome infoCache(Call call) {
        Collection<MonitoredMaster> masters = server.stateMachine().masters();
        if (call.args().count() > 2) {
            masters = new LinkedHashSet<>();
            for (int i = 2; i < call.args().count(); i++) {
                MonitoredMaster master =
                        server.stateMachine().master(call.args().text(i));
                if (master != null) {
                    masters.add(master);
                }
            }
        }
        Reply reply = call.reply();
        reply.array(masters.size() * 2L);
        for (MonitoredMaster master : masters) {
            reply.bulk(master.name());
            reply.array(master.replicas().size() + 1);
            writeCachedInfo(reply, master);
            master.replicas().forEach(replica -> writeCachedInfo(reply, replica));
        }
        return reply.done();
    }

    private void writeCachedInfo(Reply reply, MonitoredServer instance) {
        reply.array(2);
        reply.integer(server.stateMachine().options().infoAgeMs(instance));
        String info = instance.info();
        if (info == null) {
            reply.nullBulk();
        } else {
            reply.bulk(info);
        }
    }

    CallOutcome pendingScripts(Call call) {
        List<ScriptQueue.Job> jobs = server.stateMachine().scripts().jobs();
        Reply reply = call.reply();
        reply.array(jobs.size());
        for (ScriptQueue.Job job : jobs) {
            reply.map(5);
            reply.bulk("argv");
            reply.texts(job.args());
            reply.field("flags", job.isRunning() ? "running" : "scheduled");
            reply.bulk("pid");
            reply.bulkInteger(job.pid());
            reply.bulk(job.isRunning() ? "run-time" : "run-delay");
            reply.bulkInteger(job.timeMs(server.nowMs()));
            reply.bulk("retry-num");
            reply.bulkInteger(job.runs());
        }
        return reply.done();
    }
}

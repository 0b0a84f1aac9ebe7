package io.clusterjar.engine.site.election;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.site.election.Presence.State;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a restarted node of a site in the loading state until its machine has looked for another node with its ID.
 * Until then it neither gossips, replicates, votes nor changes its data. Confined to the node's thread.
 *
 * <p>The file {@value #HOME_FILE} has the format version and an address. Without a valid file, the home is unknown.
 */
public final class Admission {
    static final String OPTION = "clusterjar-presence";

    /** The code of the error with which a node that has a twin answers the requests of its site. */
    static final String TWIN = "TWIN";
    /** The same for a node that has loaded its data, and has then waited too long for its machine's decision. */
    static final String UNDECIDED = "UNDECIDED";

    /** That wait in node timeouts. The machine's driver can hang on a disk while its nodes still answer. */
    private static final int PATIENCE = 4;

    private static final String HOME_FILE = "home";
    private static final Pattern FORMAT = Pattern.compile("1 (\\p{Graph}{1,300})\n");

    private final ClusterAgent cluster;
    private final String runId;
    private final Disk disk;
    private final NodeEnvironment env;
    private State state;
    private @Nullable String home;
    private @Nullable String twin;
    private @Nullable Runnable start;
    private long loadedMs;

    public Admission(ClusterAgent cluster, String runId, Disk disk, NodeEnvironment env) {
        this.cluster = cluster;
        this.runId = runId;
        this.disk = disk;
        this.env = env;
        state = cluster.state().nodes().size() > 1 ? State.WAITING : State.ADMITTED;
        byte[] file = disk.read(HOME_FILE);
        Matcher matcher = FORMAT.matcher(file == null ? "" : Bytes.text(file));
        home = matcher.matches() ? matcher.group(1) : null;
    }

    public Presence presence() {
        return new Presence(cluster.id(), runId, state, home, twin);
    }

    /** Runs the rest of the node's start, now or once it is admitted. */
    public void whenAdmitted(Runnable action) {
        if (state == State.ADMITTED) {
            action.run();
        } else {
            start = action;
            loadedMs = env.monotonicMs();
        }
    }

    /** Applies the machine's decision. Only a restart ends an admission. */
    public void decide(State decision, @Nullable String twinAddress) {
        if (state != State.ADMITTED) {
            state = decision;
            twin = twinAddress;
            Runnable action = start;
            if (action != null && state == State.ADMITTED) {
                start = null;
                action.run();
            }
        }
    }

    /** Returns the error for a request of the site before the start. The other copies wait only after {@code LOADING}. */
    public CommandError loadingError() {
        if (twin != null) {
            return new CommandError(TWIN + " This node has the ID of " + twin);
        }
        boolean overdue = start != null
                && (env.monotonicMs() - loadedMs) / PATIENCE >= env.config().number(ConfigKey.CLUSTER_NODE_TIMEOUT);
        return new CommandError(
                overdue
                        ? UNDECIDED + " The machine of this node has not finished its start"
                        : "LOADING Redis is loading the dataset in memory");
    }

    /** Lists the nodes of this machine at the IP address that it announces, without waiting for their pings. */
    public void listAtAnnouncedIp(List<String> ids) {
        cluster.stateMachine().membership().listAtAnnouncedIp(ids);
    }

    /** Stores the home. A full disk must not stop the node. */
    public void settleAt(String address) {
        home = address;
        try {
            disk.replace(HOME_FILE, Bytes.latin1("1 " + address + "\n"));
        } catch (UncheckedIOException e) {
            env.log().warning("Cannot write the file " + HOME_FILE + "; the next start tries again: " + e.getMessage());
        }
    }

    /** Answers {@link Presence#REQUEST}, or returns null for another {@code REPLCONF}. */
    public @Nullable CallOutcome run(EngineCall call) {
        return call.args().count() == Presence.REQUEST.size() && call.args().is(1, OPTION)
                ? call.reply()
                        .bulks(presence().encode().stream().map(Bytes::utf8).toList())
                : null;
    }
}

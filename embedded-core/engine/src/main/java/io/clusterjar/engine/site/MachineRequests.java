package io.clusterjar.engine.site;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The requests that any node of an edge machine passes to that machine. Like a {@link SiteRequest}, each is an option
 * of {@code REPLCONF}, so it works in every role. Confined to the node's thread, which never waits for the machine.
 */
public final class MachineRequests {
    public static final String OPTION = "clusterjar-machine";

    /** Returns the state of the machine, as names and values in turn. Later versions may add names. */
    public static final String STATUS = "STATUS";

    /** {@code NAME VALUE ...}: adds an event to the outbox, and replies once it is fsynced. */
    public static final String ADD_EVENT = "ADD-EVENT";

    /** The longest time for which {@link #ADD_EVENT} blocks its client. */
    public static final int ADD_TIMEOUT_MS = 10_000;

    /** The key for which the user needs {@code XADD}. A replica's login has {@code REPLCONF}, but must not write. */
    private static final String ACL_KEY = "clusterjar:outbox";

    /** Bounds the copy of a request. The outbox has a lower limit. */
    private static final int MAX_REQUEST_BYTES = 1 << 20;

    private static final int FIRST_FIELD = 3;
    private static final long POLL_MS = 2;

    private final Engine engine;
    private final MachineLink link;

    public MachineRequests(Engine engine, MachineLink link) {
        this.engine = engine;
        this.link = link;
    }

    /** Runs a {@code REPLCONF} that is meant for the machine, or returns null. */
    public @Nullable CallOutcome run(EngineCall call) {
        Args args = call.args();
        if (args.count() < FIRST_FIELD || !args.is(1, OPTION)) {
            return null;
        }
        MachineLink.Handler machine = link.handler();
        if (machine == null) {
            throw new CommandError("LOADING The machine is starting");
        } else if (args.count() == FIRST_FIELD && args.text(2).equalsIgnoreCase(STATUS)) {
            return call.reply().bulks(machine.status().stream().map(Bytes::utf8).toList());
        } else if (args.count() > FIRST_FIELD && args.text(2).equalsIgnoreCase(ADD_EVENT)) {
            return addEvent(call, machine);
        }
        throw CommandError.syntax();
    }

    private CallOutcome addEvent(EngineCall call, MachineLink.Handler machine) {
        Args args = call.args();
        if (!mayAddEvents(call)) {
            throw new CommandError("NOPERM Adding an event needs the permission to run XADD on the key " + ACL_KEY);
        } else if (!call.mayBlock() || engine.execution().isSuspended()) {
            throw new CommandError("BUSY This request cannot run during a script or a transaction");
        } else if (args.totalBytes() > MAX_REQUEST_BYTES) {
            throw new CommandError("ERR The event is too large. Split it");
        }
        List<byte[]> fields = new ArrayList<>();
        for (int i = FIRST_FIELD; i < args.count(); i++) {
            fields.add(args.copy(i));
        }
        Connection client = call.connection();
        Addition addition = new Addition(client, machine.addEvent(fields));
        engine.env().timers().after(POLL_MS, addition::poll);
        return call.park(
                ADD_TIMEOUT_MS,
                () -> client.out().error("ERR The outbox has not fsynced the event in time. It may still be delivered"),
                addition::end);
    }

    private boolean mayAddEvents(EngineCall call) {
        Args xadd = Args.of(
                Bytes.utf8("XADD"), Bytes.utf8(ACL_KEY), Bytes.utf8("*"), Bytes.utf8("name"), Bytes.utf8("value"));
        return !call.caller().isRestricted()
                || call.session()
                                .user()
                                .checkPermissions(
                                        Objects.requireNonNull(engine.commands().findOriginal("xadd")), xadd)
                        == null;
    }

    /** A blocked client and its event. It polls, because only the node's own thread may reply. */
    private final class Addition {
        private final Connection client;
        private final Future<?> result;
        private boolean ended;

        Addition(Connection client, Future<?> result) {
            this.client = client;
            this.result = result;
        }

        void poll() {
            if (ended) {
                return;
            } else if (!result.isDone() || engine.execution().isSuspended()) {
                engine.env().timers().after(POLL_MS, this::poll);
                return;
            }
            try {
                result.get();
                engine.blockedClients().resume(client, reply -> reply.ok());
            } catch (ExecutionException | InterruptedException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                String text = SafeText.line(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
                engine.blockedClients().resume(client, reply -> reply.error("ERR " + Bytes.toByteString(text)));
            }
        }

        void end() {
            ended = true;
            result.cancel(false);
        }
    }
}

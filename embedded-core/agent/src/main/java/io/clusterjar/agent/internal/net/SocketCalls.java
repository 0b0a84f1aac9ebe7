package io.clusterjar.agent.internal.net;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.internal.process.CallDelays;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.internal.simulation.app.AppCall;
import io.clusterjar.internal.simulation.app.AppCalls;
import io.clusterjar.internal.simulation.app.CallText;
import io.clusterjar.runtime.virtualnet.Transit;
import io.clusterjar.runtime.virtualnet.VirtualStream;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Delays the data of an outgoing connection, and reports its calls to the run. Used only by the thread that has control. */
final class SocketCalls implements CallReader.Listener, Transit {
    /** A request on its way, and the number of bytes after which the server has it. */
    private record Sent(AppCall call, long endOffset) {}

    private final SimProcess process;
    private final VirtualStream stream;
    private final InetSocketAddress server;
    private final AppCalls calls;
    private final CallDelays delays;
    private final Queue<Sent> inTransit = new ArrayDeque<>();
    private final Queue<Optional<AppCall>> unanswered = new ArrayDeque<>();
    private final List<AppCall> unread = new ArrayList<>();
    private final boolean relays;
    private final Consumer<CloseCause> abort;
    private @Nullable CallReader reader;
    private long sentBytes;
    private long arrivedBytes;
    private boolean dropped;

    /** Starts to delay a stream. {@code relays} is true if its reader calls {@link #onRead}. */
    SocketCalls(
            SimProcess process,
            VirtualStream stream,
            InetSocketAddress server,
            boolean relays,
            Consumer<CloseCause> abort) {
        this.abort = abort;
        this.process = process;
        this.stream = stream;
        this.server = server;
        this.relays = relays;
        this.calls = AppWorkload.instancesOf(process.scheduler().run()).calls();
        this.delays =
                new CallDelays(process, "socket", ProcessSockets.of(process).nextOrdinal());
        stream.setTransit(this, delays::nextNs);
    }

    /** Returns false if a fault drops these bytes. */
    boolean onSent(byte[] bytes, int offset, int length) {
        if (length > 0) {
            if (reader == null) {
                reader = bytes[offset] == '*' ? new RedisCallReader(this) : new HttpCallReader(this, server);
            }
            sentBytes += length;
            reader.onSent(bytes, offset, length);
        }
        return !dropped;
    }

    /** Returns false if a fault drops these bytes. */
    boolean onReceived(byte[] bytes, int offset, int length) {
        if (reader != null) {
            reader.onReceived(bytes, offset, length);
        }
        return !dropped;
    }

    /** Passes the replies that have arrived to the task that reads them, if that is an event loop. */
    void onRead(boolean blocking) {
        if (!blocking) {
            for (AppCall call : unread) {
                SocketOwner.caller().permit().relay().onRead(call, delays.nextStallNs());
            }
        }
        unread.clear();
    }

    void onEnded() {
        while (!unanswered.isEmpty()) {
            unanswered.remove().ifPresent(AppCall::onNoReply);
        }
    }

    @Override
    public void onRequest(@Nullable CallText text) {
        if (text == null || dropped) {
            unanswered.add(Optional.empty());
            return;
        }
        Task task = Task.running();
        String thread = task == null ? Thread.currentThread().getName() : task.label();
        AppCall call = new AppCall(calls, process.name(), thread, text, stream);
        unanswered.add(Optional.of(call));
        inTransit.add(new Sent(call, sentBytes));
        if (!call.send()) {
            drop(call);
        }
    }

    @Override
    public void onReply(String text, boolean isError) {
        if (!dropped && !unanswered.isEmpty()) { // a fault at an earlier reply may have ended the connection
            unanswered.remove().ifPresent(call -> {
                if (!call.onReply(text, isError)) {
                    drop(call);
                } else if (relays) {
                    unread.add(call);
                }
            });
        }
    }

    private void drop(AppCall call) {
        dropped = true;
        abort.accept(call.dropCause());
    }

    @Override
    public long delayNs() {
        return delays.nextNs();
    }

    @Override
    public void onArrival(int lengthBytes) {
        arrivedBytes += lengthBytes;
        while (!inTransit.isEmpty() && inTransit.element().endOffset <= arrivedBytes) {
            inTransit.remove().call.onExecuted();
        }
    }
}

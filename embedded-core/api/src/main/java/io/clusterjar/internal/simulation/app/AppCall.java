package io.clusterjar.internal.simulation.app;

import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.internal.timeline.ClientLanes.Outcome;
import io.clusterjar.runtime.virtualnet.VirtualStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One Redis command, SQL statement or HTTP request, from its client's view. Used only by the thread that has control. */
public final class AppCall implements RecentCalls.Line {
    private static final int MAX_SHOWN_CHARS = 160;
    private static final int MAX_RESULT_CHARS = 60;
    private static final String UNKNOWN_COMMAND = "ERR unknown command";
    private static final Pattern FETCH =
            Pattern.compile("GET|POP|RANGE|INDEX|MEMBER|SCAN|READ|CLAIM|MOVE|LEN|CARD|KEYS|EXISTS|EVAL|FCALL|SELECT");
    private static final List<String> EMPTY_RESULTS = List.of("nil", "[]", "0", "[0]", "no rows");

    /** What a fault does to the call that it has selected. */
    public interface Interruption {
        /** Returns the word that marks the call in reports. */
        String action();

        CloseCause dropCause();

        /** Returns false to lose the request with its connection. */
        boolean beforeSend();

        /** Called when the reply has arrived, before the client reads it. Returns false to lose it with its connection. */
        boolean beforeReply();

        /** Called instead of {@link #beforeReply} if the connection ends first. */
        void onNoReply();
    }

    private final AppCalls calls;
    private final String client;
    private CallText text;
    private final VirtualStream stream;
    private String thread;
    private long sentNs;
    private long executedNs;
    private long endedNs;
    private long replicaLagBytes;
    private @Nullable Interruption interruption;
    private @Nullable String result;
    private boolean succeeded;

    /** The number of identical calls that this one replaces in a report, or -1 if it repeats none. */
    private long omitted = -1;

    public AppCall(AppCalls calls, String client, String thread, CallText text, VirtualStream stream) {
        this.calls = calls;
        this.client = client;
        this.thread = thread;
        this.text = text;
        this.stream = stream;
    }

    public String client() {
        return client;
    }

    public String thread() {
        return thread;
    }

    public boolean hasSucceeded() {
        return succeeded;
    }

    /** Returns the command or verb if this call has fetched data, or null if it has found none or only writes. */
    public @Nullable String fetchVerb() {
        String verb = text.verb().toUpperCase(Locale.ROOT);
        return succeeded && FETCH.matcher(verb).find() && !EMPTY_RESULTS.contains(result) ? verb : null;
    }

    @Override
    public long atNs() {
        return executedNs;
    }

    boolean hasEnded() {
        return result != null;
    }

    boolean isLike(AppCall other) {
        return client.equals(other.client)
                && text.equals(other.text)
                && Objects.equals(result, other.result)
                && interruption == null
                && other.interruption == null;
    }

    boolean isRepetition() {
        return omitted >= 0;
    }

    void markRepetition(@Nullable AppCall replaced) {
        omitted = replaced == null ? 0 : replaced.omitted + 1;
    }

    public CallText text() {
        return text;
    }

    /** Returns the network endpoint that receives the call. */
    public String server() {
        return stream.peerEndpoint();
    }

    /** Returns the time at which the call ended, or the current time if it has not. */
    public long lastActiveNs() {
        return result == null ? calls.nowNs() : endedNs;
    }

    /** Names the thread that has waited for the call, if a client library has sent it from another one. */
    public void setThread(String name) {
        thread = name;
    }

    /** Begins the call. Returns false if the caller must end the connection instead of sending it. */
    public boolean send() {
        sentNs = calls.nowNs();
        executedNs = sentNs;
        interruption = calls.onSent(this);
        return interruption == null || interruption.beforeSend();
    }

    /** Records that the server has the call now. Reports order calls by this time, which decides a race. */
    public void onExecuted() {
        executedNs = calls.nowNs();
        replicaLagBytes = text.protocol() == CallText.Protocol.REDIS ? calls.lagBytes(server()) : 0;
        calls.recent().moveToEnd(this);
    }

    /** Ends the call. Returns false if the caller must end the connection instead of delivering the reply. */
    public boolean onReply(String reply, boolean isError) {
        boolean isUnknown = isError && reply.startsWith(UNKNOWN_COMMAND);
        if (isUnknown) { // it can be a misspelled AUTH
            text = new CallText(text.protocol(), text.verb() + " (redacted)", text.verb(), "");
        }
        end(isUnknown ? UNKNOWN_COMMAND : reply, isError ? Outcome.REFUSED : Outcome.SUCCEEDED);
        return interruption == null || interruption.beforeReply();
    }

    /** Ends the call if it has no reply, because its connection has ended. */
    public void onNoReply() {
        if (result == null) {
            end("no reply", Outcome.UNKNOWN);
            if (interruption != null) {
                interruption.onNoReply();
            }
        }
    }

    private void end(String reply, Outcome outcome) {
        result = ReportText.truncate(reply, MAX_RESULT_CHARS);
        endedNs = calls.nowNs();
        succeeded = outcome == Outcome.SUCCEEDED;
        calls.onEnded(this, sentNs, outcome);
    }

    /** Returns how the client sees the end of a connection that a fault has dropped at this call. */
    public CloseCause dropCause() {
        return Objects.requireNonNull(interruption).dropCause();
    }

    boolean isOnFaultyLink() {
        return stream.isFaulty();
    }

    /** Returns the text with the reply, and with the fault that has selected the call. */
    String withResult() {
        return ReportText.truncate(text.text(), MAX_SHOWN_CHARS) + " -> " + (result == null ? "no reply yet" : result)
                + (replicaLagBytes > 0 ? " (replica " + server() + " was " + replicaLagBytes + " bytes behind)" : "")
                + (interruption == null ? "" : " (fault: " + interruption.action() + ")");
    }

    /** Returns one line with the time, the client and the thread. */
    @Override
    public String describe() {
        return ReportText.escape(calls.formatTime(executedNs) + " " + client + " [" + thread + "] " + withResult()
                + (omitted > 0 ? " (after " + ReportText.count(omitted, "identical call") + ")" : ""));
    }
}

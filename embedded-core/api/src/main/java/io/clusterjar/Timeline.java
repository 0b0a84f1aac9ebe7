package io.clusterjar;

import io.clusterjar.internal.TimelineReports;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.report.ClientEvents;
import io.clusterjar.internal.settings.BuildDirectory;
import io.clusterjar.internal.timeline.AsciiTimeline;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.HtmlTimeline;
import io.clusterjar.internal.timeline.JsonLines;
import io.clusterjar.internal.timeline.Recording;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;

/**
 * The event history of a deployment: node starts and crashes, roles, epochs, slot ownership, failure detection,
 * elections, replication links, faults, and notes from tests. Recording is always on, in real and virtual time. It
 * keeps the last 65,536 events, 16,384 notable bus packets and 16,384 client operations.
 *
 * <p>Times are in cluster time since the deployment's start or last {@link RedisDeployment#reset}. The timeline is
 * thread-safe and remains readable after the deployment is closed.
 *
 * <pre>{@code
 * cluster.timeline().violation("order 42 is lost");
 * cluster.timeline().writeTo(Path.of("target/lost-order"));   // lost-order.html and lost-order.jsonl
 * }</pre>
 *
 * @since 0.1.0
 */
public final class Timeline {
    /** The default width of the text timeline, in columns. */
    public static final int DEFAULT_WIDTH = 120;

    /**
     * The system property and JUnit configuration parameter that sets the directory for the timelines of failed tests.
     * The default is {@link #reportDirectory()}; {@value #NOWHERE} disables the files.
     */
    public static final String DIRECTORY_PROPERTY = TimelineReports.DIRECTORY_PROPERTY;

    /** The value of {@link #DIRECTORY_PROPERTY} that disables timeline files. */
    public static final String NOWHERE = TimelineReports.NOWHERE;

    private final TimelineRecorder recorder;
    private final Deployment deployment;

    Timeline(Deployment deployment) {
        this.deployment = deployment;
        this.recorder = deployment.launcher().recorder();
    }

    /**
     * Returns a client's lane, creating it if necessary. A {@link ClientView} already has a lane with its name.
     *
     * @param name must not be the name of a node
     */
    public TimelineClient client(String name) {
        Objects.requireNonNull(name, "name");
        TimelineLane lane = recorder.lane(name, TimelineLane.Type.CLIENT);
        if (lane.type() == TimelineLane.Type.NODE) {
            throw new IllegalArgumentException("name=" + name + " is already the name of a node");
        }
        return new TimelineClient(recorder, lane);
    }

    /** Records a note about the whole deployment, such as the next step of a test. */
    public void note(String text) {
        Objects.requireNonNull(text, "text");
        deployment.note(text);
    }

    /**
     * Records a violation at the current time. The HTML page opens at the events that led to it.
     *
     * @param concerned the nodes involved, if known
     */
    public void violation(String text, ClusterNode... concerned) {
        Objects.requireNonNull(concerned, "concerned");
        Objects.requireNonNull(text, "text");
        if (concerned.length == 0) {
            recorder.record(EventKind.VIOLATION, null, null, text);
        }
        Arrays.stream(concerned)
                .map(node -> recorder.lane(node.name(), TimelineLane.Type.NODE))
                .forEach(lane -> recorder.record(EventKind.VIOLATION, lane, null, text));
    }

    /**
     * Returns the cluster time since the start of the timeline.
     *
     * @since 0.1.0
     */
    public Duration now() {
        return Duration.ofNanos(recorder.sinceStartNs());
    }

    /**
     * Returns a number that increases whenever the timeline is cleared, as by {@link RedisDeployment#reset}.
     *
     * @since 0.1.0
     */
    public long generation() {
        return recorder.clearCount();
    }

    /**
     * Returns the {@linkplain DeploymentBuilder#seed seed} of the deployment, also if it was chosen at random.
     *
     * @since 0.1.0
     */
    public long seed() {
        return Objects.requireNonNull(recording().seed(), "seed");
    }

    /**
     * Returns the cursor after the latest event. Cursors keep increasing across resets.
     *
     * @since 0.1.0
     */
    public long cursor() {
        return recorder.cursor();
    }

    /**
     * Returns the events after a cursor, without waiting and without suspending the nodes. The cost depends on
     * {@code limit} and the number of new events, not on the length of the timeline. Recorded requests and lost writes
     * are not included, because they are derived when the whole timeline is read.
     *
     * @param cursor 0 for the oldest event, or a cursor of this timeline, of a batch or of an event
     * @param limit the maximum number of events, at least 1
     * @throws IllegalArgumentException if the cursor is negative or greater than {@link #cursor()}
     * @since 0.1.0
     */
    public TimelineBatch eventsAfter(long cursor, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit=" + limit + " must be at least 1");
        }
        return new TimelineBatch(recorder.eventsAfter(cursor, limit));
    }

    /**
     * Returns the timeline as JSON Lines. Every line has a {@code kind}. The first line describes the recording. It is
     * followed by the lanes and then the events, oldest first. {@code t} is the cluster time in nanoseconds since the
     * recording began.
     *
     * <pre>
     * {"kind":"recording","version":1,"name":"clusterjar","seed":"7","startedMs":1704067200000,
     *  "endedAt":21500000000,"forgotten":0}
     * {"kind":"lane","lane":"node-1","type":"node","address":"127.0.0.1:7000","id":"40 hex digits"}
     * {"kind":"fault","fault":1,"what":"isolation of ...","t":2000000000,"ended":9000000000,
     *  "from":["node-2"],"toAllBut":["node-2"],
     *  "planes":["client","bus","replication"],"bothWays":1,"stopped":74,
     *  "links":[{"from":"node-2","to":"node-6","plane":"bus","stopped":5}]}
     * {"kind":"packets","lane":"node-1","ping":39,"pong":42,"auth-ack":1}
     * {"t":0,"kind":"started","lane":"node-1","address":"127.0.0.1:7000"}
     * </pre>
     *
     * <ul>
     *   <li>{@code recording}: {@code seed} is a string, because it can exceed the integer range of other languages.
     *       {@code startedMs} is the deployment's wall-clock time in epoch milliseconds. {@code endedAt} is the
     *       {@code t} at which the recording was read. {@code forgotten} counts the events dropped from full buffers;
     *       the last state of every node is always kept.
     *   <li>{@code lane}: {@code type} is {@code node}, {@code client} or {@code outside} (unnamed clients and servers
     *       outside the deployment). A {@code client} lane with {@code started} events is an application instance.
     *   <li>{@code fault}: a network fault, still active if {@code ended} is absent. {@code from} and {@code to} list
     *       the affected endpoints; {@code fromAllBut} and {@code toAllBut} list the excluded ones. {@code bothWays}
     *       includes the reverse direction. {@code stopped} counts blocked segments and packets, and {@code links}
     *       breaks that count down for up to 256 links. In the lists of endpoints, {@code *} means all clients.
     *       Events refer to it by the number {@code fault}. {@code faultId} is its {@link ActiveFault#id}, or 0 if it
     *       is a side effect, as of a power loss.
     *   <li>{@code node-fault}: any other fault, such as a crash, a pause, or a disk or clock fault. {@code faultId},
     *       {@code what}, {@code t} and {@code ended} are as above. {@code nodes} lists the affected nodes, and is
     *       empty if the fault affects the whole deployment.
     *   <li>{@code packets}: the bus packets that a lane received, by type. Pings appear only here.
     *   <li>{@code failure}: only in the file of a failed test. {@code test} is its name, {@code assertion} the message
     *       of its failure, and {@code report} the unabridged {@linkplain FailureReport failure report}.
     * </ul>
     *
     * <p>All other lines are events. {@code lane} is where the event occurred, and {@code other} is a second lane
     * involved. The kinds and their additional fields follow. Later versions may add kinds and fields, so readers
     * should ignore unknown ones.
     *
     * <pre>
     * started            address
     * stopped
     * crashed
     * failed             why
     * paused
     * resumed
     * running
     * role               master epoch
     * slots              count epoch slots
     * epoch              configEpoch currentEpoch
     * slots-seen         count epoch
     * replica-of
     * suspected
     * fail               byQuorum
     * recovered
     * state              ok
     * election-scheduled delayMs rank offset
     * election-asked     epoch rank offset
     * election-barred    why
     * vote-granted       epoch
     * vote-refused       epoch why
     * elected            epoch votes
     * sentinel           event
     * manual-failover    step
     * link-up            full offset
     * link-down          offset
     * fault-begun        fault what
     * fault-ended        fault stopped what
     * message            sent epoch type
     * drop               fault nth what
     * operation          began outcome operation
     * request            took request
     * lost-write         discarded write
     * note               note
     * clock-skewed       byMs
     * clock-drifts       rate
     * clock-advanced     byMs
     * violation          violation
     * deployment         what
     * </pre>
     *
     * <ul>
     *   <li>{@code role}: {@code master} is 1 or 0. {@code state}: {@code ok} is 1 or 0.
     *   <li>{@code link-up}: {@code full} is 1 after a full synchronisation and 0 after a partial one.
     *   <li>{@code drop}: every notable packet is recorded; of the others, only those with {@code nth} 1, 2, 4, 8 and
     *       so on.
     *   <li>{@code operation}: {@code began} is the send time. {@code outcome} is 0 for success, 1 for rejected and 2
     *       for unknown. For a recorded request, {@code other} is the node. A successful operation whose text starts
     *       with the command and key of a write that it lost also has the field {@code lost}, with the value 1.
     *   <li>{@code running}: a node without a role, such as a sentinel, was running when the timeline was cleared.
     *   <li>{@code lost-write}: the node {@code other} acknowledged the write at {@code t}, and discarded it at
     *       {@code discarded}.
     *   <li>{@code request}: recorded by {@link Journal#showInTimeline()}. {@code other} is the node, and {@code took}
     *       is the time until the reply.
     *   <li>{@code message}: {@code sent} is the send time.
     * </ul>
     */
    public String jsonLines() {
        return JsonLines.of(recording());
    }

    /**
     * Returns the timeline as a self-contained HTML page with zoom, search and filters. If a violation was recorded,
     * the page opens at the events that led to it.
     */
    public String html() {
        return HtmlTimeline.of(recording());
    }

    /**
     * Returns the timeline as text of at most {@code width} columns, with a column per node and a line per event.
     *
     * <p>It has the last 80 lines. {@code M} marks a master, {@code r} a replica, {@code z} a paused node, and a dot
     * one that is down.
     */
    public String ascii(int width) {
        return AsciiTimeline.of(recorder.recording(), width);
    }

    /**
     * Writes {@code base.html} and {@code base.jsonl}. Creates missing directories and replaces existing files.
     *
     * @param base the path without an extension; a trailing {@code .html} or {@code .jsonl} is ignored
     * @return the path of the HTML page
     * @throws UncheckedIOException if a file cannot be written
     */
    public Path writeTo(Path base) {
        Objects.requireNonNull(base, "base");
        return TimelineReports.write(recording(), base);
    }

    private Recording recording() {
        return ClientEvents.recordingOf(deployment);
    }

    /**
     * Writes the files like {@link #writeTo}, and returns the text timeline followed by the path of the page. A write
     * error is reported in the returned text instead of being thrown.
     *
     * @param base the path without an extension
     */
    public String report(Path base) {
        Objects.requireNonNull(base, "base");
        String location;
        try {
            location = "Full timeline: " + writeTo(base).toAbsolutePath();
        } catch (UncheckedIOException e) {
            location = "Cannot write the timeline to " + base + ": " + e.getMessage();
        }
        return ascii(DEFAULT_WIDTH) + location + "\n";
    }

    /**
     * Returns the default directory for failure reports: {@code clusterjar} in the build directory of the first classes
     * on the class path. That is {@code target/clusterjar} for Maven and {@code build/clusterjar} for Gradle. The
     * fallback is {@code target/clusterjar} in the working directory.
     */
    public static Path reportDirectory() {
        return TimelineReports.defaultDirectory();
    }

    /** Returns the report directory of the build that compiled {@code test}, or else {@link #reportDirectory()}. */
    public static Path reportDirectory(Class<?> test) {
        Objects.requireNonNull(test, "test");
        return BuildDirectory.of(test).map(build -> build.resolve("clusterjar")).orElseGet(Timeline::reportDirectory);
    }

    @Override
    public String toString() {
        return ascii(DEFAULT_WIDTH);
    }
}

package io.clusterjar.agent.internal.process;

import io.clusterjar.access.Handles;
import io.clusterjar.runtime.virtualnet.ReplicationTransit;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.util.random.RandomGenerator;

/** The seeded times that the calls on one connection take. They let other requests run between any two calls. */
public final class CallDelays {
    /** The range of the time until a request executes, and again of the time until its reply arrives. */
    private static final int MIN_DELAY_NS = 50_000;

    private static final int MAX_DELAY_NS = 500_000;

    /** One delay in this many is longer by {@link #SLOW_FACTOR}, so that whole requests overtake a call. */
    private static final int SLOW_ONE_IN = 16;

    private static final int SLOW_FACTOR = 20;

    /** Replication takes no time for a part of each period, so that a wait for equal offsets ends under any load. */
    private static final long CATCH_UP_NS = 125_000_000;

    /** Not a round number, so that periodic requests do not always fall into that part. */
    private static final int CATCH_UP_PERIOD_NS = 877_000_000;

    private final RandomGenerator random;

    /** Creates the delays of a process' connection, given its position among those of its kind. */
    public CallDelays(SimProcess process, String kind, int ordinal) {
        this(process.scheduler(), kind + " " + process.name() + " " + process.incarnation() + " " + ordinal);
    }

    private CallDelays(Scheduler scheduler, String purpose) {
        random = scheduler.run().random(purpose);
    }

    /** Makes the stream from each master to its replicas take as long as a request. */
    public static void delayReplication(Scheduler scheduler) {
        VirtualNetwork network = Handles.deployment(scheduler.run().deployment())
                .launcher()
                .runtime()
                .network();
        long phaseNs = scheduler.run().random("replication phase").nextInt(CATCH_UP_PERIOD_NS);
        ReplicationTransit.set(network, link -> {
            CallDelays delays = new CallDelays(scheduler, "replication " + link.from() + " " + link.to());
            return () -> (scheduler.nowNs() + phaseNs) % CATCH_UP_PERIOD_NS < CATCH_UP_NS ? 0 : delays.nextNs();
        });
    }

    /** Returns the time that a request or a reply takes. */
    public long nextNs() {
        long delayNs = MIN_DELAY_NS + (long) random.nextInt(MAX_DELAY_NS - MIN_DELAY_NS);
        return random.nextInt(SLOW_ONE_IN) == 0 ? delayNs * SLOW_FACTOR : delayNs;
    }

    /** Returns only the occasional long delays, and otherwise 0. */
    public long nextStallNs() {
        long delayNs = nextNs();
        return delayNs > MAX_DELAY_NS ? delayNs : 0;
    }
}

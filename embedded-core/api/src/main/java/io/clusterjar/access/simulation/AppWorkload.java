package io.clusterjar.access.simulation;

import io.clusterjar.Timeline;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.simulation.app.AppCalls;
import io.clusterjar.internal.simulation.app.AppInstances;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A workload that runs application instances. Fault mixes also hit its instances, and a failing seed is run again
 * before it is reported. {@link #start} registers each instance with {@link #instancesOf}.
 */
public interface AppWorkload extends Workload {
    /** Returns the client names of the instances, which are the same in every run. */
    List<String> instanceNames();

    /** Returns true if a test drives the instances. Otherwise their own work is the workload, until the run ends. */
    default boolean hasScenario() {
        return false;
    }

    /**
     * Ends the instances, so that their writes cannot keep the deployment from converging. Called on the run's owner
     * thread once the workload's threads have ended, unless the run has failed.
     */
    void stop(Run run);

    /**
     * Releases what {@link #start} has created. Called once per run on its owner thread, after the result is known and
     * before the deployment closes, also after a violation and if {@code start} threw. An exception fails a run that
     * had passed.
     */
    void end(Run run);

    /** Describes the steps of a run's plan that start by a time; see {@link AppCalls#describe}. */
    static List<String> describeSteps(Run run, Duration until) {
        return instancesOf(run).calls().describe(run.plan(), until);
    }

    /** Returns the instances of a run. */
    static AppInstances instancesOf(Run run) {
        return Handles.deployment(run.deployment()).instances();
    }

    /** Describes the calls around the faults of the run that a timeline shows, and then its last calls. */
    static List<String> describeCalls(Timeline timeline, int lastCalls) {
        AppCalls calls = Handles.deployment(timeline).instances().calls();
        List<String> lines = new ArrayList<>(calls.describeAroundFaults());
        List<String> recent = calls.describeRecent();
        recent.subList(Math.max(0, recent.size() - lastCalls), recent.size()).stream()
                .filter(line -> !lines.contains(line))
                .forEach(lines::add);
        return lines;
    }
}

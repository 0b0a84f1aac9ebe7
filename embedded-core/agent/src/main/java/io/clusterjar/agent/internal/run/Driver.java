package io.clusterjar.agent.internal.run;

import io.clusterjar.agent.Instances;
import io.clusterjar.agent.internal.loader.ApplicationLoader;

/** The test code of a run: a scenario or a test method. */
public record Driver(String threadName, Body body) {
    /** Loads the code in the run's loader and runs it. Called on a thread of the test's process. */
    @FunctionalInterface
    public interface Body {
        void run(ApplicationLoader loader, Instances instances) throws Exception;
    }
}

package io.clusterjar.agent.internal.junit;

import io.clusterjar.agent.internal.loader.ApplicationLoader;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.plan.FaultStep;
import java.lang.reflect.Method;
import java.util.List;

/** Logs a warning for a passing test that has checked less than it appears to. */
final class TestWarnings {
    private TestWarnings() {}

    /** Reports a test method that has returned before its run's first fault. */
    static void checkFaults(ApplicationLoader loader, Method test, Run run) {
        List<FaultStep> steps = run.plan().steps();
        if (!steps.isEmpty() && steps.stream().allMatch(step -> step.at().toMillis() > run.nowMs())) {
            loader.warnOnce(test.getDeclaringClass().getName() + "." + test.getName() + "() returned before the first"
                    + " fault, so no fault affected its assertions. Repeat its requests until run.isOver(), or"
                    + " call awaitRecovery() before its assertions");
        }
    }
}

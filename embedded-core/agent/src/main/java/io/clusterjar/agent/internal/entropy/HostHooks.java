package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import java.lang.management.RuntimeMXBean;
import java.util.Objects;

/** Gives each process its own process ID. Applications put it into lock tokens and IDs. */
public final class HostHooks {

    /** The highest process ID of Linux. */
    private static final int MAX_PID = 4_194_304;

    private HostHooks() {}

    public static long pid(ProcessHandle process) {
        return Task.current() != null && process.equals(ProcessHandle.current()) ? processId() : process.pid();
    }

    public static long pid(RuntimeMXBean runtime) {
        return Task.current() != null ? processId() : runtime.getPid();
    }

    public static String runtimeName(RuntimeMXBean runtime) {
        Task task = Task.current();
        return task != null ? processId() + "@" + task.process().name() : runtime.getName();
    }

    private static int processId() {
        long fingerprint =
                ProcessEntropy.of(Objects.requireNonNull(Task.current())).fingerprint();
        return 1 + Math.floorMod(fingerprint, MAX_PID);
    }
}

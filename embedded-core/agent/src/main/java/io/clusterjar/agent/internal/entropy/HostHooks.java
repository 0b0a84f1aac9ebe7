package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import java.io.File;
import java.io.IOException;
import java.lang.management.RuntimeMXBean;
import java.nio.file.FileStore;
import java.util.Objects;

/**
 * Replaces facts about the machine that reach the network. Applications put the process ID into lock tokens, and the
 * free memory and disk space into heartbeats and health reports.
 */
public final class HostHooks {

    /** The number of processors of every simulated machine. It determines the size of many thread pools. */
    public static final int PROCESSORS = 2;

    /** The highest process ID of Linux. */
    private static final int MAX_PID = 4_194_304;

    private static final long DISK_BYTES = 100L << 30;

    static final long HEAP_BYTES = 1L << 30;
    static final long FREE_HEAP_BYTES = 768L << 20;

    private HostHooks() {}

    public static long maxMemory(Runtime runtime) {
        return Task.current() != null ? HEAP_BYTES : runtime.maxMemory();
    }

    public static long totalMemory(Runtime runtime) {
        return Task.current() != null ? HEAP_BYTES : runtime.totalMemory();
    }

    public static long freeMemory(Runtime runtime) {
        return Task.current() != null ? FREE_HEAP_BYTES : runtime.freeMemory();
    }

    public static long storeTotalSpace(FileStore store) throws IOException {
        return Task.current() != null ? DISK_BYTES : store.getTotalSpace();
    }

    public static long storeUsableSpace(FileStore store) throws IOException {
        return Task.current() != null ? DISK_BYTES / 2 : store.getUsableSpace();
    }

    public static long storeUnallocatedSpace(FileStore store) throws IOException {
        return Task.current() != null ? DISK_BYTES / 2 : store.getUnallocatedSpace();
    }

    public static long getTotalSpace(File file) {
        return simulated(file.getTotalSpace(), DISK_BYTES);
    }

    public static long getFreeSpace(File file) {
        return Task.current() != null ? simulated(file.getTotalSpace(), DISK_BYTES / 2) : file.getFreeSpace();
    }

    public static long getUsableSpace(File file) {
        return Task.current() != null ? getFreeSpace(file) : file.getUsableSpace();
    }

    /** Keeps the size of zero that a missing file has. */
    private static long simulated(long realTotalBytes, long bytes) {
        return Task.current() != null && realTotalBytes > 0 ? bytes : realTotalBytes;
    }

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

package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The FIFO queue of notification and client reconfiguration scripts, with limits on concurrency, run time and retries.
 */
public final class ScriptQueue {
    /** Limit on queued and running scripts. The oldest one that is not running is dropped. */
    static final int MAX_QUEUE = 256;

    static final int MAX_RUNNING = 16;
    static final int MAX_RUNS = 10;
    private static final int RETRY_EXIT_CODE = 1;

    public static final class Job {
        private final List<String> args;
        private @Nullable ScriptProcess process;
        private int runs;
        /** Start time of a running job, or earliest start time of a queued one. */
        private long timeMs;

        Job(List<String> args) {
            this.args = List.copyOf(args);
        }

        /** Returns the path and arguments. */
        public List<String> args() {
            return args;
        }

        public boolean isRunning() {
            return process != null;
        }

        /** Returns the process ID, or 0 if the job is not running. */
        public long pid() {
            return process == null ? 0 : process.pid();
        }

        public int runs() {
            return runs;
        }

        /** Returns the elapsed time of a running job, or the remaining delay of a queued one. */
        public long timeMs(long nowMs) {
            return isRunning() ? nowMs - timeMs : Math.max(0, timeMs == 0 ? 0 : timeMs - nowMs);
        }
    }

    private final SentinelActions actions;
    private final SentinelTimings times;
    private final List<Job> queue = new ArrayList<>();
    private int running;

    ScriptQueue(SentinelActions actions, SentinelTimings times) {
        this.actions = actions;
        this.times = times;
    }

    public List<Job> jobs() {
        return List.copyOf(queue);
    }

    public int running() {
        return running;
    }

    void schedule(String... args) {
        queue.add(new Job(List.of(args)));
        if (queue.size() > MAX_QUEUE) {
            queue.stream().filter(job -> !job.isRunning()).findFirst().ifPresent(queue::remove);
        }
    }

    /** Starts due scripts, collects terminated ones and kills those that have timed out. */
    void advance(BiConsumer<String, String> warnings) {
        if (queue.isEmpty()) {
            return;
        }
        for (Job job : List.copyOf(queue)) {
            if (running < MAX_RUNNING && !job.isRunning() && job.timeMs <= actions.nowMs()) {
                start(job);
            }
        }
        for (Job job : List.copyOf(queue)) {
            ScriptProcess process = job.process;
            if (process != null && process.status() != ScriptProcess.Status.RUNNING) {
                onExit(job, process, warnings);
            } else if (process != null && job.timeMs(actions.nowMs()) > times.of(Timing.SCRIPT_MAX_RUNTIME)) {
                warnings.accept("-script-timeout", job.args.getFirst() + " " + process.pid());
                process.kill();
            }
        }
    }

    /** Returns the time until the next retry, 0 while a script runs or is due, or {@code Long.MAX_VALUE}. */
    long idleForMs() {
        long idleMs = Long.MAX_VALUE;
        for (Job job : queue) {
            idleMs = Math.min(idleMs, job.isRunning() ? 0 : job.timeMs(actions.nowMs()));
        }
        return idleMs;
    }

    /** Counts skipped time towards the retry delays and run times. */
    void onSkipped(long skippedMs) {
        for (Job job : queue) {
            job.timeMs = SentinelSkipping.aged(job.timeMs, skippedMs);
        }
    }

    private void start(Job job) {
        job.timeMs = actions.nowMs();
        job.runs++;
        job.process = actions.run(job.args);
        running++;
    }

    private void onExit(Job job, ScriptProcess process, BiConsumer<String, String> warnings) {
        boolean killed = process.status() == ScriptProcess.Status.KILLED;
        int code = process.exitCode();
        running--;
        job.process = null;
        if ((killed || code == RETRY_EXIT_CODE) && job.runs < MAX_RUNS) {
            job.timeMs = actions.nowMs() + (times.of(Timing.SCRIPT_RETRY_DELAY) << job.runs - 1);
            return;
        }
        if (killed || code != 0) {
            warnings.accept("-script-error", job.args.getFirst() + " " + (killed ? code + " 0" : "0 " + code));
        }
        queue.remove(job);
    }

    /** Kills the running scripts and clears the queue. */
    public void close() {
        for (Job job : queue) {
            if (job.process != null) {
                job.process.kill();
            }
        }
        queue.clear();
        running = 0;
    }
}

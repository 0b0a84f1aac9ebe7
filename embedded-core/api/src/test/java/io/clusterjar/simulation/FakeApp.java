package io.clusterjar.simulation;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.internal.simulation.app.AppProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A workload with two instances that only log the calls that they get. */
public final class FakeApp implements AppWorkload {
    /** The calls of the latest run, such as {@code 5000 app-1 pause}. */
    final List<String> calls = new ArrayList<>();

    int started;
    int ended;
    private final Workload body;

    public FakeApp(Workload body) {
        this.body = body;
    }

    @Override
    public List<String> instanceNames() {
        return List.of("app-1", "app-2");
    }

    @Override
    public void start(Run run) {
        started++;
        calls.clear();
        instanceNames()
                .forEach(name -> AppWorkload.instancesOf(run).register(name, new LoggingProcess(run, name, calls)));
        body.start(run);
    }

    @Override
    public void stop(Run run) {
        calls.add("stop");
    }

    @Override
    public void end(Run run) {
        ended++;
    }

    /** Fails the run as if a thread of this instance did. */
    public static void failIn(Run run, String instance, String invariant, String message) {
        run.shared(StringBuilder.class, StringBuilder::new).append(instance);
        run.fail(invariant, message);
    }

    private record LoggingProcess(Run run, String name, List<String> calls) implements AppProcess {
        private void log(String call) {
            calls.add(run.nowMs() + " " + name + " " + call);
        }

        @Override
        public boolean isRunning() {
            return true;
        }

        @Override
        public boolean ownsCurrentThread() {
            return name.contentEquals(run.shared(StringBuilder.class, StringBuilder::new));
        }

        @Override
        public void pause() {
            log("pause");
        }

        @Override
        public void resume() {
            log("resume");
        }

        @Override
        public void kill() {
            log("kill");
        }

        @Override
        public void start() {
            log("start");
        }

        @Override
        public void skew(Duration offset) {
            log("skew " + offset.toSeconds());
        }
    }
}

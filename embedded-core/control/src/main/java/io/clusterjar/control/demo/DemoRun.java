package io.clusterjar.control.demo;

import io.clusterjar.RedisDeployment;
import io.clusterjar.control.demo.DemoStatus.DemoStep;
import io.clusterjar.control.demo.DemoStatus.DemoVerdict;
import io.clusterjar.control.http.Router;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.DemoHolder;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One run of a demo, kept in the session of its deployment. Thread-safe: one step runs at a time, and {@link #status}
 * does not wait for it.
 */
final class DemoRun implements SessionState {
    private final Session session;
    private final Story story;
    private final List<Story.Step> steps;
    private final Stage stage;
    private final ReentrantLock stepping = new ReentrantLock();
    private volatile DemoStatus status;

    private DemoRun(Demo demo, Router router, Session session) {
        this.session = session;
        story = demo.story().get();
        steps = story.steps();
        stage = new Stage(router, session);
        List<DemoStep> pending = steps.stream()
                .map(step -> new DemoStep(step.text(), false, null, null, List.of()))
                .toList();
        status = new DemoStatus(demo.name(), demo.title(), demo.summary(), 0, pending, null);
    }

    /** Starts a demo with a frozen clock, and hands its deployment to {@code holder}. */
    static DemoRun start(Demo demo, Router router, DemoHolder holder) {
        RedisDeployment deployment = demo.start();
        Session session = new Session(deployment);
        DemoRun run;
        try {
            run = session.state(DemoRun.class, own -> new DemoRun(demo, router, own));
            run.stage.freeze();
        } catch (RuntimeException | Error e) {
            session.close();
            deployment.close();
            throw e;
        }
        holder.replace(session);
        return run;
    }

    DemoStatus status() {
        return status;
    }

    /** Runs the next step. A step that fails ends the demo with an unexpected verdict. */
    DemoStatus next() {
        if (!stepping.tryLock()) {
            throw ApiException.conflict("A step of the demo is still running");
        }
        try {
            if (status.verdict() != null) {
                throw ApiException.conflict("The demo has finished; PUT /v1/demo starts it again");
            }
            status = runStep(status.completed());
            return status;
        } finally {
            stepping.unlock();
        }
    }

    private DemoStatus runStep(int index) {
        // Counted first, because a wait that times out logs the time that it skipped.
        String interference = otherActions();
        String result;
        DemoVerdict verdict;
        try {
            result = steps.get(index).action().apply(stage);
            verdict = index == steps.size() - 1 ? verdict() : null;
        } catch (ApiException | IllegalStateException e) {
            if (session.isClosed()) {
                throw ApiException.conflict("The demo was ended while the step was running");
            }
            result = "Failed: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            verdict =
                    new DemoVerdict("The demo stopped, because step " + (index + 1) + " failed." + interference, false);
        }
        return after(index, result, verdict);
    }

    private DemoStatus after(int index, String result, @Nullable DemoVerdict verdict) {
        List<DemoStep> updated = new ArrayList<>(status.steps());
        updated.set(index, new DemoStep(steps.get(index).text(), true, result, session.timeMs(), stage.takeActions()));
        return new DemoStatus(
                status.name(), status.title(), status.summary(), index + 1, List.copyOf(updated), verdict);
    }

    private DemoVerdict verdict() {
        String outcome = story.outcome(stage);
        stage.expect(session.generation() == 0, "the deployment not to be reset");
        List<String> unmet = stage.unmetExpectations();
        if (unmet.isEmpty()) {
            return new DemoVerdict(outcome + " " + story.conclusion(), true);
        }
        return new DemoVerdict(
                outcome + " This differs from the script, which expected " + String.join("; ", unmet) + "."
                        + otherActions(),
                false);
    }

    private String otherActions() {
        long count = stage.otherActions();
        return count == 0 ? "" : " The action log has " + Stage.count(count, "action") + " that the demo did not make.";
    }
}

package io.clusterjar.control.demo;

import io.clusterjar.RedisDeployment;
import io.clusterjar.control.demo.DemoStatus.DemoStep;
import io.clusterjar.control.demo.DemoStatus.DemoVerdict;
import io.clusterjar.control.demo.DemoStatus.StepOutcome;
import io.clusterjar.control.http.Router;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.DemoHolder;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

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
                .map(step -> new DemoStep(step.text(), false, null, null, null, List.of()))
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
        } catch (ApiException | IllegalStateException e) {
            if (session.isClosed()) {
                throw ApiException.conflict("The demo was ended while the step was running");
            }
            throw e;
        } finally {
            stepping.unlock();
        }
    }

    private DemoStatus runStep(int index) {
        List<DemoStep> updated = new ArrayList<>(status.steps());
        DemoStep step = perform(steps.get(index));
        updated.set(index, step);
        DemoVerdict verdict = null;
        if (index == steps.size() - 1 || step.outcome() == StepOutcome.FAILED) {
            stage.stopWriters();
            verdict = Verdicts.of(story, stage, updated);
            List<Action> actions = new ArrayList<>(step.actions());
            actions.addAll(stage.takeActions());
            updated.set(index, new DemoStep(step.text(), true, step.outcome(), step.result(), step.timeMs(), actions));
            updated.subList(index + 1, updated.size())
                    .replaceAll(later -> new DemoStep(later.text(), false, StepOutcome.SKIPPED, null, null, List.of()));
        }
        return new DemoStatus(
                status.name(), status.title(), status.summary(), index + 1, List.copyOf(updated), verdict);
    }

    private DemoStep perform(Story.Step step) {
        StepOutcome outcome = StepOutcome.AS_SCRIPTED;
        String result;
        try {
            stage.beginStep();
            result = step.action().apply(stage);
            long others = stage.acknowledgedByNodes() - stage.acknowledged();
            if (others > 0) {
                result += " The nodes have also acknowledged " + Stage.count(others, "write") + " outside the script.";
            }
            List<String> unmet = stage.takeUnmetExpectations();
            if (!unmet.isEmpty()) {
                outcome = StepOutcome.DIFFERED;
                result = "Not as scripted: expected " + String.join("; ", unmet) + ". " + result;
            }
        } catch (ApiException | IllegalStateException e) {
            if (session.isClosed()) {
                throw e;
            }
            outcome = StepOutcome.FAILED;
            result = "Failed: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
        return new DemoStep(step.text(), true, outcome, result, session.timeMs(), stage.takeActions());
    }
}

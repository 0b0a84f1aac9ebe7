package io.clusterjar.control.demo;

import io.clusterjar.ClusterNode;
import io.clusterjar.LostWrites;
import io.clusterjar.control.demo.DemoStatus.DemoStep;
import io.clusterjar.control.demo.DemoStatus.DemoVerdict;
import io.clusterjar.control.demo.DemoStatus.StepOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Computes the verdict of a demo. Its counts come from the nodes, so they include the writes of every client. */
final class Verdicts {
    private Verdicts() {}

    /** Returns the verdict after the last or a failed step. If it is unexpected, the nodes get time to settle first. */
    static DemoVerdict of(Story story, Stage stage, List<DemoStep> steps) {
        List<String> differences = new ArrayList<>();
        List<String> differed = numbers(steps, StepOutcome.DIFFERED);
        if (!differed.isEmpty()) {
            differences.add((differed.size() == 1 ? "Step " : "Steps ") + String.join(", ", differed)
                    + " did not go as scripted.");
        }
        numbers(steps, StepOutcome.FAILED)
                .forEach(number -> differences.add("The demo stopped, because step " + number + " failed."));
        if (differences.isEmpty()) {
            String outcome = story.outcome(stage);
            List<String> unmet = stage.takeUnmetExpectations();
            if (unmet.isEmpty()) {
                return new DemoVerdict(losses(stage) + " " + outcome + " " + story.conclusion(), true);
            }
            differences.add("This differs from the script, which expected " + String.join("; ", unmet) + ".");
        }
        long otherActions = stage.otherActions();
        if (otherActions > 0) {
            differences.add(
                    "The action log has " + Stage.count(otherActions, "action") + " that the demo did not make.");
        }
        stage.settle();
        return new DemoVerdict(losses(stage) + " " + masters(stage) + " " + String.join(" ", differences), false);
    }

    private static List<String> numbers(List<DemoStep> steps, StepOutcome outcome) {
        return IntStream.range(0, steps.size())
                .filter(index -> steps.get(index).outcome() == outcome)
                .mapToObj(index -> Integer.toString(index + 1))
                .toList();
    }

    private static String losses(Stage stage) {
        LostWrites lost = stage.lostWrites();
        String count = lost.isEmpty() && lost.isComplete()
                ? "No acknowledged write was"
                : (lost.isComplete() ? "" : "At least ") + Stage.count(lost.size(), "acknowledged write");
        return count + " lost, out of " + stage.acknowledgedByNodes()
                + (stage.deployment().timeline().generation() > 0 ? " since the reset." : ".");
    }

    private static String masters(Stage stage) {
        String masters = stage.masters().stream()
                .map(ClusterNode::name)
                .map(stage::roleAndKeys)
                .collect(Collectors.joining("; "));
        return (masters.isEmpty() ? "No running master serves the demo's keys" : masters) + "."
                + (stage.deployment().isConverged() ? "" : " The nodes have not converged, so this can still change.");
    }
}

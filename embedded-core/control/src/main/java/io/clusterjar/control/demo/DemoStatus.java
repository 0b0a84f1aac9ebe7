package io.clusterjar.control.demo;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.control.session.Action;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of the running demo. */
record DemoStatus(
        @JsonPropertyDescription("The name of the demo.") String name,
        @JsonPropertyDescription("Its heading.") String title,

        @JsonPropertyDescription("What it shows, in one sentence.")
        String summary,

        @JsonPropertyDescription("The number of steps that have run.")
        int completed,

        @JsonPropertyDescription("All steps, in order.") List<DemoStep> steps,

        @JsonPropertyDescription("Null until the last step has run or a step has failed.") @Nullable
        DemoVerdict verdict) {

    enum StepOutcome {
        AS_SCRIPTED,
        DIFFERED,
        FAILED,
        SKIPPED
    }

    record DemoStep(
            @JsonPropertyDescription("One sentence of the script. It has happened only if outcome is as-scripted.")
            String text,

            @JsonPropertyDescription("Whether the step has run.")
            boolean done,

            @JsonPropertyDescription("Null while the step is pending. The steps after a failed one are skipped.")
            @Nullable
            StepOutcome outcome,

            @JsonPropertyDescription("The facts observed after the step, or null before it.") @Nullable
            String result,

            @JsonPropertyDescription("Cluster time after the step, or null before it.") @Nullable
            Long timeMs,

            @JsonPropertyDescription("The requests that the step made.")
            List<Action> actions) {}

    record DemoVerdict(
            @JsonPropertyDescription("The number of lost writes, followed by the conclusion or by what differed.")
            String text,

            @JsonPropertyDescription("Whether every step had the outcome that its text describes.")
            boolean asExpected) {}
}

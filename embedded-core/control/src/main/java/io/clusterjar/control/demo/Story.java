package io.clusterjar.control.demo;

import java.util.List;
import java.util.function.Function;

/** The script of one demo. Each run has its own instance, which keeps what earlier steps observed. */
interface Story {
    /**
     * One step.
     *
     * @param text one sentence that explains the step
     * @param action runs the step and returns the observed facts
     */
    record Step(String text, Function<Stage, String> action) {}

    List<Step> steps();

    /** Checks the final state with {@link Stage#expect}, and returns the observed outcome. */
    String outcome(Stage stage);

    /** Returns the sentence that ends the verdict if all expectations held. */
    String conclusion();
}

package io.clusterjar.control.demo;

import java.util.List;
import java.util.function.Function;

/** The script of one demo. Each run has its own instance, which keeps what earlier steps observed. */
interface Story {
    /**
     * One step.
     *
     * @param text one sentence that explains the step
     * @param action runs the step, checks every claim of the text with {@link Stage#expect}, and returns the
     *     observed facts
     */
    record Step(String text, Function<Stage, String> action) {}

    List<Step> steps();

    /**
     * Checks the final state with {@link Stage#expect}, and returns the sentence that follows the number of lost writes
     * if all expectations held. Called only if every step went as scripted.
     */
    String outcome(Stage stage);

    /** Returns the sentence that ends the verdict if all expectations held. */
    String conclusion();
}

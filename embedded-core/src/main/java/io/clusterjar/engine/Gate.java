package io.clusterjar.engine;

import io.clusterjar.engine.Check.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether a request runs, by asking every check that has something to say about such requests now, in the order
 * of their stages. It only judges: who asked it answers the client and counts.
 */
final class Gate {
    private static final Stage[] STAGES = Stage.values();

    private final @Nullable Check[] checks = new Check[STAGES.length];
    /** By stage: the flags of the requests that are asked about. */
    private final int[] concerns = new int[STAGES.length];
    /** All of them together: a request that has none of these flags passes at once. */
    private int concernsOfAll;

    /** Puts a check in its place. */
    void set(Stage stage, Check check) {
        checks[stage.ordinal()] = check;
        look();
    }

    /** What the checks go by has changed. */
    void look() {
        concernsOfAll = 0;
        for (int i = 0; i < checks.length; i++) {
            Check check = checks[i];
            concerns[i] = check == null ? Check.NONE : check.concerns();
            concernsOfAll |= concerns[i];
        }
    }

    /** Whether nobody has changed what a check goes by and kept it to himself. */
    boolean isUpToDate() {
        for (int i = 0; i < checks.length; i++) {
            Check check = checks[i];
            if (check != null && check.concerns() != concerns[i]) {
                throw new AssertionError("conditionsChanged() was not called for the check of stage " + STAGES[i]);
            }
        }
        return true;
    }

    /** Whether any check has something to say about requests with these flags now. */
    boolean concerns(int flags) {
        return (flags & concernsOfAll) != 0;
    }

    /** What the check at one stage has against {@code request}, or null. */
    @Nullable
    Refusal judge(Request request, Stage stage) {
        Check check = checks[stage.ordinal()];
        boolean asked = check != null && request.hasAny(concerns[stage.ordinal()]);
        return asked && !request.caller().isObeyed() ? check.judge(request) : null;
    }

    /** The first reason not to run {@code request}, or null. */
    @Nullable
    Refusal judge(Request request) {
        int concerned = request.flags() & concernsOfAll;
        if (concerned == 0 || request.caller().isObeyed()) {
            return null;
        }
        Check slots = checks[Stage.SLOTS.ordinal()];
        if (concerned == Request.KEYED && slots != null) {
            return slots.judge(request); // a healthy node of a cluster: no other check looks for keys
        }
        for (int i = 0; i < checks.length; i++) {
            Check check = checks[i];
            if (check != null && request.hasAny(concerns[i])) {
                Refusal refusal = check.judge(request);
                if (refusal != null) {
                    return refusal;
                }
            }
        }
        return null;
    }
}

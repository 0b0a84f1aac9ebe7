package io.clusterjar.engine;

import io.clusterjar.engine.Check.Stage;
import org.jspecify.annotations.Nullable;

/**
 * The ordered checks that decide whether a request may run. The caller writes the error reply and updates the
 * statistics.
 */
final class Gate {
    private static final Stage[] STAGES = Stage.values();

    private final @Nullable Check[] checks = new Check[STAGES.length];
    /** The cached flag mask of each stage. */
    private final int[] concerns = new int[STAGES.length];
    /** The union of all masks. A request with none of these flags passes immediately. */
    private int concernsOfAll;

    void set(Stage stage, Check check) {
        checks[stage.ordinal()] = check;
        look();
    }

    /** Reloads the cached masks. */
    void look() {
        concernsOfAll = 0;
        for (int i = 0; i < checks.length; i++) {
            Check check = checks[i];
            concerns[i] = check == null ? Check.NONE : check.concerns();
            concernsOfAll |= concerns[i];
        }
    }

    /** Asserts that the cached masks are current. */
    boolean isUpToDate() {
        for (int i = 0; i < checks.length; i++) {
            Check check = checks[i];
            if (check != null && check.concerns() != concerns[i]) {
                throw new AssertionError("conditionsChanged() was not called for the check of stage " + STAGES[i]);
            }
        }
        return true;
    }

    /** Returns true if any check currently applies to these flags. */
    boolean concerns(int flags) {
        return (flags & concernsOfAll) != 0;
    }

    /** Runs one stage. Returns the rejection or null. */
    @Nullable
    Refusal judge(Request request, Stage stage) {
        Check check = checks[stage.ordinal()];
        boolean asked = check != null && request.hasAny(concerns[stage.ordinal()]);
        return asked && !request.caller().isObeyed() ? check.judge(request) : null;
    }

    /** Returns the first rejection, or null. */
    @Nullable
    Refusal judge(Request request) {
        int concerned = request.flags() & concernsOfAll;
        if (concerned == 0 || request.caller().isObeyed()) {
            return null;
        }
        Check slots = checks[Stage.SLOTS.ordinal()];
        if (concerned == Request.KEYED && slots != null) {
            return slots.judge(request); // fast path for a healthy cluster node; no other check uses KEYED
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

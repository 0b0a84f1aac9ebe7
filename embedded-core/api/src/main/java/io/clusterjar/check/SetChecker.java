package io.clusterjar.check;

import io.clusterjar.internal.check.PerKeyChecks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A checker for grow-only sets. Every read must contain all members acknowledged before it began, and no member that
 * was never added. If a set fails the check but was also deleted, the verdict is {@link Verdict.Answer#UNKNOWN}.
 *
 * @since 0.1.0
 */
public final class SetChecker implements Checker {
    private static final int MAX_WITNESSES = 8;

    /** Creates a checker. */
    public SetChecker() {}

    @Override
    public Verdict check(History history) {
        Predicate<Kind> supported = kind -> kind == Kind.ADD || kind == Kind.MEMBERS;
        Verdict verdict = PerKeyChecks.checkEachKey(PerKeyChecks.normalize(history), supported, SetChecker::checkKey);
        return history.requireSeen("SetChecker", supported, verdict);
    }

    private static Verdict checkKey(List<Operation> operations) {
        List<Operation> adds = new ArrayList<>();
        Map<String, Operation> possible = new HashMap<>();
        for (Operation operation : operations) {
            String member = operation.argument();
            if (operation.kind() == Kind.ADD && member != null && operation.outcome() != Outcome.FAIL) {
                adds.add(operation);
                possible.merge(member, operation, (a, b) -> a.invokedNs() <= b.invokedNs() ? a : b);
            }
        }
        for (Operation read : operations) {
            if (read.kind() == Kind.MEMBERS && read.outcome() == Outcome.OK) {
                Verdict verdict = checkRead(read, adds, possible);
                if (!verdict.isPass()) {
                    return verdict;
                }
            }
        }
        return Verdict.pass();
    }

    private static Verdict checkRead(Operation read, List<Operation> adds, Map<String, Operation> possible) {
        for (String member : read.result()) {
            Operation add = possible.get(member);
            if (add == null || read.precedes(add)) {
                return Verdict.violation(
                        "set " + read.key() + " has a member that had not been added, \"" + member + "\":",
                        add == null ? List.of(read) : List.of(read, add));
            }
        }
        Set<String> members = new HashSet<>(read.result());
        List<Operation> lost = new ArrayList<>();
        for (Operation add : adds) {
            if (add.precedes(read) && !members.contains(add.argument())) {
                lost.add(add);
            }
        }
        if (lost.isEmpty()) {
            return Verdict.pass();
        }
        List<Operation> witnesses = new ArrayList<>(lost.subList(0, Math.min(MAX_WITNESSES, lost.size())));
        witnesses.add(read);
        return Verdict.violation(
                "set " + read.key() + " lost " + lost.size() + " acknowledged members of " + adds.size() + ":",
                witnesses);
    }
}

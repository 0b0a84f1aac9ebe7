package io.clusterjar.check;

import io.clusterjar.internal.check.PerKeyChecks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A checker for append-only lists. It verifies that:
 *
 * <ul>
 *   <li>a read contains every element acknowledged before it began, has no duplicates and has only appended elements;
 *   <li>non-concurrent appends appear in order;
 *   <li>each read is a prefix of every longer read.
 * </ul>
 *
 * <p>Elements must be unique within a key. If a list fails the check but was also deleted, the verdict is
 * {@link Verdict.Answer#UNKNOWN}.
 *
 * @since 0.1.0
 */
public final class ListChecker implements Checker {
    /** Creates a checker. */
    public ListChecker() {}

    @Override
    public Verdict check(History history) {
        Predicate<Kind> supported = kind -> kind == Kind.APPEND || kind == Kind.ELEMENTS;
        Verdict verdict = PerKeyChecks.checkEachKey(PerKeyChecks.normalize(history), supported, ListChecker::checkKey);
        return history.requireSeen("ListChecker", supported, verdict);
    }

    private static Verdict checkKey(List<Operation> operations) {
        Map<String, Operation> appends = new HashMap<>();
        for (Operation operation : operations) {
            String element = operation.argument();
            if (operation.kind() == Kind.APPEND && element != null && operation.outcome() != Outcome.FAIL) {
                Operation previous = appends.put(element, operation);
                if (previous != null) {
                    return Verdict.unknown("an element was appended twice; ListChecker requires unique elements:\n  "
                            + previous + "\n  " + operation);
                }
            }
        }
        Operation longest = null;
        for (Operation read : operations) {
            if (read.kind() != Kind.ELEMENTS || read.outcome() != Outcome.OK) {
                continue;
            }
            Verdict verdict = checkRead(read, operations, appends);
            if (verdict.isPass() && longest != null) {
                verdict = checkPrefix(longest, read);
            }
            if (!verdict.isPass()) {
                return verdict;
            }
            if (longest == null || read.result().size() > longest.result().size()) {
                longest = read;
            }
        }
        return Verdict.pass();
    }

    private static Verdict checkRead(Operation read, List<Operation> operations, Map<String, Operation> appends) {
        Set<String> elements = new HashSet<>();
        @Nullable Operation latest = null;
        for (String element : read.result()) {
            Operation append = appends.get(element);
            if (append == null || read.precedes(append)) {
                return violation(read, "has an element that had not been appended, \"" + element + "\"", append);
            }
            if (!elements.add(element)) {
                return violation(read, "has \"" + element + "\" twice", append);
            }
            if (latest != null && append.precedes(latest)) {
                return Verdict.violation(
                        "list " + read.key() + " is out of order: \"" + latest.argument() + "\" precedes \"" + element
                                + "\", which was acknowledged before the other append began:",
                        List.of(append, latest, read));
            }
            if (latest == null || append.invokedNs() > latest.invokedNs()) {
                latest = append;
            }
        }
        for (Operation append : operations) {
            boolean required = append.kind() == Kind.APPEND && append.outcome() == Outcome.OK && append.precedes(read);
            if (required && !elements.contains(append.argument())) {
                return violation(read, "lost \"" + append.argument() + "\", which was acknowledged", append);
            }
        }
        return Verdict.pass();
    }

    private static Verdict violation(Operation read, String problem, @Nullable Operation append) {
        return Verdict.violation(
                "list " + read.key() + " " + problem + ":", append == null ? List.of(read) : List.of(append, read));
    }

    private static Verdict checkPrefix(Operation a, Operation b) {
        boolean isShorter = a.result().size() <= b.result().size();
        Operation shorter = isShorter ? a : b;
        Operation longer = isShorter ? b : a;
        for (int i = 0; i < shorter.result().size(); i++) {
            if (!shorter.result().get(i).equals(longer.result().get(i))) {
                return Verdict.violation(
                        "list " + a.key() + " changed at index " + i + ", although it is append-only: \""
                                + shorter.result().get(i) + "\" and \""
                                + longer.result().get(i) + "\":",
                        List.of(a, b));
            }
        }
        return Verdict.pass();
    }
}

package io.clusterjar.assertj;

import io.clusterjar.ClientView;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.RequestPattern;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a selection of the requests in a journal. Each filter method narrows the selection and fails if no
 * request remains.
 *
 * @since 0.1.0
 */
public class RequestsAssert extends AbstractAssert<RequestsAssert, Journal> {
    private RequestPattern pattern = RequestPattern.anyRequest();
    /** The narrowed pattern, for messages only. Ordinals in {@link #pattern} count within the original selection. */
    private RequestPattern displayPattern = pattern;

    private Predicate<JournalEntry> scope = _ -> true;
    private String expected = "the nodes to have received";
    private boolean calls;

    /** Creates assertions on all requests in {@code actual}. */
    public RequestsAssert(@Nullable Journal actual) {
        super(actual, RequestsAssert.class);
    }

    /** Selects requests or, if {@code selectCalls} is true, calls made by transactions and scripts. */
    RequestsAssert select(
            RequestPattern selection, boolean selectCalls, Predicate<JournalEntry> filter, String description) {
        pattern = selection;
        displayPattern = selection;
        calls = selectCalls;
        scope = filter;
        expected = description;
        return requireNonEmpty();
    }

    /** Narrows the selection to requests with a key that matches {@code pattern}, a glob as in {@code KEYS}. */
    public RequestsAssert onKey(String pattern) {
        return narrow(current -> current.key(pattern));
    }

    /** Narrows the selection to requests with this argument, such as {@code NX}, ignoring case. */
    public RequestsAssert with(String word) {
        return narrow(current -> current.with(word));
    }

    /** Narrows the selection to requests from connections with this client name. */
    public RequestsAssert fromClient(String name) {
        return narrow(current -> current.fromClient(name));
    }

    /**
     * Narrows the selection to requests sent through {@code view}.
     *
     * @throws IllegalArgumentException if the view belongs to another deployment
     */
    public RequestsAssert from(ClientView view) {
        isNotNull();
        if (view.deployment() != actual.deployment()) {
            throw new IllegalArgumentException("view=" + view.name() + " belongs to another deployment");
        }
        return narrow(current -> current.from(view));
    }

    private RequestsAssert narrow(UnaryOperator<RequestPattern> narrower) {
        displayPattern = narrower.apply(displayPattern);
        scope = scope.and(narrower.apply(RequestPattern.anyRequest())::matches);
        return requireNonEmpty();
    }

    /** Narrows the selection to requests whose {@link JournalEntry#reply} equals {@code reply}. */
    public RequestsAssert answered(String reply) {
        scope = scope.and(entry -> entry.reply().equals(reply));
        return requireNonEmpty();
    }

    /** Verifies that exactly {@code count} requests are selected. */
    public RequestsAssert times(int count) {
        return verify(find().size() == count, count == 1 ? "once" : count + " times");
    }

    /** Verifies that exactly one request is selected. */
    public RequestsAssert once() {
        return times(1);
    }

    /** Verifies that at least {@code count} requests are selected. */
    public RequestsAssert atLeast(int count) {
        return verify(find().size() >= count, "at least " + count + " times");
    }

    /** Verifies that at most {@code count} requests are selected. */
    public RequestsAssert atMost(int count) {
        return verify(find().size() <= count, "at most " + count + " times");
    }

    private RequestsAssert requireNonEmpty() {
        if (find().isEmpty()) {
            failWithMessage("%s", JournalMessage.of(actual, expected + " " + displayPattern, List.of()));
        }
        return this;
    }

    private RequestsAssert verify(boolean condition, String expectedCount) {
        String problem = JournalMessage.droppedEntries(actual);
        if (!problem.isEmpty()) {
            failWithMessage("%s", problem);
        } else if (!condition) {
            List<JournalEntry> found = find();
            failWithMessage(
                    "%s",
                    JournalMessage.of(
                            actual,
                            expected + " " + displayPattern + " " + expectedCount + ", but it was "
                                    + (found.size() == 1 ? "once" : found.size() + " times"),
                            found));
        }
        return this;
    }

    private List<JournalEntry> find() {
        isNotNull();
        List<JournalEntry> all = calls ? actual.calls(pattern) : actual.received(pattern);
        return all.stream().filter(scope).toList();
    }
}

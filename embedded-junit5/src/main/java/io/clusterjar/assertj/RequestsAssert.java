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
    private RequestPattern told = pattern;

    private Predicate<JournalEntry> scope = entry -> true;
    private String expected = "the nodes to have received";
    private boolean calls;

    /** Creates assertions on all requests in {@code actual}. */
    public RequestsAssert(@Nullable Journal actual) {
        super(actual, RequestsAssert.class);
    }

    /** Selects requests or, if {@code selectCalls} is true, calls made by transactions and scripts. */
    RequestsAssert about(RequestPattern which, boolean ofCalls, Predicate<JournalEntry> within, String whoDidWhat) {
        pattern = which;
        told = which;
        calls = ofCalls;
        scope = within;
        expected = whoDidWhat;
        return some();
    }

    /** Narrows the selection to requests with a key that matches {@code pattern}, a glob as in {@code KEYS}. */
    public RequestsAssert onKey(String pattern) {
        return those(which -> which.key(pattern));
    }

    /** Narrows the selection to requests with this argument, such as {@code NX}, ignoring case. */
    public RequestsAssert with(String word) {
        return those(which -> which.with(word));
    }

    /** Narrows the selection to requests from connections with this client name. */
    public RequestsAssert fromClient(String name) {
        return those(which -> which.fromClient(name));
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
        return those(which -> which.from(view));
    }

    private RequestsAssert those(UnaryOperator<RequestPattern> narrower) {
        told = narrower.apply(told);
        scope = scope.and(narrower.apply(RequestPattern.anyRequest())::matches);
        return some();
    }

    /** Narrows the selection to requests whose {@link JournalEntry#reply} equals {@code reply}. */
    public RequestsAssert answered(String reply) {
        scope = scope.and(entry -> entry.reply().equals(reply));
        return some();
    }

    /** Verifies that exactly {@code count} requests are selected. */
    public RequestsAssert times(int count) {
        return holds(found().size() == count, count == 1 ? "once" : count + " times");
    }

    /** Verifies that exactly one request is selected. */
    public RequestsAssert once() {
        return times(1);
    }

    /** Verifies that at least {@code count} requests are selected. */
    public RequestsAssert atLeast(int count) {
        return holds(found().size() >= count, "at least " + count + " times");
    }

    /** Verifies that at most {@code count} requests are selected. */
    public RequestsAssert atMost(int count) {
        return holds(found().size() <= count, "at most " + count + " times");
    }

    private RequestsAssert some() {
        if (found().isEmpty()) {
            failWithMessage("%s", JournalMessage.of(actual, expected + " " + told, List.of()));
        }
        return this;
    }

    private RequestsAssert holds(boolean condition, String howOften) {
        String forgotten = JournalMessage.forgotten(actual);
        if (!forgotten.isEmpty()) {
            failWithMessage("%s", forgotten);
        } else if (!condition) {
            List<JournalEntry> found = found();
            failWithMessage(
                    "%s",
                    JournalMessage.of(
                            actual,
                            expected + " " + told + " " + howOften + ", but it was "
                                    + (found.size() == 1 ? "once" : found.size() + " times"),
                            found));
        }
        return this;
    }

    private List<JournalEntry> found() {
        isNotNull();
        List<JournalEntry> all = calls ? actual.calls(pattern) : actual.received(pattern);
        return all.stream().filter(scope).toList();
    }
}

package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.RequestPattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on the requests recorded in a journal. Failure messages list the latest requests. Assertions on counts or
 * absence fail if the journal has dropped entries.
 *
 * <pre>{@code
 * assertThat(journal).node(master).received("GET").onKey("cart:42").times(2);
 * assertThat(journal).inOrder("MULTI", "SET", "EXEC").hasNoRedirects();
 * assertThat(journal).didNotReceive(command("KEYS"));
 * }</pre>
 *
 * @since 0.1.0
 */
public class JournalAssert extends AbstractAssert<JournalAssert, Journal> {
    private static final String ALL_NODES = "the nodes";

    /** Creates chained assertions. Replaced for soft assertions. */
    Function<@Nullable Journal, RequestsAssert> requests = RequestsAssert::new;

    private Predicate<JournalEntry> scope = _ -> true;
    private String subject = ALL_NODES;

    /** Creates assertions on {@code actual}. */
    public JournalAssert(@Nullable Journal actual) {
        super(actual, JournalAssert.class);
    }

    /**
     * Restricts the following assertions to the requests that {@code node} received.
     *
     * @throws IllegalArgumentException if the node belongs to another deployment
     */
    public JournalAssert node(ClusterNode node) {
        if (node.deployment() != nonNullActual().deployment()) {
            throw new IllegalArgumentException("node=" + node.name() + " belongs to another deployment");
        }
        scope = entry -> entry.node() == node;
        subject = node.name();
        return this;
    }

    /** Verifies that any of these commands was received, and returns assertions on the matching requests. */
    public RequestsAssert received(String command, String... others) {
        return received(RequestPattern.command(command, others));
    }

    /** Verifies that a matching request was received, and returns assertions on the matching requests. */
    public RequestsAssert received(RequestPattern pattern) {
        return select(pattern, false, scope, "to have received");
    }

    /** Verifies that a transaction or script ran any of these commands, and returns assertions on those calls. */
    public RequestsAssert ran(String command, String... others) {
        return select(RequestPattern.command(command, others), true, scope, "to have run in a transaction or script");
    }

    /**
     * Verifies that a request was redirected with {@code MOVED} or {@code ASK}, and returns assertions on the
     * redirected requests.
     */
    public RequestsAssert redirects() {
        return select(RequestPattern.anyRequest(), false, scope.and(JournalEntry::isRedirect), "to have redirected");
    }

    /** Verifies that a replica served a read successfully, and returns assertions on those reads. */
    public RequestsAssert readsServedByReplicas() {
        return select(
                RequestPattern.reads(),
                false,
                scope.and(entry -> entry.isServedByReplica() && !entry.isError() && !entry.isWaiting()),
                "to have served replica reads for");
    }

    private RequestsAssert select(RequestPattern pattern, boolean calls, Predicate<JournalEntry> filter, String verb) {
        RequestsAssert found = requests.apply(actual);
        String description = descriptionText();
        return (description.isEmpty() ? found : found.as("%s", description))
                .select(pattern, calls, filter, subject + " " + verb);
    }

    /** Verifies that none of these commands was received. */
    public JournalAssert didNotReceive(String command, String... others) {
        return didNotReceive(RequestPattern.command(command, others));
    }

    /** Verifies that no matching request was received. */
    public JournalAssert didNotReceive(RequestPattern pattern) {
        return hasNone(
                nonNullActual().received(pattern).stream().filter(scope).toList(),
                subject + " not to have received " + pattern);
    }

    /** Verifies that no request was redirected. */
    public JournalAssert hasNoRedirects() {
        return hasNone(find(JournalEntry::isRedirect), subject + " to have sent no redirects");
    }

    /** Verifies that no request got an error reply. Redirects count as errors. */
    public JournalAssert hasNoErrors() {
        return hasNone(find(JournalEntry::isError), subject + " to have replied without errors");
    }

    private List<JournalEntry> find(Predicate<JournalEntry> filter) {
        return nonNullActual().received(RequestPattern.anyRequest()).stream()
                .filter(scope)
                .filter(filter)
                .toList();
    }

    private JournalAssert hasNone(List<JournalEntry> found, String expected) {
        if (!found.isEmpty()) {
            failWithMessage("%s", JournalMessage.of(nonNullActual(), expected, found));
        }
        return requireComplete();
    }

    private JournalAssert requireComplete() {
        String problem = JournalMessage.droppedEntries(nonNullActual());
        if (!problem.isEmpty()) {
            failWithMessage("%s", problem);
        }
        return this;
    }

    /** Verifies that these commands were received in this order. Other requests may occur between them. */
    public JournalAssert inOrder(String... commands) {
        return inOrder(Arrays.stream(commands).map(RequestPattern::command).toArray(RequestPattern[]::new));
    }

    /**
     * Verifies that matching requests were received in this order. Other requests may occur between them.
     * {@link RequestPattern#nth} and {@link RequestPattern#first} count from the first recorded request.
     */
    public JournalAssert inOrder(RequestPattern... patterns) {
        List<JournalEntry> all = find(_ -> true);
        List<JournalEntry> remaining = all;
        List<JournalEntry> matched = new ArrayList<>();
        for (RequestPattern pattern : patterns) {
            Set<JournalEntry> candidates = new HashSet<>(pattern.among(all));
            JournalEntry next =
                    remaining.stream().filter(candidates::contains).findFirst().orElse(null);
            if (next == null) {
                failWithMessage(
                        "%s",
                        JournalMessage.of(
                                nonNullActual(),
                                subject + " to have received " + Arrays.toString(patterns)
                                        + " in this order, but after " + matched.size() + " matches there was no "
                                        + pattern,
                                matched));
                return this;
            }
            matched.add(next);
            remaining = remaining.subList(remaining.indexOf(next) + 1, remaining.size());
        }
        return this;
    }

    private Journal nonNullActual() {
        isNotNull();
        return actual;
    }
}

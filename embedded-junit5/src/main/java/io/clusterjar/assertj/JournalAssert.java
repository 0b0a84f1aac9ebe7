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
 * Assertions about what clients asked the nodes. Each looks at what the journal has now; messages tell what it has
 * instead.
 *
 * <pre>{@code
 * assertThat(journal).node(master).received("GET").onKey("cart:42").times(2);
 * assertThat(journal).inOrder("MULTI", "SET", "EXEC").hasNoRedirects();
 * assertThat(journal).didNotReceive(command("KEYS"));
 * }</pre>
 */
public class JournalAssert extends AbstractAssert<JournalAssert, Journal> {
    private static final String ALL_NODES = "the nodes";

    /** Makes the assertions about requests that this leads to; soft ones when this is soft. */
    Function<@Nullable Journal, RequestsAssert> requests = RequestsAssert::new;

    private Predicate<JournalEntry> scope = entry -> true;
    private String who = ALL_NODES;

    /** About {@code actual}. */
    public JournalAssert(@Nullable Journal actual) {
        super(actual, JournalAssert.class);
    }

    /**
     * Restricts the following assertions to the requests that {@code node} received.
     *
     * @throws IllegalArgumentException if the node belongs to another deployment
     */
    public JournalAssert node(ClusterNode node) {
        if (node.deployment() != checked().deployment()) {
            throw new IllegalArgumentException("node=" + node.name() + " belongs to another deployment");
        }
        scope = entry -> entry.node() == node;
        who = node.name();
        return this;
    }

    // ---- what was received

    /** A client asked for one of these commands at least once; goes on with these requests. */
    public RequestsAssert received(String command, String... others) {
        return received(RequestPattern.command(command, others));
    }

    /** A client sent such a request at least once; goes on with these requests. */
    public RequestsAssert received(RequestPattern pattern) {
        return about(pattern, false, scope, "to have received");
    }

    /** A transaction or a script ran one of these commands at least once; goes on with these calls. */
    public RequestsAssert ran(String command, String... others) {
        return about(RequestPattern.command(command, others), true, scope, "to have run in a transaction or script");
    }

    /** A client was sent to another node at least once, by {@code MOVED} or {@code ASK}; goes on with these requests. */
    public RequestsAssert redirects() {
        return about(RequestPattern.anyRequest(), false, scope.and(JournalEntry::isRedirect), "to have redirected");
    }

    /** A replica answered a read without an error at least once; goes on with these requests. */
    public RequestsAssert readsServedByReplicas() {
        return about(
                RequestPattern.reads(),
                false,
                scope.and(entry -> entry.isServedByReplica() && !entry.isError() && !entry.isWaiting()),
                "to have served as replicas");
    }

    private RequestsAssert about(RequestPattern pattern, boolean calls, Predicate<JournalEntry> which, String verb) {
        RequestsAssert found = requests.apply(actual);
        String description = descriptionText();
        return (description.isEmpty() ? found : found.as("%s", description))
                .about(pattern, calls, which, who + " " + verb);
    }

    // ---- what was not

    /** No client asked for any of these commands. */
    public JournalAssert didNotReceive(String command, String... others) {
        return didNotReceive(RequestPattern.command(command, others));
    }

    /** No client sent such a request. */
    public JournalAssert didNotReceive(RequestPattern pattern) {
        return hasNone(
                checked().received(pattern).stream().filter(scope).toList(), who + " not to have received " + pattern);
    }

    /** No client was sent to another node. */
    public JournalAssert hasNoRedirects() {
        return hasNone(found(JournalEntry::isRedirect), who + " to have redirected nobody");
    }

    /** No client got an error, redirects among them. */
    public JournalAssert hasNoErrors() {
        return hasNone(found(JournalEntry::isError), who + " to have answered without errors");
    }

    private List<JournalEntry> found(Predicate<JournalEntry> which) {
        return checked().received(RequestPattern.anyRequest()).stream()
                .filter(scope)
                .filter(which)
                .toList();
    }

    private JournalAssert hasNone(List<JournalEntry> found, String expected) {
        if (!found.isEmpty()) {
            failWithMessage("%s", JournalMessage.of(checked(), expected, found));
        }
        return requireAll();
    }

    private JournalAssert requireAll() {
        String forgotten = JournalMessage.forgotten(checked());
        if (!forgotten.isEmpty()) {
            failWithMessage("%s", forgotten);
        }
        return this;
    }

    // ---- in which order

    /** Clients asked for these commands in this order, whatever they asked in between. */
    public JournalAssert inOrder(String... commands) {
        return inOrder(Arrays.stream(commands).map(RequestPattern::command).toArray(RequestPattern[]::new));
    }

    /**
     * Clients sent such requests in this order, whatever they asked in between. {@link RequestPattern#nth} and
     * {@link RequestPattern#first} count from the first request on.
     */
    public JournalAssert inOrder(RequestPattern... patterns) {
        List<JournalEntry> all = found(entry -> true);
        List<JournalEntry> left = all;
        List<JournalEntry> met = new ArrayList<>();
        for (RequestPattern pattern : patterns) {
            Set<JournalEntry> meant = new HashSet<>(pattern.among(all));
            JournalEntry next =
                    left.stream().filter(meant::contains).findFirst().orElse(null);
            if (next == null) {
                failWithMessage(
                        "%s",
                        JournalMessage.of(
                                checked(),
                                who + " to have received " + Arrays.toString(patterns) + " in this order, but after "
                                        + met.size() + " of them no " + pattern + " came",
                                met));
                return this;
            }
            met.add(next);
            left = left.subList(left.indexOf(next) + 1, left.size());
        }
        return this;
    }

    private Journal checked() {
        isNotNull();
        return actual;
    }
}

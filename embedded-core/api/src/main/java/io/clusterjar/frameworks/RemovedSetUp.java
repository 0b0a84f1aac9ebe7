package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.report.ReportText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records what cleanups have removed of the state before the first test of a deployment, or of a test class, for failure
 * reports. Only the first cleanup of each class is examined. Thread-safe.
 */
public final class RemovedSetUp {
    private static final int MAX_NAMES_PER_KIND = 2;
    private static final int MAX_NAME_CHARS = 40;

    /** Far below the number of keys that are examined, so that a count is exact. */
    private static final int MAX_COUNT = 1000;

    private final Deployment deployment;
    private final Set<SetUpItem> removedFromStart = new LinkedHashSet<>();

    /** By top-level class, because nested classes share its set-up. */
    private final Map<Class<?>, Set<SetUpItem>> removedFromClass = new HashMap<>();

    /** Null before the first test. */
    private @Nullable Set<SetUpItem> atStart;

    private @Nullable Class<?> lastClass;
    private @Nullable ClassStart pending;

    /** @param leftovers what earlier tests had left when the set-up of the class began */
    private record ClassStart(Class<?> topLevel, Set<SetUpItem> leftovers) {}

    public RemovedSetUp(RedisDeployment handle) {
        deployment = Handles.deployment(handle);
    }

    /** Called before the set-up methods of a class run. */
    public synchronized void beforeClass(Class<?> type) {
        if (atStart != null && (pending == null || pending.topLevel != type.getNestHost())) {
            pending = new ClassStart(type.getNestHost(), SetUpItem.allOf(deployment));
        }
    }

    /** Called before a test without a cleanup, with whether a later cleanup can remove a set-up. */
    public synchronized void beforeTest(Class<?> type, boolean hasSetUp) {
        if (atStart == null) {
            atStart = hasSetUp ? SetUpItem.allOf(deployment) : Set.of();
        }
        lastClass = type;
        pending = null;
    }

    /** Runs the cleanup before a test of a class. */
    public void observe(Class<?> type, Runnable cleanup) {
        Set<SetUpItem> before = beforeCleanup(type);
        cleanup.run();
        afterCleanup(type, before.isEmpty() ? List.of() : SetUpItem.missing(before, deployment));
    }

    private synchronized Set<SetUpItem> beforeCleanup(Class<?> type) {
        Set<SetUpItem> present = type == lastClass && pending == null ? Set.of() : SetUpItem.allOf(deployment);
        if (atStart == null) {
            atStart = present;
        }
        return present;
    }

    private synchronized void afterCleanup(Class<?> type, List<SetUpItem> removed) {
        for (SetUpItem item : removed) {
            if (atStart != null && atStart.contains(item)) {
                removedFromStart.add(item);
            } else if (pending != null && pending.topLevel == type.getNestHost() && !pending.leftovers.contains(item)) {
                removedFromClass
                        .computeIfAbsent(pending.topLevel, _ -> new LinkedHashSet<>())
                        .add(item);
            }
        }
        lastClass = type;
        pending = null;
    }

    /** Returns what was removed and the remedy, or no line. */
    public synchronized List<String> reportLines(Class<?> type) {
        Set<SetUpItem> removed = new LinkedHashSet<>(removedFromClass.getOrDefault(type.getNestHost(), Set.of()));
        removed.addAll(removedFromStart);
        List<String> parts = new ArrayList<>();
        for (SetUpItem.Kind kind : SetUpItem.Kind.values()) {
            List<SetUpItem> items =
                    removed.stream().filter(it -> it.kind() == kind).toList();
            if (!items.isEmpty()) {
                parts.add(kind.noun + " " + names(items));
            }
        }
        return parts.isEmpty()
                ? List.of()
                : List.of(
                        "a cleanup removed what existed before the first test: " + String.join("; ", parts),
                        "  if the test needs that, create it before each test (@BeforeEach), or use initialData or config");
    }

    private static String names(List<SetUpItem> items) {
        int more = items.size() - MAX_NAMES_PER_KIND;
        String count = more > MAX_COUNT ? "over " + MAX_COUNT : String.valueOf(more);
        return items.stream()
                .limit(MAX_NAMES_PER_KIND)
                .map(item -> ReportText.escape(new String(item.bytes(), StandardCharsets.UTF_8)))
                .map(name -> "'" + ReportText.truncate(name, MAX_NAME_CHARS) + "'")
                .collect(Collectors.joining(", ", "", more > 0 ? " and " + count + " more" : ""));
    }
}

package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs test classes that the build does not select. */
final class Cases {
    private Cases() {}

    /** Runs the classes in this order, and returns their failures. */
    static List<Throwable> failures(Class<?>... classes) {
        List<Throwable> failures = new ArrayList<>();
        for (Class<?> type : classes) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(type))
                                    .build(),
                            listener);
            TestExecutionSummary summary = listener.getSummary();
            assertThat(summary.getTestsSucceededCount() + summary.getTotalFailureCount())
                    .isPositive();
            summary.getFailures().forEach(failure -> failures.add(failure.getException()));
        }
        return failures;
    }
}

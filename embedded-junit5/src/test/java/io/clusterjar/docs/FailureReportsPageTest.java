package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.FailureReport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** Checks {@link FailureReport#attach}, which is named in {@code docs/guides/tests/troubleshooting.md}. */
class FailureReportsPageTest {
    @AutoClose
    final EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1);

    @Test
    void shouldAttachOneReportWhenCalledTwice() {
        Throwable failure = new AssertionError("the cart is empty");
        cluster.node(0).crash();

        FailureReport.attach(failure, getClass(), "keepsTheCart", cluster);

        assertThat(FailureReport.attach(failure, getClass(), "keepsTheCart", cluster))
                .isSameAs(failure);
        assertThat(failure.getSuppressed()).hasSize(1);
        assertThat(failure.getSuppressed()[0].getMessage())
                .startsWith("Redis state at test failure:")
                .contains("crash node-1", "keepsTheCart.html");
    }

    @Test
    void shouldAttachNothingWhenTheTestWasSkipped() {
        assertThat(FailureReport.attach(new TestAbortedException(), getClass(), "skipped", cluster))
                .hasNoSuppressedExceptions();
    }

    @Test
    void shouldRefuseWhenTheNameOrTheDeploymentIsMissing() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FailureReport.attach(new AssertionError(), getClass(), " ", cluster))
                .withMessageContaining("testName");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FailureReport.attach(new AssertionError(), getClass(), "test"))
                .withMessageContaining("deployments");
    }
}

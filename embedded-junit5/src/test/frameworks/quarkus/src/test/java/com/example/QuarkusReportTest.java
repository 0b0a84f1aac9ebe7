package com.example;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.FailureReport;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Fails on purpose. OtherFrameworksTest checks the report. */
@QuarkusTest
@QuarkusTestResource(RedisResource.class)
class QuarkusReportTest {
    static EmbeddedCluster cluster;

    @RegisterExtension
    static AfterTestExecutionCallback report = test -> test.getExecutionException()
            .ifPresent(failure -> FailureReport.attach(
                    failure,
                    test.getRequiredTestClass(),
                    test.getRequiredTestMethod().getName(),
                    cluster));

    @AfterEach
    void reset() {
        cluster.reset();
    }

    @Test
    void shouldFail() {
        cluster.reset();
        cluster.node("node-1").crash();
        throw new AssertionError("on purpose");
    }
}

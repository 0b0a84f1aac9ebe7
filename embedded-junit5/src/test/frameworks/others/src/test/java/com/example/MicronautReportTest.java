package com.example;

import io.clusterjar.FailureReport;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Fails on purpose. OtherFrameworksTest checks the report. */
@MicronautTest
class MicronautReportTest extends MicronautCartTest {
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
        cluster.node("node-1").crash();
        throw new AssertionError("on purpose");
    }
}

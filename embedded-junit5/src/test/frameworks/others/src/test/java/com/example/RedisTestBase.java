package com.example;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.FailureReport;
import org.testng.IInvokedMethod;
import org.testng.IInvokedMethodListener;
import org.testng.ITestResult;
import org.testng.annotations.AfterClass;
import org.testng.annotations.BeforeClass;
import org.testng.annotations.BeforeMethod;
import org.testng.annotations.Listeners;

@Listeners(RedisTestBase.Report.class)
public abstract class RedisTestBase {
    protected EmbeddedCluster cluster;

    @BeforeClass(alwaysRun = true) // also in a run by groups
    public void startRedis() {
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start();
    }

    @BeforeMethod(alwaysRun = true)
    public void resetRedis() {
        cluster.reset();
    }

    @AfterClass(alwaysRun = true)
    public void stopRedis() {
        cluster.close();
    }

    public static class Report implements IInvokedMethodListener {
        @Override
        public void afterInvocation(IInvokedMethod method, ITestResult result) {
            if (method.isTestMethod()
                    && result.getStatus() == ITestResult.FAILURE
                    && result.getInstance() instanceof RedisTestBase test) {
                FailureReport.attach(result.getThrowable(), test.getClass(), result.getName(), test.cluster);
            }
        }
    }
}

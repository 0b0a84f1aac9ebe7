package com.example;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.FailureReport;
import org.junit.rules.TestWatcher;
import org.junit.runner.Description;

public class RedisClusterRule extends TestWatcher {
    public EmbeddedCluster cluster;

    @Override
    protected void starting(Description test) {
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start();
    }

    @Override
    protected void failed(Throwable failure, Description test) {
        FailureReport.attach(failure, test.getTestClass(), test.getMethodName(), cluster);
    }

    @Override
    protected void finished(Description test) {
        cluster.close();
    }
}

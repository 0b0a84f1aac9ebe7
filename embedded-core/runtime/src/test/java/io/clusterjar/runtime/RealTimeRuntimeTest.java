package io.clusterjar.runtime;

class RealTimeRuntimeTest extends RealTimeSuite {
    @Override
    int loopCount() {
        return 1;
    }
}

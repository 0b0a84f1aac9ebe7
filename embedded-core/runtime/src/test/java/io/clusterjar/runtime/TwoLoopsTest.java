package io.clusterjar.runtime;

class TwoLoopsTest extends RealTimeSuite {
    @Override
    int loopCount() {
        return 2;
    }
}

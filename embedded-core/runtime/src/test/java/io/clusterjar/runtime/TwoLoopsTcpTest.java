package io.clusterjar.runtime;

class TwoLoopsTcpTest extends TcpSuite {
    @Override
    NodeRuntime create() {
        NodeRuntime live = new RealTimeRuntime(getClass().getSimpleName(), 42, 2);
        live.time().freeze();
        return live;
    }
}

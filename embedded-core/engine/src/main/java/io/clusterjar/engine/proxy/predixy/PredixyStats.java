package io.clusterjar.engine.proxy.predixy;

/** Proxy-wide counters for {@code INFO}. */
final class PredixyStats {
    long accepted;
    long requests;
    long responses;
    long receivedFromClients;
    long sentToServers;
    long receivedFromServers;
    long sentToClients;

    void reset() {
        accepted = 0;
        requests = 0;
        responses = 0;
        receivedFromClients = 0;
        sentToServers = 0;
        receivedFromServers = 0;
        sentToClients = 0;
    }
}

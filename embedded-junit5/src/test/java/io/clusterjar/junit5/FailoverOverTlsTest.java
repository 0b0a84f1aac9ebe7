package io.clusterjar.junit5;

import org.junit.jupiter.api.Tag;

@RedisCluster(masters = 3, replicas = 1, tls = true)
@Tag("slow")
class FailoverOverTlsTest extends FailoverWithClientsTest {}

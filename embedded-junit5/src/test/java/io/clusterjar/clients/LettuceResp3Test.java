package io.clusterjar.clients;

import io.lettuce.core.protocol.ProtocolVersion;

class LettuceResp3Test extends LettuceScenarios {
    LettuceResp3Test() {
        super(ProtocolVersion.RESP3);
    }
}

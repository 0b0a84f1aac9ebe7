package io.clusterjar.clients;

import io.lettuce.core.protocol.ProtocolVersion;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class LettuceResp2Test extends LettuceScenarios {
    LettuceResp2Test() {
        super(ProtocolVersion.RESP2);
    }
}

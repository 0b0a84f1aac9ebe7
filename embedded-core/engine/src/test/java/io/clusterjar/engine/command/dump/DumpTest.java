package io.clusterjar.engine.command.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CallFixture;
import io.clusterjar.engine.command.string.StringCommands;
import org.junit.jupiter.api.Test;

class DumpTest {
    @Test
    void shouldCompressLongStringsUnlessDisabled() {
        CallFixture node = new CallFixture(new DumpCommands(), new StringCommands());
        node.run("SET k " + "v".repeat(50));
        assertThat(node.run("DUMP k")).doesNotContain("v".repeat(50));
        node.config().set("rdbcompression", "no");
        assertThat(node.run("DUMP k")).contains("v".repeat(50));
    }
}

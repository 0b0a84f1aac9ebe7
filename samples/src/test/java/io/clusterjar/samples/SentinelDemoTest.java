package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SentinelDemoTest {
    @Test
    void shouldPrintEachStepOfTheFailover() {
        CapturedOutput printed = new CapturedOutput();

        assertThat(SentinelDemo.run(printed.stream())).isTrue();

        assertThat(printed.text())
                .containsSubsequence(
                        "SENTINEL. Shows",
                        "node-1, the master, crashes",
                        "node-1 and marks it as subjectively down [+sdown]",
                        "node-1 as objectively down [+odown]",
                        "+vote-for-leader",
                        "+elected-leader",
                        "+promoted-slave",
                        "+switch-master",
                        "node-1 has restarted and is a replica",
                        "VERDICT");
    }
}

package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ScaleDemoTest {
    @Test
    @Tag("long")
    void shouldMatchRedisFormulasWhenAClusterIsMeasured(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("scale.html");
        CapturedOutput out = new CapturedOutput();

        assertThat(ScaleDemo.run(page, List.of(6, 12, 30), out.stream())).isTrue();

        assertThat(out.text().lines().filter(line -> line.matches(" +\\d+ .*"))).hasSize(3);
        assertThat(out.text()).startsWith("SCALE. Shows").contains(page.toString(), "VERDICT");
        assertThat(Files.readString(page)).contains("<polyline class=measured").doesNotContain("NaN", "Infinity");
    }

    @Test
    void shouldSendNoMorePacketsThanPredictedWhenAClusterIsIdle() {
        ScalePoint point = ScaleDemo.measure(40);

        assertThat(point.messagesPerSecond()).isBetween(2.0, point.maxMessagesPerSecond());
    }
}

package io.clusterjar.runtime.virtualnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TcpTimeoutsTest {
    private static final long MILLI_NS = 1_000_000;

    @Test
    void shouldMatchTheLinuxTimeouts() {
        assertThat(TcpTimeouts.LINUX.timeout()).isEqualTo(Duration.ofMillis(924_600));
        assertThat(TcpTimeouts.LINUX.connectTimeoutNs()).isEqualTo(127_000 * MILLI_NS);
        assertThat(TcpTimeouts.LINUX.orphanTimeoutNs()).isEqualTo(102_200 * MILLI_NS);
        assertThat(TcpTimeouts.LINUX.withRetries(8).timeout()).isEqualTo(Duration.ofMillis(102_200));
        assertThat(TcpTimeouts.LINUX.withRetries(0).timeout()).isEqualTo(Duration.ofMillis(200));
    }

    @Test
    void shouldRetransmitWithExponentialBackoff() {
        List<Long> atMs = new ArrayList<>();
        long atNs = 0;
        while ((atNs = TcpTimeouts.LINUX.nextNs(0, atNs + 1, false)) != TcpTimeouts.NEVER) {
            atMs.add(atNs / MILLI_NS);
        }
        assertThat(atMs)
                .containsExactly(
                        200L, 600L, 1_400L, 3_000L, 6_200L, 12_600L, 25_400L, 51_000L, 102_200L, 204_600L, 324_600L,
                        444_600L, 564_600L, 684_600L, 804_600L);
    }

    @Test
    void shouldTimeOutSoonerWhenOrphaned() {
        assertThat(TcpTimeouts.LINUX.nextNs(0, 51_000 * MILLI_NS, true)).isEqualTo(51_000 * MILLI_NS);
        assertThat(TcpTimeouts.LINUX.nextNs(0, 51_000 * MILLI_NS + 1, true)).isEqualTo(TcpTimeouts.NEVER);
    }

    @Test
    void shouldTryToConnectAfterOneThreeSevenSeconds() {
        List<Long> atMs = new ArrayList<>();
        long atNs = 0;
        while ((atNs = TcpTimeouts.LINUX.nextSynNs(0, atNs + 1)) != TcpTimeouts.NEVER) {
            atMs.add(atNs / MILLI_NS);
        }
        assertThat(atMs).containsExactly(1_000L, 3_000L, 7_000L, 15_000L, 31_000L, 63_000L);
    }

    @Test
    void shouldRefuseTimesOutOfRange() {
        assertThatThrownBy(() -> new TcpTimeouts(0, 1, 1, 1, 1, 1)).hasMessageContaining("firstNs=0");
        assertThatThrownBy(() -> new TcpTimeouts(2, 1, 1, 1, 1, 1)).hasMessageContaining("longestNs=1");
        assertThatThrownBy(() -> TcpTimeouts.LINUX.withRetries(-1)).hasMessageContaining("retries=-1");
    }
}

package io.clusterjar.runtime.virtualnet;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.runtime.virtualnet.TcpState.Event;
import org.junit.jupiter.api.Test;

class TcpStateTest {
    @Test
    void shouldMatchTheTransitionTable() {
        StringBuilder table = new StringBuilder();
        for (TcpState state : TcpState.values()) {
            table.append(state);
            for (Event event : Event.values()) {
                table.append(' ').append(state.after(event));
            }
            table.append('\n');
        }
        // Columns: OPENED, CLOSE, END_SENT, OVER, POWER_LOST
        assertThat(table).hasToString("""
                CONNECTING OPEN CLOSED CONNECTING CLOSED VANISHED
                EXPECTED OPEN CLOSED EXPECTED CLOSED VANISHED
                OPEN OPEN ENDING OPEN CLOSED VANISHED
                ENDING ENDING ENDING CLOSED ENDING VANISHED
                CLOSED CLOSED CLOSED CLOSED CLOSED VANISHED
                VANISHED VANISHED VANISHED VANISHED VANISHED VANISHED
                """);
    }

    @Test
    void shouldNeverReopenFromATerminalState() {
        for (TcpState state : TcpState.values()) {
            for (Event event : Event.values()) {
                TcpState next = state.after(event);
                assertThat(state.isTerminated() && !next.isTerminated())
                        .as(state + " " + event)
                        .isFalse();
                assertThat(next.acceptsSegments() && next.isTerminated())
                        .as(next + "")
                        .isFalse();
            }
        }
    }
}

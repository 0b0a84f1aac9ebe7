package io.clusterjar.control.action;

import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Operation;
import java.time.Duration;

/** An advance of the cluster clock. */
public record Advance(Duration duration) implements Operation {
    /** Returns the statement. */
    public Code java() {
        return Code.of("#.clock().advance($);", duration);
    }

    @Override
    public Forms render() {
        return new Forms(
                "Advance the clock by " + Durations.cli(duration),
                CommandLine.of("advance", duration).text(),
                java());
    }
}

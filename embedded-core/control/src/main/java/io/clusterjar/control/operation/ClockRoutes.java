package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterClock;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.action.ClockChange;
import io.clusterjar.control.client.Writers;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Routes that read, freeze, accelerate and advance the cluster clock. */
final class ClockRoutes {

    static final Duration MAX_ADVANCE = Duration.ofDays(365);

    /** The real time after which an advance stops. Its cost grows with the number of nodes and events. */
    static final Duration MAX_ADVANCE_REAL_TIME = Duration.ofSeconds(60);

    /** An advance up to this length lets the continuous writers write on the way. */
    private static final Duration SHORT_ADVANCE = Duration.ofMinutes(10);

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ClockResult(
            @JsonPropertyDescription("The cluster's wall-clock time.")
            Instant now,

            @JsonPropertyDescription("Cluster time since the start or the last reset.")
            long timeMs,

            @JsonPropertyDescription("True if the clock moves only when it is advanced.")
            boolean frozen,

            @JsonPropertyDescription("Cluster seconds per real second while the clock is not frozen.")
            double speed,

            @JsonPropertyDescription("The recorded action, if the request changed the clock.") @Nullable
            Action action) {}

    record AdvanceClock(
            @JsonPropertyDescription("The cluster time to skip, at most 365d.")
            Duration duration) {}

    private ClockRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/v1/clock", "Returns the cluster clock")
                        .json(ClockResult.class, request -> result(request.session(), null)),
                Route.put("/v1/clock", "Freezes or unfreezes the clock, or sets its speed")
                        .json(ClockChange.class, ClockResult.class, (request, body) -> change(request.session(), body)),
                Route.post("/v1/clock/advance", "Advances the clock and runs all events that become due")
                        .slow()
                        .json(
                                AdvanceClock.class,
                                ClockResult.class,
                                (request, body) -> advance(request.session(), body.duration(), MAX_ADVANCE_REAL_TIME)));
    }

    private static ClockResult change(Session session, ClockChange body) {
        if (body.frozen() == null && body.speed() == null) {
            throw new ApiException(400, "missing-field", "frozen or `speed` is required", "frozen");
        }
        Double speed = body.speed() == null ? null : Fields.factor("speed", body.speed(), Fields.MAX_SPEED);
        ClusterClock clock = session.deployment().clock();
        if (Fields.isTrue(body.frozen())) {
            clock.freeze();
        }
        if (speed != null) {
            clock.speed(speed);
        }
        if (body.frozen() != null && !body.frozen()) {
            clock.unfreeze();
        }
        return result(session, session.actions().add(body));
    }

    static ClockResult advance(Session session, Duration duration, Duration maxRealTime) {
        Durations.atMost("duration", duration, MAX_ADVANCE);
        ClusterClock clock = session.deployment().clock();
        Instant start = clock.now();
        boolean stopped = duration.compareTo(SHORT_ADVANCE) <= 0
                ? !Writers.of(session).tryAdvance(duration, maxRealTime)
                : !clock.tryAdvance(duration, maxRealTime);
        Duration passed = stopped ? Duration.between(start, clock.now()) : duration;
        Action action = session.actions().add(new Advance(passed)); // also after a failure, for the replay
        if (stopped) {
            throw new ApiException(
                    409,
                    "timeout",
                    "The clock advanced by only " + Durations.cli(passed) + " of " + Durations.cli(duration)
                            + " within the limit of " + Durations.cli(maxRealTime) + " of real time",
                    "duration");
        }
        return result(session, action);
    }

    private static ClockResult result(Session session, @Nullable Action action) {
        ClusterClock clock = session.deployment().clock();
        return new ClockResult(clock.now(), session.timeMs(), clock.isFrozen(), clock.speed(), action);
    }
}

package io.clusterjar.spring;

import io.clusterjar.edge.EdgeRedis;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/** Reports the application as live or ready only while its edge machine is, too. Spring Boot's probes read it. */
final class EdgeAvailability extends ApplicationAvailabilityBean {
    private final EdgeRedis edge;

    EdgeAvailability(EdgeRedis edge) {
        this.edge = edge;
    }

    @Override
    public <S extends AvailabilityState> @Nullable S getState(Class<S> type) {
        S own = super.getState(type);
        if (own == LivenessState.CORRECT && !edge.health().isLive()) {
            return type.cast(LivenessState.BROKEN);
        }
        if (own == ReadinessState.ACCEPTING_TRAFFIC && !edge.health().isReady()) {
            return type.cast(ReadinessState.REFUSING_TRAFFIC);
        }
        return own;
    }
}

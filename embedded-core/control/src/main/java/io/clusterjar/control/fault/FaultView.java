package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.MessageFault;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RequestFault;
import io.clusterjar.control.session.Code;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An active fault in a response. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FaultView(
        @JsonPropertyDescription("Unique within the deployment, and not reused after a reset.")
        long id,

        @JsonPropertyDescription("The kind of fault.") ActiveFault.Kind kind,

        @JsonPropertyDescription("The fault in the text form, with the names of its targets.")
        String description,

        @JsonPropertyDescription("The first group, or the node of a node fault. Empty for all; * means all clients.")
        List<String> a,

        @JsonPropertyDescription("The second group. Empty for all other endpoints, and for a node fault.")
        List<String> b,

        @JsonPropertyDescription("The cluster time of the injection.")
        long sinceMs,

        @JsonPropertyDescription("True if only the traffic from a to b is affected.")
        boolean oneWay,

        @JsonPropertyDescription("The affected types of traffic. Empty for a node fault.")
        List<Plane> planes,

        @JsonPropertyDescription("The requests or bus messages that have matched.") @Nullable
        Long matched,

        @JsonPropertyDescription("The requests to which the effect was applied.") @Nullable
        Long acted,

        @JsonPropertyDescription("The bus messages that are currently held.") @Nullable
        Integer held,

        @JsonPropertyDescription("The step at which a migration is held.") @Nullable
        MigrationStep step) {

    /** Returns the active faults of a deployment, oldest first. */
    public static List<FaultView> of(RedisDeployment deployment) {
        return listed(deployment).map(FaultView::of).toList();
    }

    /** Omits a freeze and a speed, which belong to the clock resource. */
    static Stream<ActiveFault> listed(RedisDeployment deployment) {
        return deployment.activeFaults().stream()
                .filter(fault -> fault.kind() != ActiveFault.Kind.FREEZE && fault.kind() != ActiveFault.Kind.SPEED);
    }

    /** Returns the view of an injected fault, or null if it has already ended. */
    public static @Nullable FaultView of(RedisDeployment deployment, Fault fault) {
        return deployment.activeFault(fault).map(FaultView::of).orElse(null);
    }

    /** Returns the variable of the fault in generated Java. */
    public Code.Variable variable() {
        return Code.Variable.ofFault(id);
    }

    /** Returns the view of one fault. */
    public static FaultView of(ActiveFault fault) {
        Optional<RequestFault> requests = fault.as(RequestFault.class);
        return new FaultView(
                fault.id(),
                fault.kind(),
                fault.description(),
                fault.sideA(),
                fault.sideB(),
                fault.startTime().toMillis(),
                fault.isOneWay(),
                List.copyOf(fault.planes()),
                requests.map(RequestFault::matched)
                        .or(() -> fault.as(MessageFault.class).map(MessageFault::matched))
                        .orElse(null),
                requests.map(RequestFault::acted).orElse(null),
                fault.as(HeldMessages.class).map(HeldMessages::held).orElse(null),
                MigrationStep.of(fault).orElse(null));
    }
}

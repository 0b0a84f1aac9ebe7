package io.clusterjar.control.session;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * A request that changed the deployment or waited for it, with its Java and command-line equivalents.
 *
 * @param operation the value from which the texts were rendered; not part of the JSON
 */
public record Action(
        @JsonPropertyDescription("Increases with every action, also across resets.")
        long id,

        @JsonPropertyDescription("Cluster time since the start or the last reset.")
        long timeMs,

        @JsonPropertyDescription("What the action did.") String description,

        @JsonPropertyDescription("The equivalent Java statements.")
        String java,

        @JsonPropertyDescription("The equivalent command line.")
        String cli,

        @JsonIgnore Operation operation) {}

package io.clusterjar.control.session;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/**
 * A request that changed the deployment or waited for it, with its Java and command-line equivalents.
 *
 * @param imports the classes that {@code java} needs, by qualified name; not part of the JSON
 * @param helpers the source of the methods that {@code java} calls; not part of the JSON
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

        @JsonIgnore List<String> imports,
        @JsonIgnore List<String> helpers) {
    /** Copies the lists. */
    public Action {
        imports = List.copyOf(imports);
        helpers = List.copyOf(helpers);
    }
}

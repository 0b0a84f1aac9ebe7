package io.clusterjar.control.session;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The response of a request that has no other result than its action. */
public record ActionResult(
        @JsonPropertyDescription("The recorded action.") Action action) {}

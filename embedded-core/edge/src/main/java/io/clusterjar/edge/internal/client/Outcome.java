package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.protocol.RespValue;
import org.jspecify.annotations.Nullable;

/** What {@link SessionPool#execute} would have returned or thrown for one command of a batch. One of them is null. */
public record Outcome(@Nullable RespValue reply, @Nullable Exception failure) {}

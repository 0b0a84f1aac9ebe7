package io.clusterjar.internal.settings;

import io.clusterjar.ExternalData;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A builder's engine options. Unset options are read from system properties at the start.
 *
 * @param engine the engine, or null if unset
 * @param addresses the addresses of external servers, or empty if unset
 * @param data the permitted changes to external servers, or null if unset
 * @param version the requested server version, or null if there is no request
 */
public record EngineOptions(
        @Nullable NodeEngine engine,
        List<String> addresses,
        @Nullable ExternalData data,
        @Nullable ServerVersion version) {
    public static final EngineOptions DEFAULT = new EngineOptions(null, List.of(), null, null);

    public EngineOptions withEngine(NodeEngine newEngine) {
        return new EngineOptions(newEngine, addresses, data, version);
    }

    public EngineOptions withVersion(@Nullable ServerVersion newVersion) {
        return new EngineOptions(engine, addresses, data, newVersion);
    }

    /** Returns the configured engine, or else the current value of the system property. */
    public NodeEngine resolve() {
        return engine != null ? engine : SystemSettings.findEnum(NodeEngine.PROPERTY, NodeEngine.EMBEDDED);
    }
}

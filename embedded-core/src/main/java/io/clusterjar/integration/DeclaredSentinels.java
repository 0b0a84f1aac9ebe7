package io.clusterjar.integration;

import io.clusterjar.EmbeddedSentinelBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What annotations say of sentinels and whom they watch.
 *
 * @param masters their names
 * @param replicas of each master
 * @param sentinels how many
 * @param quorum how many have to agree that a master is down; 0 for more than half of them
 * @param downAfter after how long a server counts as down; null for what the configuration says
 * @param config options of every sentinel, names in lower case
 * @param port of the first sentinel; 0 to have free ones chosen
 */
public record DeclaredSentinels(
        List<String> masters,
        int replicas,
        int sentinels,
        int quorum,
        @Nullable Duration downAfter,
        Map<String, String> config,
        int port) {
    /**
     * Reads attributes as annotations have them.
     *
     * @param downAfter as {@link AttributeText#duration} reads it, or empty
     */
    public static DeclaredSentinels of(
            String[] masters, int replicas, int sentinels, int quorum, String downAfter, String[] config, int port) {
        return new DeclaredSentinels(
                List.of(masters),
                replicas,
                sentinels,
                quorum,
                downAfter.isBlank() ? null : AttributeText.duration("downAfter", downAfter),
                AttributeText.parameters("sentinelConfig", config),
                port);
    }

    void applyTo(EmbeddedSentinelBuilder builder) {
        builder.masters(masters.toArray(new String[0])).replicas(replicas).sentinels(sentinels);
        if (quorum != 0) {
            builder.quorum(quorum);
        }
        config.forEach(builder::sentinelConfig);
        if (downAfter != null) {
            builder.downAfter(downAfter);
        }
        if (port != 0) {
            builder.sentinelPort(port);
        }
    }
}

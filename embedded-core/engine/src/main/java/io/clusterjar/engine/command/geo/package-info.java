/**
 * Geospatial commands on sorted sets whose scores are geohashes, dispatched by {@link GeoCommands}. Must not depend on
 * connections.
 */
@NullMarked
package io.clusterjar.engine.command.geo;

import org.jspecify.annotations.NullMarked;

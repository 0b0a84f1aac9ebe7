package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the geospatial commands. */
enum GeoCommand implements CommandDefinition {
    GEOADD,
    GEODIST,
    GEOHASH,
    GEOPOS,
    GEORADIUS,
    GEORADIUS_RO,
    GEORADIUSBYMEMBER,
    GEORADIUSBYMEMBER_RO,
    GEOSEARCH,
    GEOSEARCHSTORE
}

package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the geospatial commands. */
public final class GeoCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return GeoCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((GeoCommand) definition) {
            case GEOADD -> GeoAdd.run(call);
            case GEODIST -> GeoReads.distance(call);
            case GEOHASH -> GeoReads.hash(call);
            case GEOPOS -> GeoReads.position(call);
            case GEORADIUS -> GeoSearch.run(call, SearchForm.RADIUS);
            case GEORADIUS_RO -> GeoSearch.run(call, SearchForm.RADIUS_RO);
            case GEORADIUSBYMEMBER -> GeoSearch.run(call, SearchForm.RADIUS_BY_MEMBER);
            case GEORADIUSBYMEMBER_RO -> GeoSearch.run(call, SearchForm.RADIUS_BY_MEMBER_RO);
            case GEOSEARCH -> GeoSearch.run(call, SearchForm.SEARCH);
            case GEOSEARCHSTORE -> GeoSearch.run(call, SearchForm.SEARCH_STORE);
        };
    }
}

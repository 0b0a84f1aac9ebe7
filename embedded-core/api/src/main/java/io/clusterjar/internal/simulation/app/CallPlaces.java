package io.clusterjar.internal.simulation.app;

import java.util.HashMap;
import java.util.Map;

/**
 * Groups the calls of a run into places, and lets a seed select places. The fewer calls a place has had,
 * compared with the others, the more seeds select it.
 *
 * <p>The selection is a hash of the seed and the place. It hardly depends on other faults, which lets a plan shrink.
 * Used only by the thread that has control.
 */
final class CallPlaces {
    /** Further places of a verb count as one, so that keys such as {@code user:NAME} do not displace all others. */
    private static final int MAX_PER_COMMAND = 12;

    private static final int MAX_PER_SQL_VERB = 256;

    /** The sum over equally common places. About half of the seeds select none of them, and remain for a rare one. */
    private static final double TOTAL_CHANCE = 0.9;

    /** Lets a request pass the first call of a rare path, so that its later calls are hit too. */
    private static final double MAX_CHANCE = 0.35;

    private final Map<String, Map<String, Integer>> countsByVerb = new HashMap<>();
    private int places;
    private long calls;

    /** Counts a call, and returns its place. */
    CallPlace visit(CallText call) {
        String verb = call.protocol() + " " + call.verb();
        Map<String, Integer> counts = countsByVerb.computeIfAbsent(verb, _ -> new HashMap<>());
        int limit = call.protocol() == CallText.Protocol.SQL ? MAX_PER_SQL_VERB : MAX_PER_COMMAND;
        String own = call.place();
        boolean isDistinct = counts.size() < limit || counts.containsKey(own);
        String name = isDistinct ? own : verb;
        int count = counts.merge(name, 1, Integer::sum);
        places += count == 1 ? 1 : 0;
        double rarity = StrictMath.sqrt((double) ++calls / places / count);
        return new CallPlace(
                name,
                isDistinct ? call.pattern() : call.verb() + "*",
                Math.min(MAX_CHANCE, rarity * TOTAL_CHANCE / (places + 1)));
    }
}

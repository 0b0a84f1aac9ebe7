package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The faults that delay or fail the look-ups of host names by the endpoints of a network. Thread-safe. */
public final class NameFaults {
    /**
     * What happens to a look-up.
     *
     * @param delayNs the network time until its answer
     * @param fails true if the answer has no address
     */
    public record Effect(long delayNs, boolean fails) {}

    private record Rule(String endpoint, String glob, Effect effect) {}

    private final List<Rule> rules = new CopyOnWriteArrayList<>();

    NameFaults() {}

    /** Affects an endpoint's look-ups of the names that match a glob, ignoring case, until {@link #remove}. */
    public void add(String endpoint, String glob, Effect effect) {
        rules.add(new Rule(endpoint, glob, effect));
    }

    /** Reverts one {@link #add} with equal arguments. */
    public void remove(String endpoint, String glob, Effect effect) {
        rules.remove(new Rule(endpoint, glob, effect));
    }

    /** Returns the combined effect of the current faults: the longest delay, and a failure if any of them fails. */
    public Effect effectOn(String endpoint, String name) {
        long delayNs = 0;
        boolean fails = false;
        for (Rule rule : rules) {
            if (rule.endpoint.equals(endpoint) && Glob.matches(Bytes.utf8(rule.glob), Bytes.utf8(name), true)) {
                delayNs = Math.max(delayNs, rule.effect.delayNs);
                fails |= rule.effect.fails;
            }
        }
        return new Effect(delayNs, fails);
    }
}

package io.clusterjar.internal.simulation.app;

import io.clusterjar.Fault;
import io.clusterjar.Moment;
import io.clusterjar.RequestFault;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The request faults of the simulated database. Used only by the thread that has control. */
public final class SqlFaults {
    /**
     * What the server does with one request.
     *
     * @param delay the additional time before it executes
     * @param dropsRequest true to close the connection instead of executing it
     * @param dropsReply true to execute it, and close the connection instead of replying
     */
    public record Effect(Duration delay, boolean dropsRequest, boolean dropsReply) {
        public static final Effect NONE = new Effect(Duration.ZERO, false, false);
    }

    private final Deployment deployment;
    private final List<Rule> rules = new ArrayList<>();

    SqlFaults(Deployment deployment) {
        this.deployment = deployment;
    }

    /** Injects a request fault whose target is the database. */
    public Fault inject(FaultValue fault) {
        Rule rule = deployment.faultRegistry().inject(fault, null, () -> new Rule(fault));
        rules.add(rule);
        return rule;
    }

    /**
     * Counts a request for each fault that it matches, and returns the effect of the oldest one that applies.
     *
     * @param verb the first word of the statement
     * @param writes true for a statement that is not a query, and for the end of a transaction that contains one
     */
    public Effect intercept(String client, String verb, boolean writes) {
        Effect effect = null;
        for (Rule rule : List.copyOf(rules)) {
            if (rule.matches(client, verb, writes) && rule.count() && effect == null) {
                effect = rule.effect();
                rule.acted++;
                deployment.instances().coverage().onFaultMet();
            }
        }
        return effect == null ? Effect.NONE : effect;
    }

    private final class Rule implements RequestFault {
        private final FaultValue value;
        private long matches;
        private long acted;
        private volatile boolean active = true;

        Rule(FaultValue value) {
            this.value = value;
        }

        boolean matches(String client, String verb, boolean writes) {
            return (!value.has("client") || value.text("client").equals(client))
                    && (!value.has("access") || value.text("access").equals("writes") == writes)
                    && (!value.has("commands")
                            || value.list("commands", String.class).stream().anyMatch(verb::equalsIgnoreCase));
        }

        /** Counts a match, and returns true if the fault applies to it. The last such match ends the fault. */
        boolean count() {
            matches++;
            String limit = value.has("nth") ? "nth" : "first";
            if (value.has(limit) && matches == value.integer(limit)) {
                close();
                return true;
            }
            return !value.has("nth");
        }

        Effect effect() {
            if (value.has("delay")) {
                return new Effect(value.duration("delay"), false, false);
            }
            boolean before = value.get("drop", Moment.class) == Moment.BEFORE_COMMAND;
            return new Effect(Duration.ZERO, before, !before);
        }

        @Override
        public long matched() {
            return matches;
        }

        @Override
        public long acted() {
            return acted;
        }

        @Override
        public boolean isActive() {
            return active && !deployment.launcher().isClosed();
        }

        @Override
        public void close() {
            if (isActive()) {
                active = false;
                rules.remove(this);
                deployment.faultRegistry().remove(this);
            }
        }

        @Override
        public String description() {
            return value.toString();
        }

        @Override
        public String toString() {
            return value.toString();
        }
    }
}

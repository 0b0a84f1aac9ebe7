package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.LinkCut;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The combined fault rules and message filters of one link or connection. A healthy one has no instance. */
public final class LinkConditions {
    private final LinkRule[] rules;
    private final InjectedFault[] faults;
    private final MessageFilter[] filters;

    /** Creates the conditions; {@code faults} holds the source of each rule, in the same order. */
    LinkConditions(List<LinkRule> rules, List<InjectedFault> faults, List<MessageFilter> filters) {
        this.rules = rules.toArray(new LinkRule[0]);
        this.faults = faults.toArray(new InjectedFault[0]);
        this.filters = filters.toArray(new MessageFilter[0]);
    }

    /** Returns the most severe cut at {@code nowNs}, or null. */
    public @Nullable LinkCut cut(long nowNs) {
        LinkCut worst = null;
        for (LinkRule rule : rules) {
            LinkCut cut = rule.cut(nowNs);
            if (cut != null && (worst == null || cut.compareTo(worst) > 0)) {
                worst = cut;
            }
        }
        return worst;
    }

    /** Returns the fault that causes the most severe cut at {@code nowNs}, or null. */
    @Nullable
    InjectedFault cuttingFault(long nowNs) {
        LinkCut worst = cut(nowNs);
        for (int i = 0; i < rules.length; i++) {
            if (worst != null && rules[i].cut(nowNs) == worst) {
                return faults[i];
            }
        }
        return null;
    }

    /** Returns true if the link is cut until a fault is healed. */
    public boolean isCutUntilHealed(long nowNs) {
        return cut(nowNs) != null && cutEndsNs(nowNs) == LinkRule.NEVER;
    }

    /** Returns the sum of {@link LinkRule#stallNs}, or {@link LinkRule#NEVER} if a filter stops the bus heartbeats. */
    public long stallNs() {
        long sumNs = 0;
        for (LinkRule rule : rules) {
            sumNs += Math.min(rule.stallNs(), LinkRule.NEVER - sumNs);
        }
        return stops(BusMessage.PING) && stops(BusMessage.PONG) ? LinkRule.NEVER : sumNs;
    }

    private boolean stops(int busType) {
        for (MessageFilter filter : filters) {
            if (filter.stops(BusMessage.headerOf(busType))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the time at which the current cut may expire, or {@link LinkRule#NEVER}. */
    long cutEndsNs(long nowNs) {
        long endNs = nowNs;
        for (LinkRule rule : rules) {
            if (rule.cut(nowNs) != null) {
                endNs = Math.max(endNs, rule.cutEndsNs(nowNs));
            }
        }
        return endNs;
    }

    /** Returns the delay that each rule adds to a segment sent now. */
    long[] delaysNs(int lengthBytes, long nowNs) {
        long[] delaysNs = new long[rules.length];
        for (int i = 0; i < rules.length; i++) {
            delaysNs[i] = Math.max(0, rules[i].delayNs(lengthBytes, nowNs));
        }
        return delaysNs;
    }

    /** Sums delays computed under the {@code former} conditions, omitting faults that have since been healed. */
    long delayNs(LinkConditions former, long[] delaysNs) {
        long delayNs = 0;
        for (int i = 0; i < delaysNs.length; i++) {
            if (former == this || has(former.faults[i])) {
                delayNs += delaysNs[i];
            }
        }
        return delayNs;
    }

    /** Returns the earliest time at which all rules allow more data. */
    long nextPieceNs() {
        long nextNs = Long.MIN_VALUE;
        for (LinkRule rule : rules) {
            nextNs = Math.max(nextNs, rule.nextPieceNs());
        }
        return nextNs;
    }

    /** Returns the most bytes that all rules allow at once, or 0 if the connection must be closed. */
    long maxPieceBytes() {
        long maxBytes = Long.MAX_VALUE;
        for (LinkRule rule : rules) {
            maxBytes = Math.min(maxBytes, rule.maxPieceBytes());
        }
        return maxBytes;
    }

    void onDelivered(int lengthBytes, long nowNs) {
        for (LinkRule rule : rules) {
            rule.onDelivered(lengthBytes, nowNs);
        }
    }

    void onKeepAlive(LinkId link, long idleNs, long nowNs) {
        for (LinkRule rule : rules) {
            rule.onKeepAlive(link, idleNs, nowNs);
        }
    }

    /** Returns the time at which the connection is dropped if it stays idle, or {@link LinkRule#NEVER}. */
    long dropAtNs() {
        long atNs = LinkRule.NEVER;
        for (LinkRule rule : rules) {
            atNs = Math.min(atNs, rule.dropAtNs());
        }
        return atNs;
    }

    private boolean has(InjectedFault fault) {
        for (InjectedFault active : faults) {
            if (active == fault) {
                return true;
            }
        }
        return false;
    }

    boolean hasFilters() {
        return filters.length > 0;
    }

    MessageFilter[] filters() {
        return filters;
    }
}

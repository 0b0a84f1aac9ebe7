package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.time.RandomSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A fault that applies a rule to links. It creates the rule of each link on first use, under the network's lock. */
final class LinkFault extends RegisteredFault {
    final LinkRule.Factory factory;
    /** Null if the fault affects all connections. */
    final @Nullable ConnectionShare share;

    private final VirtualNetwork network;
    private final RandomSource random;
    private final long startNs;
    private final Map<LinkId, LinkRule> rules = new HashMap<>();

    LinkFault(
            VirtualNetwork network,
            Links links,
            double share,
            LinkRule.Factory factory,
            String description,
            RandomSource random,
            long startNs) {
        super(links, description);
        this.network = network;
        this.factory = factory;
        this.random = random;
        this.share = share < 1 ? new ConnectionShare(share, random) : null;
        this.startNs = startNs;
    }

    /** A fault on a share of the connections does not affect the link as a whole, such as its listener. */
    boolean affects(LinkId link, @Nullable Object connection) {
        return share == null || connection != null && share.includes(link, connection);
    }

    LinkRule ruleOf(LinkId link) {
        LinkRule rule = rules.get(link);
        if (rule == null) {
            rule = factory.forLink(link, random.fork(link.toString()), startNs);
            rules.put(link, rule);
        }
        return rule;
    }

    @Override
    public void close() {
        network.remove(this);
    }
}

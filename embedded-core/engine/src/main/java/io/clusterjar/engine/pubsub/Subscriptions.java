package io.clusterjar.engine.pubsub;

import io.clusterjar.engine.core.Connection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one client, in subscription order. */
public final class Subscriptions {
    final Set<String> channels = new LinkedHashSet<>();
    final Set<String> patterns = new LinkedHashSet<>();
    final Set<String> shardChannels = new LinkedHashSet<>();

    Subscriptions() {}

    /** Returns the client's subscriptions, or null if it has never had any. */
    public static @Nullable Subscriptions of(Connection client) {
        return client.attached(Subscriptions.class);
    }

    public int channelCount() {
        return channels.size();
    }

    public int patternCount() {
        return patterns.size();
    }

    public int shardChannelCount() {
        return shardChannels.size();
    }

    /** Returns true if the predicate accepts every subscription. Its second argument is true for a pattern. */
    public boolean allMatch(BiPredicate<String, Boolean> test) {
        return patterns.stream().allMatch(pattern -> test.test(pattern, true))
                && channels.stream().allMatch(channel -> test.test(channel, false))
                && shardChannels.stream().allMatch(channel -> test.test(channel, false));
    }

    int count() {
        return channels.size() + patterns.size() + shardChannels.size();
    }
}

package io.clusterjar.engine.pubsub;

import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.UsedMemory;
import io.clusterjar.engine.notification.Publisher;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.RedisSizes;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The subscription registry of one node. A message goes to channel subscribers first and then to pattern subscribers,
 * each in subscription order. Used on the node's thread only.
 */
public final class PubSub implements Publisher, UsedMemory.ClientState {
    /** The table entry and the subscriber list of a channel or pattern in Redis. */
    private static final int ENTRY_BYTES = 104;
    /** The entry of one client in that list. */
    private static final int SUBSCRIBER_BYTES = 24;

    private final boolean sharesNames;
    private final Map<String, Set<Connection>> channels = new LinkedHashMap<>();
    private final Map<String, Set<Connection>> shardChannels = new LinkedHashMap<>();
    /** An index of {@link #shardChannels} by slot, because a node can lose thousands of slots at once. */
    private final Map<Integer, Set<String>> shardChannelsBySlot = new LinkedHashMap<>();

    private final Map<String, PatternSubscribers> patterns = new LinkedHashMap<>();
    private @Nullable ClusterPublisher cluster;
    private long redisBytes;

    private record PatternSubscribers(byte[] pattern, Set<Connection> clients) {}

    public PubSub(ServerProfile profile) {
        sharesNames = profile.has(AdminFeature.SHARED_CHANNEL_NAMES);
    }

    /** Sets the cluster transport. Without one, messages stay on this node. */
    public void setClusterPublisher(ClusterPublisher publisher) {
        cluster = publisher;
    }

    // ---- messages

    @Override
    public int publish(byte[] channel, byte[] message) {
        return publish(channel, _ -> message);
    }

    /** Publishes like {@link #publish(byte[], byte[])}, with a separate message for each client. */
    public int publish(byte[] channel, Function<Connection, byte[]> message) {
        int count = 0;
        Set<Connection> clients = channels.isEmpty() ? null : channels.get(Bytes.text(channel));
        if (clients != null) {
            for (Connection client : clients) {
                writeMessage(client, "message", channel, message.apply(client));
            }
            count = clients.size();
        }
        for (PatternSubscribers subscribers : patterns.values()) {
            if (Glob.matches(subscribers.pattern, channel)) {
                for (Connection client : subscribers.clients) {
                    writePatternMessage(client, subscribers.pattern, channel, message.apply(client));
                }
                count += subscribers.clients.size();
            }
        }
        return count;
    }

    /** Delivers a message to local subscribers of a shard channel and returns their number. */
    public int publishToShard(byte[] channel, byte[] message) {
        Set<Connection> clients = shardChannels.get(Bytes.text(channel));
        if (clients == null) {
            return 0;
        }
        for (Connection client : clients) {
            writeMessage(client, "smessage", channel, message);
        }
        return clients.size();
    }

    /** Implements {@code PUBLISH}. Returns the number of local receivers. */
    int publishAndBroadcast(byte[] channel, byte[] message) {
        int count = publish(channel, message);
        ClusterPublisher others = cluster;
        if (others != null) {
            others.broadcast(channel, message);
        }
        return count;
    }

    /** Implements {@code SPUBLISH}. Returns the number of local receivers. */
    int publishAndBroadcastToShard(byte[] channel, byte[] message) {
        int count = publishToShard(channel, message);
        ClusterPublisher others = cluster;
        if (others != null) {
            others.broadcastToShard(channel, message);
        }
        return count;
    }

    private static void writeMessage(Connection client, String kind, byte[] channel, byte[] message) {
        RespWriter out = client.pushOut();
        out.push(3);
        out.bulk(kind);
        out.bulk(channel);
        out.bulk(message);
    }

    private static void writePatternMessage(Connection client, byte[] pattern, byte[] channel, byte[] message) {
        RespWriter out = client.pushOut();
        out.push(4);
        out.bulk("pmessage");
        out.bulk(pattern);
        out.bulk(channel);
        out.bulk(message);
    }

    // ---- subscriptions

    /** Returns true if a message on {@code channel} would reach a local client that matches {@code filter}. */
    public boolean hasReceiver(String channel, Predicate<Connection> filter) {
        if (channels.getOrDefault(channel, Set.of()).stream().anyMatch(filter)) {
            return true;
        }
        byte[] name = Bytes.latin1(channel);
        return patterns.values().stream()
                .anyMatch(subscribers -> Glob.matches(subscribers.pattern, name)
                        && subscribers.clients.stream().anyMatch(filter));
    }

    void subscribe(Connection client, Kind kind, byte[] name, RespWriter out) {
        String text = Bytes.text(name);
        Subscriptions subscriptions = subscriptionsOf(client);
        if (kind.of(subscriptions).add(text)) {
            Set<Connection> clients = clients(kind, text, name);
            redisBytes += subscriptionBytes(kind, text, clients.isEmpty());
            clients.add(client);
        }
        confirm(client, subscriptions, kind.verb, name, kind, out);
    }

    void unsubscribe(Connection client, Kind kind, byte[] name, RespWriter out) {
        Subscriptions subscriptions = subscriptionsOf(client);
        remove(client, subscriptions, kind, Bytes.text(name));
        confirm(client, subscriptions, kind.unsubscribeVerb, name, kind, out);
    }

    void unsubscribeAll(Connection client, Kind kind, RespWriter out) {
        Subscriptions subscriptions = subscriptionsOf(client);
        if (kind.of(subscriptions).isEmpty()) {
            confirm(client, subscriptions, kind.unsubscribeVerb, null, kind, out);
            return;
        }
        for (String name : new ArrayList<>(kind.of(subscriptions))) {
            unsubscribe(client, kind, Bytes.latin1(name), out);
        }
    }

    /** Removes all subscriptions of a closed or reset client, without confirmations. */
    public void removeClient(Connection client) {
        Subscriptions subscriptions = Subscriptions.of(client);
        if (subscriptions == null) {
            return;
        }
        for (Kind kind : Kind.values()) {
            for (String name : new ArrayList<>(kind.of(subscriptions))) {
                remove(client, subscriptions, kind, name);
            }
        }
        client.setSubscriptions(0);
    }

    /** Unsubscribes all clients from the shard channels of a slot that this node has lost, and notifies them. */
    public void dropShardChannels(int slot) {
        Set<String> lost = shardChannels.isEmpty() ? null : shardChannelsBySlot.get(slot);
        if (lost == null) {
            return;
        }
        for (String text : new ArrayList<>(lost)) {
            byte[] name = Bytes.latin1(text);
            for (Connection client : new ArrayList<>(clients(Kind.SHARD_CHANNEL, text, name))) {
                unsubscribe(client, Kind.SHARD_CHANNEL, name, client.pushOut());
            }
        }
    }

    private Subscriptions subscriptionsOf(Connection client) {
        Subscriptions subscriptions = Subscriptions.of(client);
        if (subscriptions == null) {
            subscriptions = client.attach(Subscriptions.class, Subscriptions::new);
            client.onClosed(() -> removeClient(client));
        }
        return subscriptions;
    }

    private Set<Connection> clients(Kind kind, String text, byte[] name) {
        return switch (kind) {
            case CHANNEL -> channels.computeIfAbsent(text, _ -> new LinkedHashSet<>());
            case SHARD_CHANNEL ->
                shardChannels.computeIfAbsent(text, _ -> {
                    shardChannelsBySlot
                            .computeIfAbsent(Slots.slotOf(name), _ -> new LinkedHashSet<>())
                            .add(text);
                    return new LinkedHashSet<>();
                });
            case PATTERN ->
                patterns.computeIfAbsent(text, _ -> new PatternSubscribers(name, new LinkedHashSet<>())).clients;
        };
    }

    private void remove(Connection client, Subscriptions subscriptions, Kind kind, String name) {
        if (!kind.of(subscriptions).remove(name)) {
            return;
        }
        Set<Connection> clients = clients(kind, name, Bytes.latin1(name));
        clients.remove(client);
        redisBytes -= subscriptionBytes(kind, name, clients.isEmpty());
        if (clients.isEmpty()) {
            switch (kind) {
                case CHANNEL -> channels.remove(name);
                case SHARD_CHANNEL -> removeShardChannel(name);
                case PATTERN -> patterns.remove(name);
            }
        }
    }

    private long subscriptionBytes(Kind kind, String name, boolean onlySubscriber) {
        boolean ownName = onlySubscriber || !sharesNames || kind == Kind.PATTERN;
        return SUBSCRIBER_BYTES + (onlySubscriber ? ENTRY_BYTES : 0) + (ownName ? RedisSizes.string(name.length()) : 0);
    }

    private void removeShardChannel(String name) {
        shardChannels.remove(name);
        int slot = Slots.slotOf(Bytes.latin1(name));
        Set<String> sameSlot = shardChannelsBySlot.get(slot);
        if (sameSlot != null && sameSlot.remove(name) && sameSlot.isEmpty()) {
            shardChannelsBySlot.remove(slot);
        }
    }

    private static void confirm(
            Connection client,
            Subscriptions subscriptions,
            String verb,
            byte @Nullable [] name,
            Kind kind,
            RespWriter out) {
        client.setSubscriptions(subscriptions.count());
        out.push(3);
        out.bulk(verb);
        if (name == null) {
            out.nullBulk();
        } else {
            out.bulk(name);
        }
        out.integer(
                kind == Kind.SHARD_CHANNEL
                        ? subscriptions.shardChannels.size()
                        : subscriptions.channels.size() + (long) subscriptions.patterns.size());
    }

    // ---- introspection

    @Override
    public long redisBytes() {
        return redisBytes;
    }

    /** Returns the channels with subscribers, in order of first subscription. */
    public List<String> channels() {
        return List.copyOf(channels.keySet());
    }

    /** Returns the shard channels with subscribers, in order of first subscription. */
    public List<String> shardChannels() {
        return List.copyOf(shardChannels.keySet());
    }

    public int patternCount() {
        return patterns.size();
    }

    public int channelCount() {
        return channels.size();
    }

    public int shardChannelCount() {
        return shardChannels.size();
    }

    /** Returns the number of channel and pattern subscriptions that a message would reach. */
    int receiverCount(byte[] channel) {
        int count = subscribers(Bytes.text(channel));
        for (PatternSubscribers subscribers : patterns.values()) {
            count += Glob.matches(subscribers.pattern, channel) ? subscribers.clients.size() : 0;
        }
        return count;
    }

    int subscribers(String channel) {
        Set<Connection> clients = channels.get(channel);
        return clients == null ? 0 : clients.size();
    }

    int shardSubscribers(String channel) {
        Set<Connection> clients = shardChannels.get(channel);
        return clients == null ? 0 : clients.size();
    }

    enum Kind {
        CHANNEL("subscribe", "unsubscribe"),
        PATTERN("psubscribe", "punsubscribe"),
        SHARD_CHANNEL("ssubscribe", "sunsubscribe");

        private final String verb;
        private final String unsubscribeVerb;

        Kind(String verb, String unsubscribeVerb) {
            this.verb = verb;
            this.unsubscribeVerb = unsubscribeVerb;
        }

        private Set<String> of(Subscriptions subscriptions) {
            return switch (this) {
                case CHANNEL -> subscriptions.channels;
                case PATTERN -> subscriptions.patterns;
                case SHARD_CHANNEL -> subscriptions.shardChannels;
            };
        }
    }
}

package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.redisson.api.RPatternTopic;
import org.redisson.api.RReliableTopic;
import org.redisson.api.RStream;
import org.redisson.api.RTopic;
import org.redisson.api.stream.StreamAddArgs;
import org.redisson.api.stream.StreamCreateGroupArgs;
import org.redisson.api.stream.StreamMessageId;
import org.redisson.api.stream.StreamReadGroupArgs;

/** Tests of Redisson's topics, reliable topics and stream consumer groups. */
interface MessagingCases extends RedissonFixture {
    @Test
    default void shouldDeliverToAllListenersOfATopic() {
        RTopic topic = redisson().getTopic("news:sport");
        RPatternTopic all = redisson().getPatternTopic("news:*");
        List<String> received = new CopyOnWriteArrayList<>();
        int listener = topic.addListener(String.class, (channel, message) -> received.add(message));
        int listenerOfAll =
                all.addListener(String.class, (pattern, channel, message) -> received.add(channel + " " + message));

        assertThat(topic.publish("goal")).isPositive();
        redis().await().until("both have heard", () -> received.size() == 2);
        assertThat(received).containsExactlyInAnyOrder("goal", "news:sport goal");

        topic.removeListener(listener);
        all.removeListener(listenerOfAll);
        assertThat(topic.publish("nobody hears")).isZero();
    }

    @Test
    default void shouldKeepTheMessagesOfAReliableTopicUntilAllHaveReadThem() {
        RReliableTopic topic = redisson().getReliableTopic("reliable");
        List<String> first = new CopyOnWriteArrayList<>();
        List<String> second = new CopyOnWriteArrayList<>();
        topic.addListener(String.class, (channel, message) -> first.add(message));
        topic.addListener(String.class, (channel, message) -> second.add(message));

        assertThat(topic.publish("one")).isEqualTo(1);
        redis().clock().advance(Duration.ofMillis(1)); // Redisson does not trim entries that share a millisecond
        topic.publish("two");

        redis().await().until("both have read", () -> first.size() == 2 && second.size() == 2);
        assertThat(first).containsExactly("one", "two");
        assertThat(second).containsExactly("one", "two");
        redis().await().until("what all have read is gone", () -> topic.size() == 0);
        topic.removeAllListeners();
    }

    @Test
    default void shouldDeliverEachStreamEntryToOneConsumerOfAGroup() {
        RStream<String, Integer> stream = redisson().getStream("stream");
        stream.createGroup(
                StreamCreateGroupArgs.name("group").id(StreamMessageId.ALL).makeStream());
        StreamMessageId one = stream.add(StreamAddArgs.entry("order", 1));
        StreamMessageId two = stream.add(StreamAddArgs.entry("order", 2));

        assertThat(stream.readGroup(
                        "group", "ann", StreamReadGroupArgs.neverDelivered().count(1)))
                .isEqualTo(Map.of(one, Map.of("order", 1)));
        assertThat(stream.readGroup("group", "bob", StreamReadGroupArgs.neverDelivered()))
                .isEqualTo(Map.of(two, Map.of("order", 2)));
        assertThat(stream.ack("group", one)).isEqualTo(1);

        assertThat(stream.getPendingInfo("group").getConsumerNames()).isEqualTo(Map.of("bob", 1L));
        assertThat(stream.getPendingInfo("group").getLowestId()).isEqualTo(two);
    }
}

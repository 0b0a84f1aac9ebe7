package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import java.time.Instant;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.events.SessionExpiredEvent;

/** Runs unmodified Spring Integration locks, ShedLock and Spring Session. */
class LockAndSessionLibrariesTest {
    private final List<Object> events = new CopyOnWriteArrayList<>();
    private final RedisMessageListenerContainer messages = new RedisMessageListenerContainer();
    private EmbeddedRedis redis;
    private LettuceConnectionFactory connections;

    @BeforeEach
    void start() {
        redis = EmbeddedRedis.builder().config("notify-keyspace-events", "Egx").start();
        connections = new LettuceConnectionFactory("127.0.0.1", redis.port());
        connections.afterPropertiesSet();
        connections.start();
    }

    @AfterEach
    void close() {
        messages.stop();
        connections.destroy();
        redis.close();
    }

    @Test
    void shouldLockWithTheRegistryOfSpringIntegration() {
        RedisLockRegistry firstRegistry = new RedisLockRegistry(connections, "locks", Duration.ofMinutes(10));
        RedisLockRegistry secondRegistry = new RedisLockRegistry(connections, "locks", Duration.ofMinutes(10));
        Lock lock = firstRegistry.obtain("order");
        Lock same = secondRegistry.obtain("order");
        assertThat(lock.tryLock()).isTrue();
        assertThat(same.tryLock()).isFalse();
        lock.unlock();
        assertThat(same.tryLock()).isTrue();

        redis.clock().advance(Duration.ofMinutes(11));

        assertThat(lock.tryLock()).isTrue();
        assertThatThrownBy(same::unlock).isInstanceOf(ConcurrentModificationException.class);
        lock.unlock();
        firstRegistry.destroy();
        secondRegistry.destroy();
    }

    @Test
    void shouldLetOneOfManyRunATaskWithShedLock() {
        RedisLockProvider provider = new RedisLockProvider(connections);
        LockConfiguration nightly =
                new LockConfiguration(Instant.now(), "nightly", Duration.ofMinutes(10), Duration.ZERO);
        Optional<SimpleLock> lock = provider.lock(nightly);
        assertThat(lock).isPresent();
        assertThat(provider.lock(nightly)).isEmpty();
        lock.orElseThrow().unlock();
        assertThat(provider.lock(nightly)).isPresent();

        redis.clock().advance(Duration.ofMinutes(11)); // the holder never unlocks, as if it had crashed

        assertThat(provider.lock(nightly)).isPresent();
    }

    /** Starts a repository that adds its events to {@link #events}. */
    private RedisIndexedSessionRepository startSessions() {
        RedisTemplate<String, Object> template = new RedisTemplate<>();
        template.setKeySerializer(RedisSerializer.string());
        template.setHashKeySerializer(RedisSerializer.string());
        template.setConnectionFactory(connections);
        template.afterPropertiesSet();
        RedisIndexedSessionRepository sessions = new RedisIndexedSessionRepository(template);
        sessions.setApplicationEventPublisher(events::add);
        messages.setConnectionFactory(connections);
        messages.addMessageListener(sessions, new PatternTopic("__keyevent@0__:expired"));
        messages.setMaxSubscriptionRegistrationWaitingTime(60_000);
        messages.afterPropertiesSet();
        messages.start();
        return sessions;
    }

    @Test
    void shouldFindAndEndSessionsOfSpringSession() {
        RedisIndexedSessionRepository sessions = startSessions();
        String id = login(sessions, "ann");
        login(sessions, "bob");
        assertThat(sessions.findByPrincipalName("ann")).containsOnlyKeys(id);

        redis.clock().advance(Duration.ofMinutes(31));

        redis.await().until("both sessions have ended", () -> events.size() == 2);
        assertThat(events).hasOnlyElementsOfType(SessionExpiredEvent.class);
        assertThat(sessions.findByPrincipalName("ann")).isEmpty();
    }

    @Test
    @Tag("slow")
    void shouldPublishEveryExpiryWhenADayPassesInSteps() {
        RedisIndexedSessionRepository sessions = startSessions();
        for (int user = 0; user < 10; user++) {
            login(sessions, "user-" + user);
        }

        for (int minutes = 0; minutes < 24 * 60; minutes += 2) {
            redis.clock().advance(Duration.ofMinutes(2));
            List<?> live = (List<?>) redis.client().execute("KEYS", "spring:session:sessions:expires:*");
            redis.await().until("the listener has caught up", () -> events.size() + live.size() == 10);
        }

        assertThat(events).hasSize(10).hasOnlyElementsOfType(SessionExpiredEvent.class);
    }

    private static <S extends Session> String login(FindByIndexNameSessionRepository<S> sessions, String name) {
        S session = sessions.createSession();
        session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, name);
        sessions.save(session);
        return session.getId();
    }
}

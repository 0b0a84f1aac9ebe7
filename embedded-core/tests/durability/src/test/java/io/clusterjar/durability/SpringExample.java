package io.clusterjar.durability;

import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.Outbox;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;

/** A machine from the {@code clusterjar.edge.*} properties, with Spring Data Redis and the machine's beans. */
record SpringExample(ApplicationContext context) implements Example {
    @EnableAutoConfiguration
    static class Shop {}

    public static void main(String[] args) {
        String[] properties = Stream.of(args)
                .map(flag -> flag.replaceFirst("^--config=", "--config.").replaceFirst("--", "clusterjar.edge."))
                .toArray(String[]::new);
        Requests.serve(() -> new SpringExample(new SpringApplicationBuilder(Shop.class)
                .properties(properties)
                .properties("spring.data.redis.timeout=2s") // Lettuce would wait a minute for a silent machine
                .run()));
    }

    @Override
    public void write(String key, String member) {
        context.getBean(StringRedisTemplate.class).opsForSet().add(key, member);
    }

    @Override
    public void writeWithEvent(String key, String member) {
        context.getBean(EdgeClient.class).withEvent(Map.of("id", member)).execute("SADD", key, member);
    }

    @Override
    public void addEvent(String id) {
        context.getBean(Outbox.class).add(Map.of("id", id));
    }

    @Override
    public Collection<String> members(String key) {
        return Objects.requireNonNull(
                context.getBean(StringRedisTemplate.class).opsForSet().members(key));
    }
}

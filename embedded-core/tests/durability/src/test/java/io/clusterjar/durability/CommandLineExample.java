package io.clusterjar.durability;

import io.clusterjar.cli.Main;
import io.clusterjar.cli.support.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.UnifiedJedis;

/** A command of {@code clusterjar.jar}, with Jedis and {@code edge add-event} as its clients. They share one JVM. */
final class CommandLineExample implements Example {
    private final HostAndPort address;
    private final boolean isSite;
    private final List<String> login;
    private final JedisClientConfig config;

    private CommandLineExample(Flags flags) {
        address = new HostAndPort(flags.has("bind") ? flags.get("bind") : "127.0.0.1", Host.PORT);
        isSite = flags.has("peers");
        boolean hasPassword = flags.has("password") || flags.has("requirepass");
        login = hasPassword ? List.of("--member-password=" + Host.PASSWORD) : List.of();
        config = DefaultJedisClientConfig.builder()
                .password(hasPassword ? Host.PASSWORD : null)
                .build();
    }

    public static void main(String[] args) {
        String[] words = args[0].equals("server") ? asDirectives(args) : args;
        new Thread(() -> Main.main(words)).start();
        Requests.serve(() -> new CommandLineExample(new Flags(args)));
    }

    /** As in {@code redis-server}, the name and the value of an option are separate arguments. */
    private static String[] asDirectives(String[] args) {
        return Stream.of(args)
                .flatMap(argument -> Stream.of(argument.split("=", 2)))
                .toArray(String[]::new);
    }

    @Override
    public void write(String key, String member) {
        try (UnifiedJedis redis = connect()) {
            redis.sadd(key, member);
        }
    }

    @Override
    public void writeWithEvent(String key, String member) {
        throw new UnsupportedOperationException("The command line cannot queue an event with a write");
    }

    @Override
    public void addEvent(String id) {
        List<String> words = new ArrayList<>(List.of("edge", "add-event", "id=" + id, "--member=" + address));
        words.addAll(login);
        Context context = new Context(System.err, System.err, Map.of(), false, new CountDownLatch(1));
        int exitCode = Main.run(context, words.toArray(String[]::new));
        if (exitCode != 0) {
            throw new IllegalStateException("add-event has exited with " + exitCode);
        }
    }

    @Override
    public Collection<String> members(String key) {
        try (UnifiedJedis redis = connect()) {
            return redis.smembers(key);
        }
    }

    @Override
    public Collection<String> events(String stream) {
        try (UnifiedJedis redis = connect()) {
            return redis.xrange(stream, "-", "+").stream()
                    .map(entry -> String.valueOf(entry.getFields().get("id")))
                    .toList();
        }
    }

    private UnifiedJedis connect() {
        return isSite
                ? RedisClusterClient.builder()
                        .nodes(Set.of(address))
                        .clientConfig(config)
                        .build()
                : RedisClient.builder()
                        .hostAndPort(address)
                        .clientConfig(config)
                        .build();
    }
}

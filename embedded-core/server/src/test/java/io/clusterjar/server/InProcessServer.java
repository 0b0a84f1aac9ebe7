package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import redis.clients.jedis.Jedis;

/** A server or sentinel that is started from a configuration file inside the test's JVM. */
record InProcessServer(ServerRunner server, int port, ByteArrayOutputStream output) implements AutoCloseable {
    static InProcessServer redis(Path file) {
        return start(file, false);
    }

    static InProcessServer sentinel(Path file) {
        return start(file, true);
    }

    private static InProcessServer start(Path file, boolean sentinel) {
        ServerConfig config = ServerConfig.redisDefaults(ServerProfile.REDIS_7_2);
        config.setLenient(true);
        config.set(ConfigKey.BIND, "127.0.0.1");
        ServerConfReader directives = new ServerConfReader(config, file.resolveSibling(""), sentinel);
        directives.read(file);
        config.filePath(file.toString());
        config.set(ConfigKey.DIR, directives.directory().toString());
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ServerLog log = new ServerLog(1, new PrintStream(output, true, StandardCharsets.UTF_8));
        ServerRunner server = sentinel
                ? SentinelRunner.start(config, directives.directory(), file, directives.sentinelLines(), log)
                : RedisRunner.start(config, directives.directory(), log);
        server.load();
        return new InProcessServer(server, config.integer(ConfigKey.PORT), output);
    }

    Jedis client() {
        return ForkedServer.client(port);
    }

    String log() {
        return output.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.close();
    }
}

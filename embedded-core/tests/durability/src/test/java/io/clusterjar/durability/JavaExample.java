package io.clusterjar.durability;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A machine from the builder, with its in-process client. */
record JavaExample(EdgeRedis edge) implements Example {
    public static void main(String[] args) {
        Flags flags = new Flags(args);
        EdgeRedisBuilder builder = EdgeRedis.builder(Path.of(flags.get("directory")));
        if (flags.has("peers")) {
            builder.bind(flags.get("bind"))
                    .port(Host.PORT)
                    .password(flags.get("password"))
                    .config("cluster-bus-port-protected-mode", "no")
                    .peers(flags.get("peers").split(",", -1));
        }
        if (flags.has("outbox")) {
            String host = flags.get("outbox").replace(":" + Host.PORT, "");
            Upstream central = Upstream.at(host, Host.PORT).password(flags.get("outbox-password"));
            builder.outbox(central, flags.get("outbox-stream"));
        }
        Requests.serve(() -> new JavaExample(builder.start()));
    }

    @Override
    public void write(String key, String member) {
        edge.client().execute("SADD", key, member);
    }

    @Override
    public void writeWithEvent(String key, String member) {
        edge.client().withEvent(Map.of("id", member)).execute("SADD", key, member);
    }

    @Override
    public void addEvent(String id) {
        edge.outbox().add(Map.of("id", id));
    }

    @Override
    public Collection<String> members(String key) {
        List<?> members = (List<?>) Objects.requireNonNull(edge.client().execute("SMEMBERS", key));
        return members.stream().map(String::valueOf).toList();
    }
}

package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.port.net.Address;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of a pool's {@code servers} list: {@code host:port:weight name}.
 *
 * @param weight the relative share of keys; at least 1
 * @param name the name used by ketama and in the statistics
 */
public record BackendConfig(Address address, int weight, String name) {
    /** Memcached's default port, which ketama omits from server names. */
    private static final int MEMCACHED_PORT = 11211;

    private static final Pattern FORM =
            Pattern.compile("(?<host>[^ ]+):(?<port>[^: ]*):(?<weight>[^: ]*)( (?<name>[^ ]+)?)?");

    static BackendConfig parse(String text) {
        if (text.startsWith("/")) {
            throw new IllegalArgumentException("servers: " + text + " is a Unix socket; only host:port is supported");
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "servers: " + text + " is not of the form \"hostname:port:weight [name]\"");
        }
        int port = PoolDirectives.number("port of servers: " + text, parts.group("port"), 1, Address.MAX_PORT);
        int weight = PoolDirectives.number("weight of servers: " + text, parts.group("weight"), 1, Integer.MAX_VALUE);
        Address address = new Address(parts.group("host"), port);
        String name = parts.group("name");
        return new BackendConfig(
                address, weight, name != null ? name : port == MEMCACHED_PORT ? address.host() : address.toString());
    }
}

package io.clusterjar.proxy.twemproxy;

import io.clusterjar.net.Address;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server of a pool, as {@code servers} has it: {@code host:port:weight name}.
 *
 * @param address where it is
 * @param weight its share of the keys, 1 or more
 * @param name what ketama and the statistics know it by
 */
public record BackendConfig(Address address, int weight, String name) {
    /** Memcached's port: ketama of old left it out. */
    private static final int NAMELESS_PORT = 11211;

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
        int port = Directives.number("port of servers: " + text, parts.group("port"), 1, Address.MAX_PORT);
        int weight = Directives.number("weight of servers: " + text, parts.group("weight"), 1, Integer.MAX_VALUE);
        Address address = new Address(parts.group("host"), port);
        String name = parts.group("name");
        return new BackendConfig(
                address, weight, name != null ? name : port == NAMELESS_PORT ? address.host() : address.toString());
    }
}

package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LocalHosts;
import io.clusterjar.engine.util.IpLiterals;
import java.util.function.UnaryOperator;

/** Translates the {@code host port} pairs in Sentinel event messages. */
final class EventAddresses {
    private EventAddresses() {}

    static String translate(String message, LocalHosts names, UnaryOperator<Address> mapping) {
        String[] tokens = message.split(" ", -1);
        boolean changed = false;
        for (int i = 0; i + 1 < tokens.length; i++) {
            if (tokens[i + 1].matches("[0-9]{1,5}")
                    && (IpLiterals.isScopedLiteral(tokens[i]) || names.contains(tokens[i]))) {
                int port = Integer.parseInt(tokens[i + 1]);
                if (port <= Address.MAX_PORT) {
                    Address original = new Address(tokens[i], port);
                    Address mapped = mapping.apply(original);
                    changed |= !mapped.equals(original);
                    tokens[i] = mapped.host();
                    tokens[i + 1] = Integer.toString(mapped.port());
                }
            }
        }
        return changed ? String.join(" ", tokens) : message;
    }
}

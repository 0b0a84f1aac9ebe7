package io.clusterjar.sentinel;

import io.clusterjar.net.Address;
import io.clusterjar.sentinel.brain.InstanceAddress;
import java.util.function.UnaryOperator;

/** Translates the {@code host port} pairs in Sentinel event messages. */
final class EventText {
    private EventText() {}

    static String translate(String message, UnaryOperator<Address> seen) {
        String[] words = message.split(" ", -1);
        boolean changed = false;
        for (int i = 0; i + 1 < words.length; i++) {
            if (words[i + 1].matches("[0-9]{1,5}") && InstanceAddress.isLiteral(words[i])) {
                int port = Integer.parseInt(words[i + 1]);
                if (port <= Address.MAX_PORT) {
                    Address there = new Address(words[i], port);
                    Address here = seen.apply(there);
                    changed |= !here.equals(there);
                    words[i] = here.host();
                    words[i + 1] = Integer.toString(here.port());
                }
            }
        }
        return changed ? String.join(" ", words) : message;
    }
}

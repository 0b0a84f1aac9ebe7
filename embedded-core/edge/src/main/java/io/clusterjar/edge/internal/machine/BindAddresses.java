package io.clusterjar.edge.internal.machine;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/** Classifies the value of the parameter {@code bind}. */
public final class BindAddresses {
    private BindAddresses() {}

    /** Returns true if another host may reach one of the addresses. It resolves names, and can therefore block. */
    public static boolean areExposed(String bind) {
        return Arrays.stream(bind.split(" ", -1))
                .anyMatch(entry -> !entry.isEmpty() && !isLoopback(entry.startsWith("-") ? entry.substring(1) : entry));
    }

    private static boolean isLoopback(String host) {
        try {
            return !host.contains("*") && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false; // it may resolve to any address later
        }
    }
}

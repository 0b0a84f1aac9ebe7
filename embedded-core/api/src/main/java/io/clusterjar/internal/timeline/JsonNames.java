package io.clusterjar.internal.timeline;

import java.util.Locale;

/** Converts enum constants and endpoints to their JSON names. */
final class JsonNames {
    private static final String CLIENT = "client:";

    private JsonNames() {}

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the lane name of a network endpoint. */
    static String ofEndpoint(String endpoint) {
        return endpoint.startsWith(CLIENT) ? endpoint.substring(CLIENT.length()) : endpoint;
    }
}

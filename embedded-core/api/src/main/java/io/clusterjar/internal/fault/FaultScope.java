package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.Links;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kind of a registered fault and the endpoints that it affects.
 *
 * @param a see {@link ActiveFault#sideA}
 * @param b see {@link ActiveFault#sideB}
 * @param links the affected links, or null if this is not a link, message or request fault
 */
public record FaultScope(
        ActiveFault.Kind kind,
        List<String> a,
        List<String> b,
        @Nullable Links links) {
    /** Returns the scope of a fault that affects these nodes, or the whole deployment if there are none. */
    public static FaultScope ofNodes(ActiveFault.Kind kind, List<String> nodes) {
        return new FaultScope(kind, nodes, List.of(), null);
    }

    /** Returns the scope of a link, message or request fault. */
    public static FaultScope ofLinks(ActiveFault.Kind kind, Links links) {
        return new FaultScope(kind, names(links.from()), names(links.to()), links);
    }

    private static List<String> names(Endpoints endpoints) {
        return endpoints.isAllBut()
                ? List.of()
                : endpoints.names().stream().map(FaultScope::publicName).toList();
    }

    /** Returns the name that the API uses for an endpoint of the virtual network. */
    public static String publicName(String endpoint) {
        String prefix = ViewPorts.endpoint("");
        return endpoint.startsWith(prefix) ? endpoint.substring(prefix.length()) : endpoint;
    }
}

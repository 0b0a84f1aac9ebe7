package io.clusterjar.internal.fault;

import io.clusterjar.Moment;
import io.clusterjar.RedisError;
import io.clusterjar.engine.client.JavaReplyEncoder;
import io.clusterjar.engine.intercept.RequestAction;
import io.clusterjar.engine.intercept.RequestFilter;
import io.clusterjar.engine.intercept.RequestPhase;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.deployment.CommandNames;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultArgumentException;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.RequestParameters;
import io.clusterjar.internal.launch.RequestRuleRegistry;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.Links;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Installs request faults, whose selectors must be resolved, and converts between them and the engine's filters. */
public record RequestFaults(Deployment deployment) {
    /** Returns the arguments that match the requests of a filter, from number {@code first} to {@code last}. */
    public static Map<String, @Nullable Object> matchOf(RequestFilter filter, long first, long last) {
        Map<String, @Nullable Object> match = new HashMap<>();
        match.put("nodes", orNull(List.copyOf(filter.nodes())));
        match.put(
                "commands",
                orNull(filter.commands().stream()
                        .map(name -> name.toUpperCase(Locale.ROOT))
                        .toList()));
        match.put("access", filter.access() == RequestFilter.Access.ANY ? null : filter.access() + "S");
        match.put("key", orNull(filter.keys()));
        match.put("argument", orNull(filter.args()));
        match.put("client", filter.endpoint().isEmpty() ? null : Targets.publicName(filter.endpoint()));
        match.put("clientName", filter.client().isEmpty() ? null : filter.client());
        match.put(first == last ? "nth" : "first", first != last && last == Long.MAX_VALUE ? null : last);
        return match;
    }

    private static @Nullable List<String> orNull(List<String> values) {
        return values.isEmpty() ? null : values;
    }

    private static RequestFilter filterOf(FaultValue fault) {
        return new RequestFilter(
                Set.copyOf(fault.list("commands", String.class)),
                !fault.has("access")
                        ? RequestFilter.Access.ANY
                        : fault.text("access").equals("reads") ? RequestFilter.Access.READ : RequestFilter.Access.WRITE,
                fault.list("key", String.class),
                fault.list("argument", String.class),
                fault.has("clientName") ? fault.text("clientName") : "",
                fault.has("client") ? ViewPorts.endpoint(fault.text("client")) : "",
                Set.copyOf(NetworkFaults.endpoints(fault.selector("nodes")).names()));
    }

    /** Injects a fault. It is listed with the spelling of commands and error codes that the Java API gives it. */
    public DefaultRequestFault inject(FaultValue given) {
        FaultValue fault = given.with("commands", matchOf(filterOf(given), 1, 1).get("commands"));
        if (fault.has("error")) {
            String error = fault.text("error");
            fault = fault.with(
                    "error",
                    RequestParameters.standardError(error).map(RedisError::name).orElse(error));
        }
        return inject(fault, actionOf(fault));
    }

    /** Injects a fault with an action that its arguments cannot express. */
    public DefaultRequestFault inject(FaultValue fault, RequestAction action) {
        deployment.checkOpen();
        deployment.requireEmbedded("a request fault");
        RequestFilter filter = filterOf(fault);
        FaultInjector.attribute("commands", () -> {
            CommandNames.check(filter.commands(), deployment);
            return filter;
        });
        Endpoints from = filter.endpoint().isEmpty() ? Endpoints.all() : Endpoints.of(filter.endpoint());
        Links links = Links.between(from, NetworkFaults.endpoints(fault.selector("nodes")))
                .oneWay()
                .on(StreamPlane.CLIENT);
        long first = fault.has("nth") ? fault.integer("nth") : 1;
        long last = fault.has("nth") ? first : fault.has("first") ? fault.integer("first") : Long.MAX_VALUE;
        FaultRegistry faults = deployment.faultRegistry();
        RequestRuleRegistry rules = deployment.launcher().requests();
        return faults.inject(
                fault,
                links,
                () -> new DefaultRequestFault(
                        faults, rules.addRule(filter, first, last, action, links, fault.toString())));
    }

    private RequestAction actionOf(FaultValue fault) {
        String effect = fault.type().ownParameters().stream()
                .filter(parameter -> fault.has(parameter.name()))
                .findFirst()
                .orElseThrow()
                .name();
        Object value = fault.get(effect, Object.class);
        return switch (effect) {
            case "error" ->
                new RequestAction.Reject(RequestParameters.standardError(fault.text(effect))
                        .map(RedisError::text)
                        .orElse(fault.text(effect)));
            case "delay" -> new RequestAction.Delay(fault.duration(effect).toMillis());
            case "drop" -> new RequestAction.Drop(phaseOf((Moment) value));
            case "crash" -> new RequestAction.Crash(phaseOf((Moment) value));
            case "moved", "ask" -> {
                Server node = deployment.serverRegistry().currentOrRemovedNode(value.toString());
                yield new RequestAction.Redirect(effect.toUpperCase(Locale.ROOT), node.managedNode()::address);
            }
            case "reply" -> value.equals("ok") ? new RequestAction.StubReply(out -> out.status("OK")) : reply(null);
            case "string", "integer", "array" -> reply(value);
            default ->
                throw new FaultArgumentException(
                        effect, effect + "=" + value + " only describes an effect; inject it with when(..) in Java");
        };
    }

    public static RequestPhase phaseOf(Moment moment) {
        return RequestPhase.values()[moment.ordinal()];
    }

    /** Returns the action that replies with a Java value. */
    public static RequestAction reply(@Nullable Object value) {
        JavaReplyEncoder.check(value);
        return new RequestAction.StubReply(out -> JavaReplyEncoder.write(out, value));
    }
}

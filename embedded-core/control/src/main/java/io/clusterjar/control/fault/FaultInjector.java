package io.clusterjar.control.fault;

import io.clusterjar.Fault;
import io.clusterjar.Messages;
import io.clusterjar.NodeDisk;
import io.clusterjar.RequestPattern;
import io.clusterjar.When;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Maps each kind of fault to its fields and its call of the Java API. */
final class FaultInjector {
    private static final List<String> LINK_FIELDS = List.of("a", "b", "oneWay", "planes", "share");

    private record Variant(List<String> fields, Supplier<Expression<? extends Fault>> injection) {}

    private FaultInjector() {}

    /** Validates the request and injects its fault. */
    static Expression<? extends Fault> inject(Session session, NewFault spec) {
        Variant variant = variant(session, spec);
        Fields.allowOnly(spec, "kind", spec.kind(), variant.fields());
        return variant.injection().get();
    }

    private static Variant variant(Session session, NewFault spec) {
        NetworkFaults network = new NetworkFaults(session, spec);
        NodeFaults node = new NodeFaults(session, spec);
        return switch (spec.kind()) {
            case PARTITION -> of(network::partition, "a", "b", "mode", "oneWay", "planes");
            case ISOLATE -> of(network::isolate, "a", "mode", "oneWay", "planes");
            case CUT -> link(network::cutLinks, "mode");
            case LATENCY -> link(network::latency, "latency", "jitter");
            case LOSS -> link(network::loss, "probability");
            case BANDWIDTH -> link(network::bandwidth, "bytesPerSecond");
            case FLAKY -> link(network::flaky, "up", "down");
            case SLICE -> link(network::slice, "maxBytes", "gap");
            case CLOSE_AFTER -> link(network::closeAfter, "bytes");
            case DROP_IDLE -> link(network::dropIdle, "timeout");
            case TCP_RETRIES -> of(network::tcpRetries, "retries");
            case HOLD_MESSAGES -> of(() -> network.messages().call(Messages::hold, "hold"), "a", "b", "types");
            case DROP_MESSAGES -> of(() -> network.messages().call(Messages::drop, "drop"), "a", "b", "types");
            case DUPLICATE_MESSAGES ->
                of(() -> network.messages().call(Messages::duplicate, "duplicate"), "a", "b", "types");
            case REQUEST -> of(() -> request(session, spec), "match", "effect");
            case CRASH -> of(node::crash, "node", "powerLoss");
            case PAUSE -> of(node::pause, "node", "duration");
            case ADDRESS -> of(node::newAddress, "node", "oldAddress", "successor");
            case LOADING -> of(node::loading, "node", "cause");
            case FAIL_FSYNC -> of(() -> node.disk().call(NodeDisk::failFsync, "failFsync"), "node");
            case FULL_DISK -> of(() -> node.disk().call(NodeDisk::full, "full"), "node");
            case SLOW_DISK -> of(node::slowDisk, "node", "duration");
            case SKEW -> of(node::skew, "node", "offset");
            case DRIFT -> of(node::drift, "node", "rate");
            case SPEED, FREEZE -> throw injectedElsewhere(spec, "PUT /v1/clock");
            case MIGRATION -> throw injectedElsewhere(spec, "POST /v1/reshard with holdAt");
            case CHAOS -> throw injectedElsewhere(spec, "chaos(..) in Java");
            case RING, BRIDGE, FAILOVER, CONFIG, MOVE, WIPE -> throw injectedElsewhere(spec, "inject(..) in Java");
        };
    }

    private static Variant of(Supplier<Expression<? extends Fault>> injection, String... fields) {
        return new Variant(List.of(fields), injection);
    }

    private static Variant link(Supplier<Expression<? extends Fault>> injection, String... fields) {
        return new Variant(
                Stream.concat(LINK_FIELDS.stream(), Stream.of(fields)).toList(), injection);
    }

    private static Expression<? extends Fault> request(Session session, NewFault spec) {
        RequestEffect effect = ApiException.require(spec.effect(), "effect");
        Expression<RequestPattern> pattern =
                Objects.requireNonNullElse(spec.match(), RequestMatch.ANY).toPattern(session, "match.");
        Expression<When> when = Fields.attribute("match.commands", () -> Expression.deployment(session)
                .call(deployment -> deployment.when(pattern.value()), "when", pattern));
        return effect.inject(session, when);
    }

    private static ApiException injectedElsewhere(NewFault spec, String alternative) {
        return ApiException.invalid(
                "kind", "kind=" + Json.name(spec.kind()) + " is only listed here; inject it with " + alternative);
    }
}

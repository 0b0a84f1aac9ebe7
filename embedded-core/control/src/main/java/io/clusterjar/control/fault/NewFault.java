package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ActiveFault;
import io.clusterjar.BusMessageType;
import io.clusterjar.CutMode;
import io.clusterjar.LoadCause;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /v1/faults}. {@link FaultInjector} lists the fields of each kind. */
record NewFault(
        @JsonPropertyDescription("The kind of fault. It determines which other fields apply.")
        ActiveFault.Kind kind,

        @JsonPropertyDescription("The first group of nodes or clients, or the senders of bus messages.") @Nullable
        List<String> a,

        @JsonPropertyDescription("The second group, or the receivers of bus messages. Default: all others.") @Nullable
        List<String> b,

        @JsonPropertyDescription("partition, isolate, cut: the failure mode. Default: blackhole.") @Nullable
        CutMode mode,

        @JsonPropertyDescription("Affects only the traffic from a to b.") @Nullable
        Boolean oneWay,

        @JsonPropertyDescription("The affected types of traffic. Default: all.") @Nullable
        List<Plane> planes,

        @JsonPropertyDescription("Link faults: the share of the connections, 0 to 1. Default: 1.") @Nullable
        Double share,

        @JsonPropertyDescription("latency: the fixed delay.") @Nullable
        Duration latency,

        @JsonPropertyDescription("latency: the maximum additional random delay.") @Nullable
        Duration jitter,

        @JsonPropertyDescription("loss: the probability that a TCP segment is lost, 0 to 1.") @Nullable
        Double probability,

        @JsonPropertyDescription("bandwidth: the limit, at least 1.") @Nullable
        Long bytesPerSecond,

        @JsonPropertyDescription("flaky: how long traffic passes.") @Nullable
        Duration up,

        @JsonPropertyDescription("flaky: how long traffic is dropped.") @Nullable
        Duration down,

        @JsonPropertyDescription("slice: the size of a piece, at least 1.") @Nullable
        Integer maxBytes,

        @JsonPropertyDescription("slice: the time between two pieces.") @Nullable
        Duration gap,

        @JsonPropertyDescription("close-after: the bytes that a connection still delivers.") @Nullable
        Long bytes,

        @JsonPropertyDescription("drop-idle: the idle time after which a connection is dropped.") @Nullable
        Duration timeout,

        @JsonPropertyDescription("tcp-retries: retransmissions before a connection times out, 0 to 255.") @Nullable
        Integer retries,

        @JsonPropertyDescription("Bus message faults: the message types. Default: all.") @Nullable
        List<BusMessageType> types,

        @JsonPropertyDescription("Node, disk and node clock faults: the node.") @Nullable
        String node,

        @JsonPropertyDescription("crash: also loses the file data that has not been synced.") @Nullable
        Boolean powerLoss,

        @JsonPropertyDescription("pause: its length; default: until healed. slow-disk: the time of an fsync.") @Nullable
        Duration duration,

        @JsonPropertyDescription("skew: the offset of the wall clock, such as 5s or -5s.") @Nullable
        String offset,

        @JsonPropertyDescription("drift: the rate of the node's clocks, above 0 and at most 100.") @Nullable
        Double rate,

        @JsonPropertyDescription("address: the behaviour of the old address. Default: refused.") @Nullable
        OldAddress oldAddress,

        @JsonPropertyDescription("address: the node that restarts at the old address.") @Nullable
        String successor,

        @JsonPropertyDescription("loading: the event that starts the load. Default: restart.") @Nullable
        LoadCause cause,

        @JsonPropertyDescription("request: the requests to affect. Default: all.") @Nullable
        RequestMatch match,

        @JsonPropertyDescription("request: what happens to a matching request.") @Nullable
        RequestEffect effect) {}

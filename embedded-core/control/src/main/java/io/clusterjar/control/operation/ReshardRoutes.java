package io.clusterjar.control.operation;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.AtomicReshardStep;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Reshard;
import io.clusterjar.ReshardProgress;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.SlotRange;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.fault.FaultRoutes;
import io.clusterjar.control.fault.FaultView;
import io.clusterjar.control.fault.MigrationStep;
import io.clusterjar.control.fault.TopologyLock;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Routes that migrate slots between the masters of a cluster. */
final class ReshardRoutes {
    record ReshardRequest(
            @JsonPropertyDescription("The master that receives the slots.")
            String to,

            @JsonPropertyDescription("Migrates this many slots, 1 to 16384.") @Nullable
            Integer slots,

            @JsonPropertyDescription("Migrates the slot of this key.") @Nullable
            String key,

            @JsonPropertyDescription("Migrates these slots, as inclusive pairs such as [100, 200].") @Nullable
            List<List<Integer>> ranges,

            @JsonPropertyDescription("The masters that give up slots. Default: all others.") @Nullable
            List<String> from,

            @JsonPropertyDescription("Holds the migration at this step, as a fault.") @Nullable
            MigrationStep holdAt,

            @JsonPropertyDescription("Uses the atomic slot migration of Redis 8.8 and Valkey 9.1.") @Nullable
            Boolean atomic) {}

    record RebalanceRequest(
            @JsonPropertyDescription("The weights of masters by name. Default: 1. A weight of 0 drains a master.")
            @Nullable
            Map<String, Double> weights) {}

    record ReshardResult(
            @JsonPropertyDescription("The keys that have been migrated so far.")
            long keysMoved,

            @JsonPropertyDescription("The slots that have changed their owner. 0 for a held migration.")
            int slotsMoved,

            @JsonPropertyDescription("The held migration. Deleting it completes the migration.") @Nullable
            FaultView fault,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    private record Rebalance(Map<ClusterNode, Double> weights) implements Operation {
        @Override
        public Forms render() {
            Map<String, Double> byName = new LinkedHashMap<>();
            List<Code> entries = new ArrayList<>();
            weights.forEach((master, weight) -> {
                byName.put(master.name(), weight);
                entries.add(Code.of("$.entry($, $)", Map.class, master, weight));
            });
            return weights.isEmpty()
                    ? new Forms(
                            "Rebalance the slots",
                            Quoting.cli("api", "POST", "/v1/rebalance"),
                            Code.of("#.rebalance();"))
                    : new Forms(
                            "Rebalance the slots",
                            Json.cli("POST", "/v1/rebalance", new RebalanceRequest(byName)),
                            Code.of("#.rebalance($.ofEntries($), progress -> {});", Map.class, entries));
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.CHANGES_TOPOLOGY);
        }
    }

    private ReshardRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.post("/v1/reshard", "Migrates slots to a master")
                        .slow()
                        .json(
                                ReshardRequest.class,
                                ReshardResult.class,
                                (request, body) ->
                                        TopologyLock.call(request.session(), () -> reshard(request.session(), body))),
                Route.post("/v1/rebalance", "Distributes the slots over all running masters")
                        .slow()
                        .json(
                                RebalanceRequest.class,
                                ReshardResult.class,
                                (request, body) -> TopologyLock.call(
                                        request.session(), () -> rebalance(request.session(), body))));
    }

    private static ReshardResult reshard(Session session, ReshardRequest body) {
        EmbeddedCluster cluster = session.cluster("Resharding");
        String selector = Fields.atMostOne(body, "", List.of("slots", "key", "ranges"))
                .orElseThrow(
                        () -> new ApiException(400, "missing-field", "slots, `key` or `ranges` is required", "slots"));
        ClusterNode target = master(session, "to", body.to());
        List<ClusterNode> sources = body.from() == null
                ? List.of()
                : Fields.list("from", body.from(), name -> master(session, "from", name));
        if (sources.contains(target)) {
            throw ApiException.invalid("from", "from contains the target " + target.name());
        }
        Object slots = body.key() != null
                ? Fields.text("key", body.key())
                : body.ranges() != null
                        ? Fields.list("ranges", body.ranges(), ReshardRoutes::range)
                        : (Object) (int) Fields.between("slots", body.slots(), 1, Shard.SLOTS);
        Reshard selection = select(cluster, slots, sources);
        boolean atomic = Fields.isTrue(body.atomic());
        if (body.holdAt() == null) {
            ReshardProgress done = Fields.attribute(
                    selector, () -> atomic ? selection.atomically().to(target) : selection.to(target));
            String count = done.slots() + (done.slots() == 1 ? " slot" : " slots");
            Action action = session.actions().add(new Migration(slots, sources, target, atomic, null, count, null));
            return new ReshardResult(done.keys(), done.slots(), null, action);
        }
        FaultRoutes.requireCapacity(session);
        Enum<?> step = atomic ? body.holdAt().atomic("holdAt") : body.holdAt().keyByKey("holdAt");
        Fault held = Fields.attribute(
                selector,
                () -> atomic
                        ? selection.atomically().to(target, (AtomicReshardStep) step)
                        : selection.to(target, (ReshardStep) step));
        FaultView view = FaultView.of(session.deployment(), held);
        Action action = session.actions()
                .add(new Migration(
                        slots,
                        sources,
                        target,
                        atomic,
                        step,
                        held.description(),
                        view == null ? null : view.variable()));
        return new ReshardResult(held instanceof Resharding resharding ? resharding.keysMoved() : 0, 0, view, action);
    }

    private static Reshard select(EmbeddedCluster cluster, Object slots, List<ClusterNode> sources) {
        Reshard all = slots instanceof List<?> ranges
                ? cluster.reshard((SlotRange) ranges.get(0), ranges.toArray(SlotRange[]::new))
                : slots instanceof String key ? cluster.reshard(key) : cluster.reshard((Integer) slots);
        return sources.isEmpty() ? all : all.from(sources.toArray(ClusterNode[]::new));
    }

    private static SlotRange range(List<Integer> bounds) {
        if (bounds.size() != 2) {
            throw ApiException.invalid(
                    "ranges", "ranges contains a range with " + bounds.size() + " bounds instead of 2");
        }
        return Fields.attribute("ranges", () -> new SlotRange(bounds.get(0), bounds.get(1)));
    }

    private static ReshardResult rebalance(Session session, RebalanceRequest body) {
        EmbeddedCluster cluster = session.cluster("Rebalancing");
        Map<ClusterNode, Double> weights = new LinkedHashMap<>();
        Objects.requireNonNullElse(body.weights(), Map.<String, Double>of()).forEach((name, weight) -> {
            ClusterNode master = master(session, "weights", name);
            if (weights.put(master, weight) != null) {
                throw ApiException.invalid("weights", "weights names " + master.name() + " twice");
            }
        });
        ReshardProgress done = weights.isEmpty()
                ? cluster.rebalance()
                : Fields.attribute("weights", () -> cluster.rebalance(weights, _ -> {}));
        return new ReshardResult(
                done.keys(), done.slots(), null, session.actions().add(new Rebalance(weights)));
    }

    private static ClusterNode master(Session session, String field, String name) {
        ClusterNode node = session.node(field, name);
        if (!node.isMaster()) {
            throw ApiException.invalid(field, field + "=" + node.name() + " is a replica; only masters own slots");
        }
        return node;
    }
}

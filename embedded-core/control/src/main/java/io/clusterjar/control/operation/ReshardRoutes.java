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
import io.clusterjar.control.fault.Actions;
import io.clusterjar.control.fault.Expression;
import io.clusterjar.control.fault.FaultVariables;
import io.clusterjar.control.fault.FaultView;
import io.clusterjar.control.fault.Fields;
import io.clusterjar.control.fault.MigrationStep;
import io.clusterjar.control.fault.TopologyLock;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
        Expression<EmbeddedCluster> cluster = NodeRoutes.cluster(session, "Resharding");
        String selector = Fields.atMostOne(body, "", List.of("slots", "key", "ranges"))
                .orElseThrow(() -> new ApiException(400, "missing-field", "slots, key or ranges is required", "slots"));
        Expression<ClusterNode> target = Expression.of(session, master(session, "to", body.to()));
        List<ClusterNode> sources = body.from() == null
                ? List.of()
                : Fields.list("from", body.from(), name -> master(session, "from", name));
        if (sources.contains(target.value())) {
            throw ApiException.invalid(
                    "from", "from contains the target " + target.value().name());
        }
        Expression<Reshard> slots = select(cluster, body);
        Expression<Reshard> selection = sources.isEmpty()
                ? slots
                : slots.call(
                        all -> all.from(sources.toArray(ClusterNode[]::new)),
                        "from",
                        Expression.varargs(session, sources));
        String cli = cli(body, target.value(), sources);
        MigrationStep step = body.holdAt();
        boolean atomic = Fields.isTrue(body.atomic());
        if (step != null) {
            FaultVariables variables = FaultVariables.of(session);
            variables.requireCapacity();
            Expression<? extends Fault> held = Fields.attribute(selector, () -> hold(selection, target, step, atomic));
            FaultVariables.Declared declared =
                    variables.declare(held, "Hold a migration: " + held.value().description(), cli);
            long keys = held.value() instanceof Resharding resharding ? resharding.keysMoved() : 0;
            return new ReshardResult(keys, 0, declared.fault(), declared.action());
        }
        Expression<ReshardProgress> done = Fields.attribute(
                selector,
                () -> atomic
                        ? selection
                                .call(Reshard::atomically, "atomically")
                                .call(all -> all.to(target.value()), "to", target)
                        : selection.call(all -> all.to(target.value()), "to", target));
        int count = done.value().slots();
        return result(
                session,
                done,
                "Migrate " + count + (count == 1 ? " slot to " : " slots to ")
                        + target.value().name(),
                cli);
    }

    private static Expression<? extends Fault> hold(
            Expression<Reshard> selection, Expression<ClusterNode> target, MigrationStep holdAt, boolean atomic) {
        if (atomic) {
            AtomicReshardStep step = holdAt.atomic("holdAt");
            return selection
                    .call(Reshard::atomically, "atomically")
                    .call(all -> all.to(target.value(), step), "to", target, step);
        }
        ReshardStep step = holdAt.keyByKey("holdAt");
        return selection.call(all -> all.to(target.value(), step), "to", target, step);
    }

    private static Expression<Reshard> select(Expression<EmbeddedCluster> cluster, ReshardRequest body) {
        if (body.key() != null) {
            String key = Fields.text("key", body.key());
            return cluster.call(all -> all.reshard(key), "reshard", key);
        }
        if (body.ranges() == null) {
            int count = (int) Fields.between("slots", body.slots(), 1, Shard.SLOTS);
            return cluster.call(all -> all.reshard(count), "reshard", count);
        }
        List<SlotRange> ranges = Fields.list("ranges", body.ranges(), ReshardRoutes::range);
        List<Expression<SlotRange>> arguments = ranges.stream()
                .map(range -> new Expression<>(range, "new SlotRange(" + range.first() + ", " + range.last() + ")"))
                .toList();
        return cluster.call(all -> all.reshard(ranges.get(0), ranges.toArray(SlotRange[]::new)), "reshard", arguments);
    }

    private static SlotRange range(List<Integer> bounds) {
        if (bounds.size() != 2) {
            throw ApiException.invalid(
                    "ranges", "ranges contains a range with " + bounds.size() + " bounds instead of 2");
        }
        return Fields.attribute("ranges", () -> new SlotRange(bounds.get(0), bounds.get(1)));
    }

    private static String cli(ReshardRequest body, ClusterNode target, List<ClusterNode> sources) {
        if (Fields.isTrue(body.atomic())) {
            return Json.cli("POST", "/v1/reshard", body);
        }
        List<String> words = new ArrayList<>(List.of("reshard", "--to", target.name()));
        if (body.key() != null) {
            words.addAll(Actions.option("--key", body.key()));
        } else if (body.ranges() != null) {
            List<String> ranges = body.ranges().stream()
                    .map(bounds -> range(bounds).toString())
                    .toList();
            words.addAll(List.of("--range", String.join(",", ranges)));
        } else {
            words.addAll(List.of("--slots", String.valueOf(body.slots())));
        }
        if (!sources.isEmpty()) {
            words.addAll(List.of("--from", Actions.names(sources, ",")));
        }
        if (body.holdAt() != null) {
            words.addAll(List.of("--hold-at", Json.name(body.holdAt())));
        }
        return Quoting.cli(words);
    }

    private static ReshardResult rebalance(Session session, RebalanceRequest body) {
        Expression<EmbeddedCluster> cluster = NodeRoutes.cluster(session, "Rebalancing");
        String description = "Rebalance the slots";
        if (body.weights() == null || body.weights().isEmpty()) {
            return result(
                    session,
                    cluster.call(EmbeddedCluster::rebalance, "rebalance"),
                    description,
                    Quoting.cli("api", "POST", "/v1/rebalance"));
        }
        Map<ClusterNode, Double> weights = new LinkedHashMap<>();
        body.weights().forEach((name, weight) -> {
            ClusterNode master = master(session, "weights", name);
            if (weights.put(master, weight) != null) {
                throw ApiException.invalid("weights", "weights names " + master.name() + " twice");
            }
        });
        String entries = weights.entrySet().stream()
                .map(entry -> "Map.entry(" + session.java(entry.getKey()) + ", " + entry.getValue() + ")")
                .collect(Collectors.joining(", "));
        Expression<ReshardProgress> done = new Expression<>(
                Fields.attribute("weights", () -> cluster.value().rebalance(weights, progress -> {})),
                cluster.java() + ".rebalance(Map.ofEntries(" + entries + "), progress -> {})");
        return result(session, done, description, Json.cli("POST", "/v1/rebalance", body));
    }

    private static ReshardResult result(
            Session session, Expression<ReshardProgress> done, String description, String cli) {
        return new ReshardResult(
                done.value().keys(),
                done.value().slots(),
                null,
                Actions.add(session, description, done.java() + ";", cli));
    }

    private static ClusterNode master(Session session, String field, String name) {
        ClusterNode node = session.node(field, name);
        if (!node.isMaster()) {
            throw ApiException.invalid(field, field + "=" + node.name() + " is a replica; only masters own slots");
        }
        return node;
    }
}

package io.clusterjar.control.action;

import io.clusterjar.Await;
import io.clusterjar.ClusterNode;
import io.clusterjar.SlotRange;
import io.clusterjar.access.Handles;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects a master by key, slot or Sentinel master name.
 *
 * @param implied true if the request did not name the shard
 */
public record Shard(By by, Object value, boolean implied) {
    /** The number of slots. */
    public static final int SLOTS = 16_384;

    /** The selectors. */
    public enum By {
        KEY("masterOf", "--key"),
        SLOT("masterOfSlot", "--slot"),
        NAME("masterNamed", "--master-name");

        private final String method;
        private final String option;

        By(String method, String option) {
            this.method = method;
            this.option = option;
        }
    }

    /** Returns the shard that the one field that is set selects, or empty if none is set. */
    public static Optional<Shard> select(
            TopologyStrategy topology, @Nullable String key, @Nullable Integer slot, @Nullable String masterName) {
        if (masterName != null) {
            return Optional.of(new Shard(By.NAME, checkMasterName(topology, masterName), false));
        }
        if ((key != null || slot != null) && !topology.masterNames().isEmpty()) {
            throw Fields.notApplicable(key != null ? "key" : "slot", "a Sentinel deployment; use `masterName`");
        }
        if (key != null) {
            return Optional.of(new Shard(By.KEY, Fields.text("key", key), false));
        }
        return Optional.ofNullable(slot)
                .map(number -> new Shard(By.SLOT, (int) Fields.between("slot", number, 0, SLOTS - 1), false));
    }

    /** Returns the only shard of the deployment, or else the one to which the node belongs. */
    public static Shard implied(TopologyStrategy topology, Optional<ClusterNode> node) {
        List<String> names = topology.masterNames();
        if (!names.isEmpty()) {
            Optional<String> name =
                    names.size() == 1 ? Optional.of(names.getFirst()) : node.flatMap(topology::masterNameOf);
            return new Shard(By.NAME, name.orElseThrow(() -> ApiException.missing("masterName")), true);
        }
        int slot = !topology.hasSlots()
                ? 0
                : node.flatMap(member -> Handles.server(member).topOfChain().slots().stream()
                                .findFirst())
                        .map(SlotRange::first)
                        .orElseThrow(() -> new ApiException(
                                400,
                                "missing-field",
                                "key or `slot` is required, unless `node` belongs to a shard with slots",
                                "key"));
        return new Shard(By.SLOT, slot, true);
    }

    /** Returns the value of the field {@code masterName} if the sentinels monitor it. */
    public static String checkMasterName(TopologyStrategy topology, String name) {
        if (topology.masterNames().isEmpty()) {
            throw Fields.notApplicable("masterName", "a deployment without sentinels");
        }
        if (!topology.masterNames().contains(name)) {
            throw ApiException.invalid(
                    "masterName",
                    "masterName=" + ApiException.quote(name) + " is not one of " + topology.masterNames());
        }
        return name;
    }

    /** Returns the conditions on this shard's master. */
    public Await.MasterAwait master(Await await) {
        return switch (by) {
            case KEY -> await.masterOf((String) value);
            case SLOT -> await.masterOfSlot((Integer) value);
            case NAME -> await.masterNamed((String) value);
        };
    }

    /** Returns the call that names the master on a deployment or on its {@code await()}. */
    public Code java(Code receiver) {
        return receiver.call(by.method, value);
    }

    void addTo(CommandLine cli) {
        cli.option(by.option, implied ? null : value);
    }
}

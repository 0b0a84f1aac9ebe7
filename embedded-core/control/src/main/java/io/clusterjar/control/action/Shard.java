package io.clusterjar.control.action;

import io.clusterjar.Await;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.control.fault.Fields;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects the master of a key, slot or Sentinel master name in a wait.
 *
 * @param java the call that follows {@code await()}
 */
public record Shard(String java, Function<Await, Await.MasterAwait> master) {
    public static final int SLOTS = 16_384;

    /** Returns the shard that the one field that is set selects, or empty if none is set. */
    public static Optional<Shard> select(
            Session session, @Nullable String key, @Nullable Integer slot, @Nullable String masterName) {
        if (masterName != null) {
            return Optional.of(named(checkMasterName(session, masterName)));
        }
        if ((key != null || slot != null) && !session.topology().masterNames().isEmpty()) {
            throw Fields.notApplicable(key != null ? "key" : "slot", "a Sentinel deployment; use masterName");
        }
        if (key != null) {
            String text = Fields.text("key", key);
            return Optional.of(new Shard(".masterOf(" + Quoting.java(text) + ")", await -> await.masterOf(text)));
        }
        return Optional.ofNullable(slot).map(number -> ofSlot((int) Fields.between("slot", number, 0, SLOTS - 1)));
    }

    /** Returns the only shard of the deployment, or else the one to which the node belongs. */
    public static Shard implied(Session session, Optional<ClusterNode> node) {
        if (session.deployment() instanceof EmbeddedSentinel sentinel) {
            List<String> names = sentinel.masterNames();
            Optional<String> name = names.size() == 1
                    ? Optional.of(names.get(0))
                    : node.flatMap(member -> masterNameOf(sentinel, member));
            return named(name.orElseThrow(() -> ApiException.missing("masterName")));
        }
        if (session.deployment() instanceof EmbeddedRedis) {
            return ofSlot(0);
        }
        return node.flatMap(member ->
                        member.master().orElse(member).slots().stream().findFirst())
                .map(range -> ofSlot(range.first()))
                .orElseThrow(() -> new ApiException(
                        400,
                        "missing-field",
                        "key or slot is required, unless node belongs to a shard with slots",
                        "key"));
    }

    /** Returns the name under which the sentinels monitor a node or its master. */
    public static Optional<String> masterNameOf(EmbeddedSentinel deployment, ClusterNode node) {
        ClusterNode master = node.master().orElse(node);
        return deployment.masterNames().stream()
                .filter(name -> deployment.masterNamed(name) == master)
                .findFirst();
    }

    /** Returns the value of the field {@code masterName} if the sentinels monitor it. */
    public static String checkMasterName(Session session, String name) {
        if (!(session.deployment() instanceof EmbeddedSentinel sentinel)) {
            throw Fields.notApplicable("masterName", "a deployment without sentinels");
        }
        if (!sentinel.masterNames().contains(name)) {
            throw ApiException.invalid(
                    "masterName",
                    "masterName=" + ApiException.quote(name) + " is not one of " + sentinel.masterNames());
        }
        return name;
    }

    private static Shard named(String name) {
        return new Shard(".masterNamed(" + Quoting.java(name) + ")", await -> await.masterNamed(name));
    }

    private static Shard ofSlot(int slot) {
        return new Shard(".masterOfSlot(" + slot + ")", await -> await.masterOfSlot(slot));
    }
}

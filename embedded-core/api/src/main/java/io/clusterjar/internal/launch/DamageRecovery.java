package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.DamageCheck;
import io.clusterjar.engine.node.DamagedFiles;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.timeline.EventKind;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles damaged files at the start of an edge node. A node that can get its data elsewhere sets all its files aside
 * and starts empty. In a site it thereby gets a new node ID, which has made no promise and owns no slot. The node of an
 * outbox keeps what precedes the damage. Any other edge node refuses to start.
 * Used at safepoints, except for {@link #pollReport}.
 */
public final class DamageRecovery {
    private static final String STARTS_EMPTY = "starts empty, because a file is damaged or missing: ";

    private final Launcher launcher;
    private final Map<String, String> reports = new ConcurrentHashMap<>();

    DamageRecovery(Launcher launcher) {
        this.launcher = launcher;
    }

    /** Checks the files of a node that is about to be launched. */
    void beforeLaunch(ManagedNode node) {
        ServerConfig config = node.definition().config();
        if (config.edge().protectsData()) {
            report(node, STARTS_EMPTY, new DamagedFiles(node.disk(), config).resume());
            DamageCheck check = new DamageCheck(node.disk(), config);
            String damage = check.inspect();
            if (damage != null) {
                setAside(node, damage, null);
            }
            check.prepare();
        }
    }

    /** Lets a node load for a few milliseconds, and launches it again after damage. Returns true when it has loaded. */
    boolean load(ManagedNode node) {
        try {
            return node.instance().load();
        } catch (RuntimeException e) {
            String damage = node.definition().config().edge().protectsData() ? DamageCheck.damageOf(e) : null;
            if (damage == null) {
                throw e;
            }
            launcher.lifecycle().crash(node);
            setAside(node, damage, e);
            launcher.lifecycle().launch(node);
            node.startRole().applyTo(node);
            return load(node); // the part before the damage can have damage of its own
        }
    }

    private void setAside(ManagedNode node, String damage, @Nullable Throwable cause) {
        DamagedFiles files = new DamagedFiles(node.disk(), node.definition().config());
        ServerConfig config = node.definition().config();
        boolean hasOtherCopy = config.edge().siteCopies() > 0
                || !config.text(ConfigKey.REPLICAOF).isEmpty();
        if (!hasOtherCopy && !config.edge().holdsOutbox()) {
            throw new IllegalStateException(
                    damage + ". No other node has this data, so " + node.name() + " does not start empty. Restore a"
                            + " backup with restoreReplacing(..), or move "
                            + node.disk().path() + " away to start without data",
                    cause);
        }
        String rest = cause != null && config.edge().holdsOutbox() ? files.setAsideFromDamage(damage) : null;
        if (rest != null) {
            report(node, "starts with the data before the damage: ", rest);
        } else {
            report(node, STARTS_EMPTY, files.setAside(damage));
        }
    }

    private void report(ManagedNode node, String outcome, @Nullable String result) {
        if (result != null) {
            String report = outcome + result;
            reports.put(node.name(), report);
            launcher.lifecycle().record(node, EventKind.NOTE, report);
            if (launcher.isProduction()) { // the start can still fail before anything polls the report
                LazyLogger.of("io.clusterjar.edge")
                        .log(Level.WARNING, launcher.name() + " " + node.name() + ": " + report);
            }
        }
    }

    /** Returns, once, why and where a node has last set its files aside, or else null. */
    public @Nullable String pollReport(String node) {
        return reports.remove(node);
    }
}

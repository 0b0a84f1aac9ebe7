package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.engine.node.DamagedFiles;
import io.clusterjar.engine.util.Glob;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultArgumentException;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.MachineFaults;
import io.clusterjar.runtime.disk.FileDamage;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Injects the faults that change the files of a node while it is down. */
final class FileFaults {
    private final Server node;
    private final FaultValue fault;
    private final Deployment deployment;
    private final MachineFaults machines;

    /** Rejects a node with real files, which may be the user's data. */
    FileFaults(Server node, FaultValue fault) {
        this.node = node;
        this.fault = fault;
        deployment = node.deployment();
        machines = deployment.launcher().machineFaults();
        deployment.checkOpen();
        deployment.requireEmbedded(fault.type().name());
        if (!machines.files(node.managedNode()).isInMemory()) {
            throw new ClusterjarException("Cannot inject " + fault.type().name() + " into " + node.name()
                    + " because it stores its files in a directory. Use in-memory storage");
        }
    }

    /** Copies the files. Until the fault is healed, they return to that copy whenever the node stops. */
    Fault rollBack() {
        return deployment
                .faultRegistry()
                .inject(
                        fault,
                        node,
                        () -> machines.rollBackDisk(node.managedNode(), true),
                        () -> machines.rollBackDisk(node.managedNode(), false));
    }

    /**
     * Kills the node if it is up, and damages a file or deletes all. Healing restarts the node if this fault has killed
     * it.
     *
     * @param step true for a plan step, which has no effect if the file is missing
     */
    Fault damage(boolean step) {
        return deployment.callAtSafepoint(() -> {
            if (fault.kind() == Kind.DAMAGE_FILE && findFile() == null) {
                if (step) {
                    return CompoundFault.inactive(fault);
                }
                throw new FaultArgumentException(
                        "file",
                        "file=" + fault.text("file") + " matches no file of " + node.name() + ", which has " + names());
            }
            Fault crash = crash(step);
            return new NodeFault(deployment.faultRegistry(), fault, node, () -> {}, crash::close)
                    .inject(this::changeFiles);
        });
    }

    private void changeFiles() {
        if (fault.kind() == Kind.LOSE_DISK) {
            machines.loseDisk(node.managedNode());
            return;
        }
        String file = findFile(); // again, because the crash may have rolled the disk back
        if (file != null) {
            machines.damageFile(node.managedNode(), file, mode(), (int) fault.integer("bytes"));
        }
    }

    private Fault crash(boolean step) {
        if (step) {
            return NodeFaults.injectStep(node, FaultValue.ofNode(Kind.CRASH, node.name()));
        }
        return NodeFaults.isUp(node) ? node.crash(CrashMode.PROCESS) : CompoundFault.inactive(fault);
    }

    private FileDamage mode() {
        return FileDamage.valueOf(fault.text("mode").toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Returns the match with the highest sequence number, or null. */
    private @Nullable String findFile() {
        byte[] glob = fault.text("file").getBytes(StandardCharsets.UTF_8);
        return names().stream()
                .filter(name -> Glob.matches(glob, name.getBytes(StandardCharsets.UTF_8)))
                .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    /** Omits the files that an edge node has set aside, because it never reads them again. */
    private List<String> names() {
        String aofPrefix = node.managedNode().definition().config().aofPrefix();
        return machines.files(node.managedNode()).list(aofPrefix).stream()
                .filter(name -> !DamagedFiles.isSetAside(name))
                .toList();
    }
}

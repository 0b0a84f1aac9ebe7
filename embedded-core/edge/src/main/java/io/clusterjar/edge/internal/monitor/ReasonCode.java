package io.clusterjar.edge.internal.monitor;

import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of reason in a health report. Reasons with the same remedy have the same code. Alerts select the names, so
 * never rename or remove one.
 */
public enum ReasonCode {
    /** A machine or a site is starting, closing or repairing itself. Wait. */
    SETTLING,
    /** A node is stopped, and restarts by itself. Remove the cause. */
    NODE_STOPPED,
    /** The machine does not recover by itself. Restart the process. */
    RESTART_NEEDED,
    /** Raise the heap or {@code maxmemory}, or delete keys. */
    MEMORY_FULL,
    /** Raise {@code maxmemory} or turn eviction off, and reset the statistics. */
    KEYS_EVICTED,
    /** Close connections, or raise their limit. */
    CONNECTION_LIMIT,
    /** A script, a pause or a stalled event loop delays commands. End it. */
    BLOCKED,
    /** Free disk space. */
    DISK_FULL,
    /** Writes to the disk fail or hang. Correct the permissions, or replace the disk. */
    DISK_FAILING,
    /** Check the directory of the scheduled backups. */
    BACKUP_FAILING,
    /** Wait for the restore, or repeat it. */
    RESTORE_UNFINISHED,
    /** An address cannot be bound, or a name does not resolve. Repair DHCP or DNS. */
    ADDRESS_UNAVAILABLE,
    /** Check the link between a replica and its master. */
    REPLICA_BEHIND,
    /** A replica cannot execute a write of its master. Restart it with the master's version and modules. */
    WRITE_SKIPPED,
    /** A replica has saved its data before a full resync. Restore the file if it is needed, and remove it. */
    DATA_REPLACED,
    /** Renew or correct a certificate or a login. */
    CREDENTIALS,
    /** Set the clocks. */
    CLOCK_WRONG,
    /** Restore the link to the central server. */
    OUTBOX_UNDELIVERED,
    /** Move the damaged files of the outbox away. */
    OUTBOX_DAMAGED,
    /** Correct the options of a machine. */
    MISCONFIGURED,
    /** A directory is a copy, of another site, or of a removed machine. Stop that machine, and empty it. */
    WRONG_DIRECTORY,
    /** A machine is being added or removed. Keep all machines running. */
    RESIZING,
    /** Start or replace the unreachable machines, or repair the network. */
    MACHINE_MISSING,
    /** Too few copies answer. Start the missing machines, or accept the loss of their data. */
    QUORUM_LOST,
    /** Machines whose loss was accepted have returned. Choose one side, and empty the machines of the other. */
    SITE_SPLIT,
    /** Add a machine. */
    TOO_FEW_MACHINES,
    /** A node of the site answers, but rejects requests. Read the health and the log of its machine. */
    PEER_FAILING,
    /** A shard has a master, but too few current copies to confirm a write. Repair its replicas or their links. */
    WRITES_UNCONFIRMED,
    /** The server has reported no health. A machine never reports it. */
    UNKNOWN;

    /** Returns the names of the codes that a machine can report. */
    public static List<String> ofMachines() {
        return Stream.of(values())
                .filter(code -> code != UNKNOWN)
                .map(ReasonCode::name)
                .toList();
    }

    /** Returns a reason with this code. */
    public Reason because(String text) {
        return new Reason(this, text);
    }
}

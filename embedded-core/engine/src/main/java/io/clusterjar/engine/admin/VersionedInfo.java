package io.clusterjar.engine.admin;

import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.Stats;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import java.util.List;
import java.util.StringJoiner;

/** The {@code INFO} fields and sections of the engine that Redis 7.2 does not have. */
final class VersionedInfo {
    private static final List<String> HISTOGRAMS =
            List.of("strings_sizes", "lists_items", "sets_items", "zsets_items", "hashes_items");
    private static final List<String> UNITS = List.of("", "K", "M", "G", "T", "P", "E");

    private final Engine engine;
    private final Stats stats;

    VersionedInfo(Engine engine) {
        this.engine = engine;
        stats = engine.env().stats();
    }

    void register(InfoSections sections, AclLog aclLog) {
        ServerProfile profile = engine.env().config().profile();
        if (profile.has(AdminFeature.WATCH_COUNTS)) {
            sections.add(InfoSections.Name.CLIENTS, this::clients);
            sections.add(InfoSections.Name.STATS, this::disconnections);
        }
        if (profile.has(AdminFeature.DATABASE_RULES)) {
            sections.add(InfoSections.Name.STATS, out -> out.add("acl_access_denied_db", aclLog.deniedDatabases()));
        }
        if (profile.has(AdminFeature.LUA_MODULE)) {
            sections.add(
                    InfoSections.Name.MODULES,
                    out -> out.add("module", "name=lua,ver=1,api=1,filters=0,usedby=[],using=[],options=[]"));
        }
        if (profile.has(AdminFeature.THREAD_INFO)) {
            sections.add(InfoSections.Name.THREADS, this::threads);
        }
        if (profile.has(AdminFeature.KEY_STATISTICS)) {
            sections.add(
                    InfoSections.Name.KEYSIZES,
                    out -> engine.dataset().databases().all().forEach(db -> keySizes(out, db)));
        }
    }

    private void clients(InfoText out) {
        int subscribers = 0;
        int watchers = 0;
        for (Connection client : engine.connections().all()) {
            subscribers += client.subscriptions() > 0 ? 1 : 0;
            watchers += client.session().transaction().watchedKeyCount() > 0 ? 1 : 0;
        }
        out.add("pubsub_clients", subscribers)
                .add("watching_clients", watchers)
                .add("total_watched_keys", engine.dataset().watchedKeys().keyCount());
    }

    private void disconnections(InfoText out) {
        out.add("client_query_buffer_limit_disconnections", stats.queryLimitDisconnections)
                .add("client_output_buffer_limit_disconnections", stats.outputLimitDisconnections);
    }

    private void threads(InfoText out) {
        out.add(
                "io_thread_0",
                "clients=" + engine.connections().all().size() + ",reads=" + stats.readsProcessed + ",writes="
                        + stats.writesProcessed);
    }

    /** Writes a histogram per type. Bucket 0 counts empty values, and bucket n the sizes from 2^(n-1). */
    private static void keySizes(InfoText out, Database db) {
        long[][] counts = new long[HISTOGRAMS.size()][Long.SIZE];
        db.forEachWhile(entry -> {
            count(counts, entry.value());
            return true;
        });
        for (int type = 0; type < counts.length; type++) {
            StringJoiner buckets = new StringJoiner(",");
            for (int bucket = 0; bucket < Long.SIZE; bucket++) {
                if (counts[type][bucket] > 0) {
                    String size = bucket == 0 ? "0" : (1 << ((bucket - 1) % 10)) + UNITS.get((bucket - 1) / 10);
                    buckets.add(size + "=" + counts[type][bucket]);
                }
            }
            if (buckets.length() > 0) {
                out.add("db" + db.index() + "_distrib_" + HISTOGRAMS.get(type), buckets.toString());
            }
        }
    }

    private static void count(long[][] counts, Value value) {
        if (value instanceof StringValue string) {
            counts[0][bucket(string.lengthBytes())]++;
        } else if (value instanceof ListValue list) {
            counts[1][bucket(list.size())]++;
        } else if (value instanceof SetValue set) {
            counts[2][bucket(set.size())]++;
        } else if (value instanceof SortedSetValue sortedSet) {
            counts[3][bucket(sortedSet.size())]++;
        } else if (value instanceof HashValue hash) {
            counts[4][bucket(hash.size())]++;
        }
    }

    private static int bucket(long size) {
        return Long.SIZE - Long.numberOfLeadingZeros(size);
    }
}

package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.profile.PersistenceFeature;
import java.util.Map;
import java.util.function.Consumer;

/** Logs the progress of the start-up load with Redis' messages. */
public final class LoadingLog {
    private static final long MILLIS_PER_SECOND = 1000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long BYTES_PER_MEGABYTE = 1024 * 1024;

    private final Consumer<String> lines;
    private final Clock clock;
    private final long startNs;
    private boolean metadataLogged;

    /** Creates the log and starts timing the load. */
    public LoadingLog(Consumer<String> lines, Clock clock) {
        this.lines = lines;
        this.clock = clock;
        startNs = clock.monotonicNs();
    }

    /** Logs the RDB's metadata once, as soon as it is available. Called after each step. */
    public void logMetadata(RdbLoader loader) {
        Map<String, String> fields = loader.auxiliary();
        if (metadataLogged || fields.isEmpty()) {
            return;
        }
        metadataLogged = true;
        lines.accept("Loading RDB produced by " + producer(loader));
        long ageSeconds = clock.nowMs() / MILLIS_PER_SECOND - number(fields, "ctime");
        lines.accept("RDB age " + Math.max(0, ageSeconds) + " seconds");
        long hundredths = number(fields, "used-mem") * 100 / BYTES_PER_MEGABYTE;
        lines.accept("RDB memory usage when created " + decimal(hundredths, 2) + " Mb");
        if (number(fields, "aof-base") == 1) {
            lines.accept("RDB is base AOF");
        }
    }

    private static String producer(RdbLoader loader) {
        String valkey = loader.auxiliary().get(RdbInfo.VALKEY_VERSION);
        boolean named = loader.compatibility().profile().has(PersistenceFeature.VALKEY_NAMES);
        return valkey != null
                ? "Valkey version " + valkey
                : (named ? "Redis version " : "version ") + loader.auxiliary().getOrDefault(RdbInfo.REDIS_VERSION, "?");
    }

    private static long number(Map<String, String> fields, String name) {
        try {
            return Long.parseLong(fields.getOrDefault(name, "0"));
        } catch (NumberFormatException _) {
            return 0; // only used for logging
        }
    }

    /** Logs the key counts of a fully loaded RDB. */
    public void logRdbLoaded(RdbLoader loader) {
        lines.accept("Done loading RDB, keys loaded: " + loader.loaded() + ", keys expired: "
                + loader.expired().size() + ".");
    }

    /** Logs the source and duration of the load. */
    public void logLoadedFrom(String source) {
        long tookMs = (clock.monotonicNs() - startNs) / NANOS_PER_MILLI;
        lines.accept("DB loaded from " + source + ": " + decimal(tookMs, 3) + " seconds");
    }

    /** Formats a fixed-point number with {@code digits} decimal places. */
    private static String decimal(long scaled, int digits) {
        String text = Long.toString(scaled);
        String padded = "0".repeat(Math.max(0, digits + 1 - text.length())) + text;
        int point = padded.length() - digits;
        return padded.substring(0, point) + "." + padded.substring(point);
    }

    public void log(String line) {
        lines.accept(line);
    }
}

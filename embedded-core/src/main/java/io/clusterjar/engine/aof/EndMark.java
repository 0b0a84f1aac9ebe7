package io.clusterjar.engine.aof;

import io.clusterjar.persistence.RdbInfo;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The annotation that ends an AOF after a clean shutdown. It records the replication ID and offset, which allows
 * partial resyncs after a restart. Redis ignores it, and it is invalid once anything follows it.
 */
final class EndMark {
    private static final String BEGIN = "#history ";
    private static final int WORDS = 3;

    private EndMark() {}

    /** Returns the annotation line, or empty if the replication ID is unknown. */
    static String of(RdbInfo origin) {
        return origin.replicationId() == null
                ? ""
                : BEGIN + origin.replicationId() + " " + origin.replicationOffsetBytes() + " " + origin.replicationDb()
                        + "\r\n";
    }

    /** Parses the line. Returns null for any other annotation. */
    static @Nullable RdbInfo read(String line) {
        String[] words =
                line.startsWith(BEGIN) ? line.substring(BEGIN.length()).strip().split(" ") : new String[0];
        return words.length != WORDS
                ? null
                : RdbInfo.read(Map.of("repl-id", words[0], "repl-offset", words[1], "repl-stream-db", words[2]));
    }
}

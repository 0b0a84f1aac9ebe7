package io.clusterjar.engine.recording;

import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts error replies by error code, command and node. Thread-safe. */
public final class ErrorTally {
    /** Errors that would start a further group are counted in one last group without a command or node. */
    static final int MAX_GROUPS = 64;

    /**
     * Similar error replies.
     *
     * @param error the start of the first reply
     * @param client the first client that received one
     */
    public record Group(
            byte[] error, String command, String client, String node, long count, long firstNs, long lastNs) {}

    private final Map<String, Group> groups = new LinkedHashMap<>();

    synchronized void add(String node, String client, String command, byte[] error, long atNs) {
        int codeEnd = 0;
        while (codeEnd < Math.min(error.length, RecordLog.MAX_ARG_BYTES) && error[codeEnd] != ' ') {
            codeEnd++;
        }
        String key = Bytes.text(error, 0, codeEnd) + ' ' + command + ' ' + node;
        Group known = groups.get(key);
        if (known == null && groups.size() >= MAX_GROUPS) {
            key = "";
            known = groups.getOrDefault(key, new Group(Bytes.latin1("other errors"), "", client, "", 0, atNs, atNs));
        } else if (known == null) {
            byte[] start = Arrays.copyOf(error, Math.min(error.length, RecordLog.MAX_ERROR_BYTES));
            known = new Group(start, command, client, node, 0, atNs, atNs);
        }
        groups.put(
                key,
                new Group(known.error, known.command, known.client, known.node, known.count + 1, known.firstNs, atNs));
    }

    /** Returns the groups in the order of their first errors. */
    public synchronized List<Group> groups() {
        return List.copyOf(groups.values());
    }

    synchronized void clear() {
        groups.clear();
    }
}

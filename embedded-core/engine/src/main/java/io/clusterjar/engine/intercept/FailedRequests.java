package io.clusterjar.engine.intercept;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;

/**
 * The latest distinct requests that failed with {@code ERR}, from which a test report derives the commands and options
 * that a version lacks. It spans the restarts of one node. Changed on the node's thread, and read at safepoints.
 */
public final class FailedRequests {
    /** The limit for each version. */
    public static final int MAX_REQUESTS = 64;

    private static final int MAX_ARGS = 64;
    private static final int MAX_WORD_BYTES = 64;
    private static final int MAX_ERROR_BYTES = 512;

    private final Map<ServerProfile, SequencedSet<List<String>>> byProfile = new TreeMap<>();
    private final SequencedSet<String> moduleErrors = new LinkedHashSet<>();

    /** Adds a request. An argument that cannot be a command, option or parameter name is stored as an empty string. */
    public void add(ServerProfile profile, Args args) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < Math.min(args.count(), MAX_ARGS); i++) {
            words.add(isWord(args, i) ? args.text(i) : "");
        }
        SequencedSet<List<String>> requests = byProfile.computeIfAbsent(profile, _ -> new LinkedHashSet<>());
        requests.addLast(words);
        if (requests.size() > MAX_REQUESTS) {
            requests.removeFirst();
        }
    }

    /** Accepts letters and punctuation, and digits only at the end of a name such as {@code DIFF1}. */
    private static boolean isWord(Args args, int index) {
        int length = args.length(index);
        if (length > MAX_WORD_BYTES) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            int c = args.buffer()[args.offset(index) + i];
            boolean letter = (c | ' ') >= 'a' && (c | ' ') <= 'z';
            boolean finalDigit = i > 0 && i == length - 1 && c >= '0' && c <= '9';
            if (!letter && !finalDigit && ".-_+".indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the requests by the version that rejected them, oldest first. */
    public Map<ServerProfile, List<List<String>>> all() {
        Map<ServerProfile, List<List<String>>> all = new TreeMap<>();
        byProfile.forEach((profile, requests) -> all.put(profile, List.copyOf(requests)));
        return all;
    }

    /** Adds the error reply at {@code start}, which a module's command has written. A very long one is ignored. */
    public void addModuleError(RespWriter out, int start) {
        int length = out.length() - start - "-\r\n".length();
        if (length > 0 && length <= MAX_ERROR_BYTES) {
            String text = new String(out.buffer(), start + 1, length, StandardCharsets.ISO_8859_1);
            moduleErrors.addLast(text);
            if (moduleErrors.size() > MAX_REQUESTS) {
                moduleErrors.removeFirst();
            }
        }
    }

    /** Returns the latest distinct errors of modules' commands as byte strings, oldest first. */
    public List<String> moduleErrors() {
        return List.copyOf(moduleErrors);
    }

    public void clear() {
        moduleErrors.clear();
        byProfile.clear();
    }
}

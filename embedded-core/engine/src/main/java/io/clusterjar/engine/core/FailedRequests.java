package io.clusterjar.engine.core;

import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The latest distinct requests that failed with {@code ERR}, from which a test report derives the commands and options
 * that the node's version lacks. Used on the node's thread.
 */
public final class FailedRequests {
    public static final int MAX_REQUESTS = 64;
    private static final int MAX_ARGS = 64;
    private static final int MAX_WORD_BYTES = 64;

    private final Set<List<String>> requests = new LinkedHashSet<>();

    /** Adds a request. An argument that cannot be a command, option or parameter name is stored as an empty string. */
    void add(Args args) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < Math.min(args.count(), MAX_ARGS); i++) {
            words.add(isWord(args, i) ? args.text(i) : "");
        }
        add(words);
    }

    public void add(List<String> words) {
        requests.remove(words);
        requests.add(words);
        if (requests.size() > MAX_REQUESTS) {
            requests.remove(requests.iterator().next());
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

    /** Returns the requests, oldest first. */
    public List<List<String>> all() {
        return List.copyOf(requests);
    }
}

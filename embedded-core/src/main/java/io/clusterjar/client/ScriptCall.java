package io.clusterjar.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Builds the arguments of an {@code EVAL} command. */
public final class ScriptCall {
    private ScriptCall() {}

    public static String[] words(String script, List<String> keys, String... arguments) {
        Objects.requireNonNull(script, "script");
        Objects.requireNonNull(keys, "keys");
        Words.checkEach("keys", keys.toArray());
        Words.checkEach("arguments", arguments);
        List<String> words = new ArrayList<>(List.of("EVAL", script, Integer.toString(keys.size())));
        words.addAll(keys);
        words.addAll(List.of(arguments));
        return words.toArray(new String[0]);
    }
}

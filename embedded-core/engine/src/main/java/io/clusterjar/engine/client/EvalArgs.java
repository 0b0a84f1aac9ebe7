package io.clusterjar.engine.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Builds the arguments of an {@code EVAL} command. */
public final class EvalArgs {
    private EvalArgs() {}

    public static String[] of(String script, List<String> keys, String... arguments) {
        Objects.requireNonNull(script, "script");
        Objects.requireNonNull(keys, "keys");
        RequestArgs.checkEach("keys", keys.toArray());
        RequestArgs.checkEach("arguments", arguments);
        List<String> args = new ArrayList<>(List.of("EVAL", script, Integer.toString(keys.size())));
        args.addAll(keys);
        args.addAll(List.of(arguments));
        return args.toArray(new String[0]);
    }
}

package io.clusterjar.server;

import io.clusterjar.engine.config.KnownModule;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The modules that {@code --modules} selects. They are read before the files, which can set their parameters.
 *
 * @param otherArgs the arguments without that option
 */
record ModulesOption(List<String> ids, List<String> otherArgs) {
    private static final String OPTION = "--modules";

    /** Throws {@link IllegalArgumentException} if a name is missing or unknown. */
    static ModulesOption parse(List<String> args) {
        List<String> ids = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Iterator<String> remaining = args.iterator(); remaining.hasNext(); ) {
            String arg = remaining.next();
            if (arg.equals(OPTION)) {
                ids.addAll(find(remaining.hasNext() ? remaining.next() : ""));
            } else if (arg.startsWith(OPTION + "=")) {
                ids.addAll(find(arg.substring(OPTION.length() + 1)));
            } else {
                others.add(arg);
            }
        }
        return new ModulesOption(List.copyOf(ids), List.copyOf(others));
    }

    private static List<String> find(String names) {
        return Stream.of(names.split(",", -1))
                .flatMap(name -> KnownModule.select(OPTION, name).stream())
                .map(KnownModule::id)
                .toList();
    }
}

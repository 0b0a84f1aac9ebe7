package io.clusterjar.search.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ModuleSettings;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.Parameter;
import io.clusterjar.search.schema.Arguments;
import io.clusterjar.search.text.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code FT.CONFIG}: the {@code search-*} parameters under their older names. */
final class LegacyConfig {
    /** @param constant the value of an option that has no parameter, and so cannot change */
    private record Option(String name, @Nullable Parameter parameter, String constant) {}

    /** The options that Search 8.0 lists here, although {@code CONFIG GET} does not. */
    private static final List<Parameter> COORDINATOR = List.of(
            Parameter.CONN_PER_SHARD,
            Parameter.CURSOR_REPLY_THRESHOLD,
            Parameter.SEARCH_THREADS,
            Parameter.TOPOLOGY_VALIDATION_TIMEOUT);

    private static final List<Option> OPTIONS = options();

    private LegacyConfig() {}

    private static List<Option> options() {
        List<Option> options = new ArrayList<>();
        Stream.of(Parameter.values())
                .filter(parameter -> !COORDINATOR.contains(parameter))
                .forEach(parameter -> options.add(new Option(parameter.name(), parameter, "")));
        options.addAll(List.of(
                new Option("MAXEXPANSIONS", Parameter.MAXPREFIXEXPANSIONS, ""),
                new Option("WORKER_THREADS", Parameter.WORKERS, ""),
                new Option("PRIVILEGED_THREADS_NUM", Parameter.WORKERS_PRIORITY_BIAS_THRESHOLD, ""),
                new Option("MT_MODE", null, "MT_MODE_OFF"),
                new Option("GC_POLICY", null, "fork"),
                new Option("FORK_GC_CLEAN_NUMERIC_EMPTY_NODES", null, "true"),
                new Option("_FORK_GC_CLEAN_NUMERIC_EMPTY_NODES", null, "true"),
                new Option("UPGRADE_INDEX", null, "Upgrade config for upgrading"),
                // The options of Redis' cluster coordinator, without its second TIMEOUT: Jedis rejects duplicates.
                new Option("PARTITIONS", null, "AUTO"),
                new Option("OSS_GLOBAL_PASSWORD", null, "Password: *******")));
        COORDINATOR.forEach(parameter -> options.add(new Option(parameter.name(), parameter, "")));
        return List.copyOf(options);
    }

    static CallOutcome run(Call call) {
        Requests.checkCount(call, 3, Integer.MAX_VALUE);
        Args args = call.args();
        if (args.is(1, "get")) {
            return get(call);
        } else if (args.is(1, "set")) {
            return set(call);
        } else if (args.is(1, "help")) {
            throw new CommandError("ERR FT.CONFIG HELP is not supported by clusterjar");
        }
        return call.reply().status("No such configuration action");
    }

    private static CallOutcome get(Call call) {
        Option named = find(call.args().text(2));
        List<Option> options = call.args().is(2, "*") ? listed(call) : named == null ? List.of() : List.of(named);
        Reply reply = call.reply();
        boolean isMap = reply.out().version() == 3;
        if (isMap) {
            reply.map(options.size());
        } else {
            reply.array(options.size());
        }
        for (Option option : options) {
            if (!isMap) {
                reply.array(2);
            }
            reply.status(option.name());
            String value = valueOf(option, call.config().modules());
            if (value.isEmpty()) {
                reply.nullBulk();
            } else {
                reply.bulk(value);
            }
        }
        return reply.done();
    }

    private static List<Option> listed(Call call) {
        return OPTIONS.stream()
                .filter(option -> option.parameter() == null
                        || COORDINATOR.contains(option.parameter())
                        || call.config().modules().isListed(option.parameter().definition(), call.profile()))
                .toList();
    }

    private static String valueOf(Option option, ModuleSettings settings) {
        Parameter parameter = option.parameter();
        if (parameter == null) {
            return option.constant();
        }
        String value = settings.text(parameter.definition());
        if (isResultLimit(parameter) && value.equals(Long.toString(Parameter.UNLIMITED))) {
            return "unlimited";
        }
        return value.equals("yes") ? "true" : value.equals("no") ? "false" : value;
    }

    private static CallOutcome set(Call call) {
        Args args = call.args();
        Option option = find(args.text(2));
        if (option == null) {
            throw new SearchError(ErrorCode.OPTION_INVALID, "Invalid option");
        }
        Parameter parameter = option.parameter();
        if (parameter == null || parameter.definition().isImmutable()) {
            throw new SearchError(ErrorCode.OPTION_BAD, "Not modifiable at runtime");
        }
        if (args.count() == 3) {
            throw new SearchError(ErrorCode.PARSE_ARGS, Arguments.MISSING);
        }
        try {
            call.config().modules().set(parameter.definition().name(), toValue(parameter, args.text(3)));
        } catch (IllegalArgumentException _) {
            throw refusal(parameter, args.text(3));
        }
        return call.reply().status(args.count() > 4 ? "EXCESSARGS" : "OK");
    }

    private static String toValue(Parameter parameter, String text) {
        if (isResultLimit(parameter) && text.equals("-1")) {
            return Long.toString(Parameter.UNLIMITED);
        }
        String lower = Terms.lowerCase(text);
        return lower.equals("true") ? "yes" : lower.equals("false") ? "no" : text;
    }

    private static CommandError refusal(Parameter parameter, String text) {
        byte[] bytes = Bytes.latin1(text);
        if (parameter.definition().isFixed()) {
            return new CommandError("Only the default value of " + parameter.name() + " is supported by clusterjar");
        } else if (parameter == Parameter.ON_TIMEOUT || parameter == Parameter.ON_OOM) {
            return new SearchError(ErrorCode.VALUE_BAD, "Invalid " + parameter.name() + " value");
        } else if (parameter == Parameter.DEFAULT_SCORER) {
            return new SearchError(ErrorCode.VALUE_BAD, "Invalid default scorer value");
        } else if (!Numbers.isLong(bytes, 0, bytes.length)) {
            return new SearchError(ErrorCode.PARSE_ARGS, Arguments.NOT_CONVERTIBLE);
        } else if ((parameter == Parameter.WORKERS || parameter == Parameter.MIN_OPERATION_WORKERS)
                && !text.startsWith("-")) {
            return new SearchError(
                    ErrorCode.LIMIT_OVER, "Number of worker threads cannot exceed " + Parameter.MAX_WORKERS);
        }
        return parameter == Parameter.DEFAULT_DIALECT
                ? new SearchError(ErrorCode.VALUE_BAD, "Default dialect version cannot be higher than 4")
                : new SearchError(ErrorCode.PARSE_ARGS, Arguments.OUT_OF_BOUNDS);
    }

    private static boolean isResultLimit(Parameter parameter) {
        return parameter == Parameter.MAXSEARCHRESULTS || parameter == Parameter.MAXAGGREGATERESULTS;
    }

    private static @Nullable Option find(String name) {
        return OPTIONS.stream()
                .filter(option -> option.name().equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
    }
}

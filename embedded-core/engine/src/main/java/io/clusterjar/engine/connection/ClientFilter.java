package io.clusterjar.engine.connection;

import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The filters of {@code CLIENT KILL}, which Valkey also accepts in {@code CLIENT LIST}. A client must match all. */
final class ClientFilter {
    private static final String NOT = "not-";
    private static final String KNOWN_FLAGS = "ABEIMNOPRSTUbcdeirtux";
    private static final String INVALID_ID = "ERR client-id should be greater than 0";

    private final EngineCall call;
    private final Args args;
    /** The conditions by filter name. A repeated filter replaces the earlier one, except that lists of IDs add up. */
    private final Map<String, Predicate<Connection>> conditions = new LinkedHashMap<>();

    private final Set<Long> ids = new HashSet<>();
    private final Set<Long> excludedIds = new HashSet<>();

    private ClientFilter(EngineCall call) {
        this.call = call;
        args = call.args();
    }

    /** Returns the filter of {@code CLIENT KILL ip:port}. */
    static ClientFilter ofAddress(EngineCall call) {
        ClientFilter filter = new ClientFilter(call);
        String address = call.args().text(2);
        filter.conditions.put("addr", client -> address.equals(client.remoteAddress()));
        return filter;
    }

    /** Parses the arguments after the subcommand. {@code skipMe} is the default of {@code SKIPME}. */
    static ClientFilter parse(EngineCall call, Users users, boolean skipMe) {
        ClientFilter filter = new ClientFilter(call);
        filter.conditions.put("skipme", filter.skipping(skipMe));
        for (int i = 2; i < call.args().count(); ) {
            i = filter.parseFilter(i, users);
        }
        return filter;
    }

    List<Connection> select(Connections connections) {
        return connections.all().stream()
                .filter(client -> conditions.values().stream().allMatch(condition -> condition.test(client)))
                .toList();
    }

    /** Parses the filter at an argument index, and returns the index of the next one. */
    private int parseFilter(int at, Users users) {
        if (at + 1 == args.count()) {
            throw CommandError.syntax();
        }
        String option = args.text(at).toLowerCase(Locale.ROOT);
        boolean negated = option.startsWith(NOT) && call.profile().has(AdminFeature.EXTENDED_CLIENT_FILTERS);
        String name = negated ? option.substring(NOT.length()) : option;
        if (negated && (name.equals("idle") || name.equals("maxage") || name.equals("skipme"))) {
            throw CommandError.syntax();
        }
        int next = at + 2;
        Predicate<Connection> condition;
        if (name.equals("id") && call.profile().has(AdminFeature.SHARED_CLIENT_FILTERS)) {
            Set<Long> listed = negated ? excludedIds : ids;
            next = parseIds(at + 1, listed);
            condition = client -> listed.contains(client.id());
        } else {
            condition = condition(name, option.toUpperCase(Locale.ROOT), at + 1, users);
        }
        conditions.put(option, negated ? condition.negate() : condition);
        return next;
    }

    /** Adds IDs up to the first argument that is not a number, and returns its index. */
    private int parseIds(int first, Set<Long> listed) {
        for (int at = first; at < args.count(); at++) {
            long id;
            try {
                id = Numbers.parseLong(args.buffer(), args.offset(at), args.length(at));
            } catch (InvalidNumberException _) {
                return at;
            }
            if (id < 1) {
                throw new CommandError(INVALID_ID);
            }
            listed.add(id);
        }
        return args.count();
    }

    private Predicate<Connection> condition(String name, String option, int at, Users users) {
        String value = args.text(at);
        return switch (name) {
            case "id" -> {
                long id = NumericArgs.parseLong(args, at, 1, Long.MAX_VALUE, INVALID_ID);
                yield client -> client.id() == id;
            }
            case "type" -> {
                boolean primary = args.is(at, "primary") && call.profile().has(AdminFeature.SHARED_CLIENT_FILTERS);
                ClientType type = primary ? ClientType.MASTER : ClientType.parse(value);
                yield client -> ClientType.of(client) == type;
            }
            case "addr" -> client -> value.equals(client.remoteAddress());
            case "laddr" -> client -> value.equals(client.localAddress());
            case "user" -> {
                if (users.find(value) == null) {
                    throw new CommandError("ERR No such user '" + value + "'");
                }
                // The master link has no user.
                yield client -> client.kind() != Caller.Kind.MASTER
                        && value.equals(client.session().user().name());
            }
            case "skipme" -> {
                if (!args.is(at, "yes") && !args.is(at, "no")) {
                    throw CommandError.syntax();
                }
                yield skipping(args.is(at, "yes"));
            }
            case "maxage" -> {
                require(AdminFeature.KILL_BY_AGE);
                long seconds = seconds(name, at);
                yield client -> (call.steadyMs() - client.createdMs()) / 1000 >= seconds;
            }
            default -> extendedCondition(name, option, at);
        };
    }

    private Predicate<Connection> extendedCondition(String name, String option, int at) {
        require(AdminFeature.EXTENDED_CLIENT_FILTERS);
        String value = args.text(at);
        return switch (name) {
            case "name" ->
                client -> !value.isEmpty() && value.equals(client.session().name());
            case "lib-name" -> client -> !value.isEmpty() && value.equals(ClientLibrary.nameOf(client));
            case "lib-ver" -> client -> !value.isEmpty() && value.equals(ClientLibrary.versionOf(client));
            case "ip" -> client -> value.equals(ip(client));
            case "idle" -> {
                long seconds = seconds(name, at);
                yield client -> (call.steadyMs() - client.lastActiveMs()) / 1000 >= seconds;
            }
            case "db" -> {
                long database = NumericArgs.parseLong(args, at, "ERR " + option + " is not an integer or out of range");
                long count =
                        call.config().number(call.clusterEnabled() ? ConfigKey.CLUSTER_DATABASES : ConfigKey.DATABASES);
                if (database < 0 || database >= count) {
                    throw new CommandError("ERR " + option + " number should be between 0 and " + (count - 1));
                }
                yield client -> client.session().database() == database;
            }
            case "flags" -> {
                requireLetters(name, option, value, KNOWN_FLAGS);
                yield client -> containsAll(ClientInfoFormatter.flags(client, Tracking.of(client)), value);
            }
            case "capa" -> {
                requireLetters(name, option, value, "r");
                yield client -> containsAll(ClientInfoFormatter.capabilities(client), value);
            }
            default -> throw CommandError.syntax();
        };
    }

    private Predicate<Connection> skipping(boolean skipMe) {
        return client -> !skipMe || client != call.connection();
    }

    private void require(AdminFeature feature) {
        if (!call.profile().has(feature)) {
            throw CommandError.syntax();
        }
    }

    private long seconds(String name, int at) {
        long seconds = NumericArgs.parseLong(args, at, "ERR " + name + " is not an integer or out of range");
        if (seconds <= 0) {
            throw new CommandError("ERR " + name + " should be greater than 0");
        }
        return seconds;
    }

    private static void requireLetters(String name, String option, String letters, String known) {
        if (!containsAll(known, letters)) {
            String filter = option.equalsIgnoreCase(name) ? "provided" : option;
            throw new CommandError("ERR Unknown " + name + " found in the " + filter + " filter: " + letters);
        }
    }

    private static boolean containsAll(String text, String letters) {
        return letters.chars().allMatch(letter -> text.indexOf(letter) >= 0);
    }

    private static String ip(Connection client) {
        String address = client.remoteAddress();
        return address.substring(0, Math.max(0, address.lastIndexOf(':')))
                .replace("[", "")
                .replace("]", "");
    }
}

package io.clusterjar.internal.fault.spec;

import io.clusterjar.Moment;
import io.clusterjar.RedisError;
import io.clusterjar.simulation.plan.Selector;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameters of a request fault: those that match requests, and the effects, of which a fault has one. */
public final class RequestParameters {
    private static final List<String> SQL_VERBS = List.of(
            "SELECT",
            "WITH",
            "VALUES",
            "INSERT",
            "UPDATE",
            "DELETE",
            "MERGE",
            "REPLACE",
            "CALL",
            "COMMIT",
            "ROLLBACK",
            "BEGIN",
            "SET",
            "CREATE",
            "ALTER",
            "DROP",
            "TRUNCATE");

    private RequestParameters() {}

    /** Returns the standard error that has this code, ignoring case. */
    public static Optional<RedisError> standardError(String code) {
        return Arrays.stream(RedisError.values())
                .filter(error -> error.name().equalsIgnoreCase(code))
                .findFirst();
    }

    static List<Parameter> match() {
        return Stream.of(
                        Parameter.target("nodes", Range.RECEIVERS, "The nodes that receive the request.")
                                .orElse(Selector.all()),
                        text("commands", Range.NOT_BLANK, "Command names, such as SET or CONFIG|GET.")
                                .list(),
                        Parameter.choice(
                                "access",
                                new String[] {"reads", "writes"},
                                "Commands that only read keys, or that may write; instead of commands."),
                        text("key", Range.ANY, "A glob that one of the keys matches.")
                                .list(),
                        text("argument", Range.ANY, "A glob that one of the arguments matches, ignoring case.")
                                .list(),
                        text("client", Range.NOT_EMPTY, "The client view through which the request is sent."),
                        text(
                                "clientName",
                                Range.NOT_EMPTY,
                                "The name that the connection has set with CLIENT SETNAME."),
                        count("first", "Only this many matching requests, from the first."),
                        count("nth", "Only the matching request with this number, from 1."))
                .map(parameter -> parameter.in("match"))
                .toList();
    }

    static Parameter[] effects() {
        return Stream.of(
                        text(
                                "error",
                                Range.ERROR,
                                "Replies with an error: a standard code such as LOADING, or a whole line."),
                        new Parameter("delay", Parameter.Type.DURATION, Range.AT_LEAST_1_MS, "Delays the request."),
                        Parameter.choice("drop", Moment.values(), "Closes the connection at this moment."),
                        Parameter.choice("crash", Moment.values(), "Crashes the node at this moment."),
                        new Parameter(
                                "moved", Parameter.Type.SELECTOR, Range.NODES, "Replies with MOVED to this node."),
                        new Parameter("ask", Parameter.Type.SELECTOR, Range.NODES, "Replies with ASK to this node."),
                        Parameter.choice("reply", new String[] {"ok", "nil"}, "Replies with OK or with null."),
                        text("string", Range.ANY, "Replies with this string."),
                        new Parameter("integer", Parameter.Type.INTEGER, Range.ANY, "Replies with this integer."),
                        text("array", Range.ANY, "Replies with this array of strings.")
                                .list(),
                        text("java", Range.ANY, "Describes an effect that only Java can inject, such as a callback."))
                .map(parameter -> parameter.in("effect"))
                .toArray(Parameter[]::new);
    }

    static void check(FaultValue fault) {
        fault.requireAtMostOne(List.of("commands", "access"));
        fault.requireAtMostOne(List.of("first", "nth"));
        List<String> effects =
                fault.type().ownParameters().stream().map(Parameter::name).toList();
        fault.requireAtMostOne(effects);
        if (effects.stream().noneMatch(fault::has)) {
            throw new FaultArgumentException(
                    "effect", "an effect is missing; give one of " + effects.subList(0, effects.size() - 1));
        }
        if (fault.selector("nodes") == Selectors.Group.DATABASE) {
            checkDatabase(fault);
        }
    }

    private static void checkDatabase(FaultValue fault) {
        List<String> valid = List.of("commands", "access", "client", "first", "nth", "delay", "drop");
        for (Parameter parameter : fault.type().parameters()) {
            String name = parameter.name();
            if (!parameter.isPositional() && fault.has(name) && !valid.contains(name)) {
                throw new FaultArgumentException(name, name + " does not apply to the database; use " + valid);
            }
        }
        for (String verb : fault.has("commands") ? fault.list("commands", String.class) : List.<String>of()) {
            if (!SQL_VERBS.contains(verb.toUpperCase(Locale.ROOT))) {
                throw new FaultArgumentException("commands", "commands=" + verb + " must be among " + SQL_VERBS);
            }
        }
        if (fault.has("drop")
                && !List.of(Moment.BEFORE_COMMAND, Moment.BEFORE_REPLY).contains(fault.get("drop", Moment.class))) {
            throw new FaultArgumentException(
                    "drop",
                    "drop=" + Parameter.kebabCase(fault.get("drop", Moment.class))
                            + " must be before-command or before-reply for the database");
        }
    }

    private static Parameter text(String name, Range range, String description) {
        return new Parameter(name, Parameter.Type.TEXT, range, description);
    }

    private static Parameter count(String name, String description) {
        return new Parameter(name, Parameter.Type.INTEGER, Range.atLeast(1), description);
    }
}

package io.clusterjar.control.fault;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.CutMode;
import io.clusterjar.Endpoint;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.Plane;
import io.clusterjar.RequestPattern;
import io.clusterjar.control.action.CommandLine;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.internal.fault.spec.FaultSyntax;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Parameter;
import io.clusterjar.internal.fault.spec.RequestParameters;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The injection of a fault. Its Java calls the method that the table of kinds names, if the fault's selectors have a
 * Java form. Otherwise it injects the text form.
 *
 * @param named the endpoints of each argument that consists only of names
 * @param variable the variable of the result, or null if that is not one active fault
 */
record Injection(FaultValue fault, Map<String, List<Endpoint>> named, Code.@Nullable Variable variable)
        implements Operation {
    private static final Code NETWORK = Code.of("#.network()");

    /** The methods of {@code RequestPattern} and {@code When} whose names differ from those of their parameters. */
    private static final Map<String, String> REQUEST_METHODS = Map.ofEntries(
            Map.entry("nodes", "on"),
            Map.entry("argument", "with"),
            Map.entry("client", "from"),
            Map.entry("clientName", "fromClient"),
            Map.entry("error", "answerError"),
            Map.entry("drop", "dropConnection"),
            Map.entry("crash", "crashNode"),
            Map.entry("moved", "answerMoved"),
            Map.entry("ask", "answerAsk"),
            Map.entry("string", "answer"),
            Map.entry("integer", "answer"));

    @Override
    public Forms render() {
        Optional<Code> call = call();
        // The endpoints are not printed, but the export must know that the statement needs them.
        Code java = call.orElseGet(
                () -> Code.of("#.inject($.parse($))", FaultSpec.class, fault.toString(), List.copyOf(named.values())));
        boolean holds = fault.kind() == Kind.HOLD_MESSAGES;
        java = holds && call.isEmpty() && variable != null ? Code.of("($) $", HeldMessages.class, java) : java;
        return new Forms(
                "Inject " + fault,
                CommandLine.of("inject")
                        .arguments(FaultSyntax.split(fault.toString(), " "))
                        .text(),
                variable == null ? java.plus(";") : java.assignTo(holds ? HeldMessages.class : Fault.class, variable));
    }

    @Override
    public Set<Trait> traits() {
        Set<Trait> traits = traitsOf(fault);
        if (call().isPresent()
                && traits.isEmpty()
                && (fault.type().target() == Target.PARTITION || fault.kind() == Kind.CRASH)) {
            traits.add(Trait.PREDICTABLE);
        }
        return traits;
    }

    /** Returns the traits of a fault that do not depend on its targets. */
    static Set<Trait> traitsOf(FaultValue fault) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (fault.delaysTraffic()) {
            traits.add(Trait.DELAYS);
        }
        if (fault.isRandom()) {
            traits.add(Trait.RANDOM);
        }
        if (fault.isSet("powerLoss")) {
            traits.add(Trait.LOSES_UNSYNCED_DATA);
        }
        if (fault.type().target() == Target.OPERATION && fault.has("node") && fault.kind() != Kind.FULL_HEAP) {
            traits.addAll(List.of(Trait.RUNS_COMMANDS, Trait.CHANGES_TOPOLOGY));
        }
        return traits;
    }

    /** Returns the endpoints of an argument, or none if it is absent or selects by role. */
    List<Endpoint> endpoints(String parameter) {
        return named.getOrDefault(parameter, List.of());
    }

    private Optional<Code> call() {
        Optional<Code> node = one("node").map(only -> Code.of("$", only));
        return switch (fault.type().target()) {
            case PARTITION -> partition();
            case REQUESTS -> request();
            case LINKS -> links().flatMap(this::method);
            case MESSAGES -> messages().flatMap(this::method);
            case NETWORK -> method(NETWORK);
            case NODE -> node.flatMap(this::method);
            case DISK -> node.flatMap(server -> method(server.call("disk")));
            case NODE_CLOCK -> node.flatMap(server -> method(server.call("clock")));
            case CLUSTER_CLOCK, OPERATION, PLAN, MIGRATION -> Optional.empty();
        };
    }

    /** Passes the kind's own parameters. A node replaces the others, and an optional zero or false is left out. */
    private Optional<Code> method(Code receiver) {
        String method = fault.type().javaMethod();
        if (method.isEmpty() || Stream.of("permanent", "host", "swapWith").anyMatch(fault::isSet)) {
            return Optional.empty();
        }
        List<Object> arguments = new ArrayList<>();
        for (Parameter parameter : fault.type().ownParameters()) {
            Object value = fault.arguments().get(parameter.name());
            if (value instanceof Selector) {
                return one(parameter.name()).map(other -> receiver.call(method, other));
            } else if (fault.isSet(parameter.name())
                    || (value != null && !value.equals(false) && !value.equals(Duration.ZERO))) {
                arguments.add(parameter.name().equals("powerLoss") ? CrashMode.POWER_LOSS : value);
            }
        }
        return Optional.of(receiver.call(method, arguments));
    }

    private Optional<Code> partition() {
        List<List<Endpoint>> sides = fault.has("b") ? List.of(endpoints("a"), endpoints("b")) : List.of(endpoints("a"));
        if (sides.contains(List.of())) {
            return Optional.empty();
        }
        if (Stream.of("mode", "planes", "oneWay").noneMatch(fault::isSet)) {
            return Optional.of(NETWORK.call(fault.type().javaMethod(), fault.has("b") ? groups(sides) : sides));
        }
        Code cut = narrow(Code.of("$." + fault.get("mode", CutMode.class).name(), Cut.class), true);
        return Optional.of(NETWORK.call(fault.type().javaMethod(), groups(sides), cut));
    }

    /** Returns the {@code Network.Link} of a link fault. */
    Optional<Code> links() {
        List<Selector> sides = List.of(fault.selector("a"), fault.selector("b"));
        boolean oneWay = fault.isSet("oneWay");
        if (sides.equals(List.of(Selector.all(), Selector.rest())) && !oneWay) {
            return Optional.of(narrow(NETWORK.call("allLinks"), false));
        } else if (sides.containsAll(List.of(Selector.all(), Selectors.Group.CLIENTS)) && oneWay) {
            return Optional.of(narrow(
                    NETWORK.call(sides.get(0) == Selector.all() ? "repliesToClients" : "requestsFromClients"), false));
        } else if (named.containsKey("a") && sides.get(1) == Selector.rest()) {
            return Optional.of(narrow(NETWORK.call("linksOf", endpoints("a")), true));
        } else if (named.containsKey("a") && named.containsKey("b")) {
            String method = one("a").isPresent() && one("b").isPresent() ? "link" : "links";
            return Optional.of(narrow(NETWORK.call(method, groups(List.of(endpoints("a"), endpoints("b")))), true));
        }
        return Optional.empty();
    }

    /** Restricts a {@code Cut} or a {@code Network.Link}. */
    private Code narrow(Code all, boolean withDirection) {
        Code code = withDirection && fault.isSet("oneWay") ? all.call("oneWay") : all;
        code = fault.isSet("planes") ? code.call("on", fault.list("planes", Plane.class)) : code;
        return fault.isSet("share") ? code.call("share", fault.number("share")) : code;
    }

    private static List<?> groups(List<List<Endpoint>> sides) {
        return sides.stream().allMatch(side -> side.size() == 1)
                ? sides
                : sides.stream()
                        .map(side -> Code.of("$.of($)", List.class, side))
                        .toList();
    }

    private Optional<Code> messages() {
        Code code = NETWORK.call("messages", fault.isSet("types") ? fault.get("types", List.class) : List.of());
        code = fault.isSet("a") ? code.call("from", endpoints("a")) : code;
        code = fault.isSet("b") ? code.call("to", endpoints("b")) : code;
        return Optional.of(code).filter(_ -> isRedisNodes("a") && isRedisNodes("b"));
    }

    private Optional<Code> request() {
        Code pattern = fault.has("commands")
                ? Code.of("$.command($)", RequestPattern.class, fault.list("commands", String.class))
                : Code.of("$", RequestPattern.class).call(fault.has("access") ? fault.text("access") : "anyRequest");
        for (String name : List.of("key", "argument", "nodes", "client", "clientName", "first", "nth")) {
            if (fault.isSet(name)) {
                Object value = fault.get(name, Object.class);
                for (Object each : value instanceof List<?> globs
                        ? globs
                        : List.of(named.containsKey(name) ? endpoints(name) : value)) {
                    pattern = pattern.call(REQUEST_METHODS.getOrDefault(name, name), each);
                }
            }
        }
        String effect = fault.type().ownParameters().stream()
                .map(Parameter::name)
                .filter(fault::has)
                .findFirst()
                .orElseThrow();
        Object value = fault.get(effect, Object.class);
        Code when = Code.of("#.when($)", pattern);
        String method = REQUEST_METHODS.getOrDefault(effect, effect);
        Optional<Code> call = switch (effect) {
            case "error" ->
                Optional.of(when.call(
                        method,
                        RequestParameters.standardError((String) value)
                                .map(Object.class::cast)
                                .orElse(value)));
            case "reply" -> Optional.of(when.plus(value.equals("ok") ? ".answerOk()" : ".answer(null)"));
            case "array" -> Optional.of(when.plus(".answer($.of($))", List.class, value));
            case "moved", "ask" -> one(effect).map(node -> when.call(method, node));
            default -> Optional.of(when.call(method, value));
        };
        return call.filter(_ -> isRedisNodes("nodes"));
    }

    private Optional<Endpoint> one(String parameter) {
        return endpoints(parameter).size() == 1
                ? Optional.of(endpoints(parameter).getFirst())
                : Optional.empty();
    }

    /** Returns true if an argument has its default or names only Redis nodes. */
    private boolean isRedisNodes(String parameter) {
        return !fault.isSet(parameter)
                || (named.containsKey(parameter)
                        && endpoints(parameter).stream().allMatch(ClusterNode.class::isInstance));
    }
}

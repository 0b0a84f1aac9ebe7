package io.clusterjar.control.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.control.action.CommandLine;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A call on an active fault. If no action declares the fault's variable, the Java looks the fault up by its
 * description, because its ID can differ in a replay.
 *
 * @param fault the fault before the call
 *
 * @param type the type that declares the method
 * @param step the step to which a migration advances
 */
record FaultCall(
        Method method,
        FaultView fault,
        Class<? extends Fault> type,
        @Nullable Enum<?> step) implements Operation {
    /** The calls, each with its Java method and the start of its description. */
    enum Method {
        HEAL("close", "Heal "),
        COMPLETE("close", "Complete the migration: "),
        ADVANCE("advanceTo", "Continue the migration: "),
        CANCEL("cancel", "Cancel the migration: "),
        RELEASE("release", "Release the messages of: "),
        DISCARD("discard", "Discard the messages of: ");

        private final String java;
        private final String phrase;

        Method(String java, String phrase) {
            this.java = java;
            this.phrase = phrase;
        }
    }

    FaultCall(Method method, ActiveFault fault, Class<? extends Fault> type, @Nullable Enum<?> step) {
        this(method, FaultView.of(fault), type, step);
    }

    @Override
    public Forms render() {
        Code call = Code.of("").call(method.java, step == null ? List.of() : step);
        Code lookup = Code.of(
                "#.activeFaults().stream().filter(active -> active.description().equals($)).findFirst()",
                fault.description());
        lookup = type == Fault.class ? lookup : lookup.plus(".flatMap(active -> active.as($.class))", type);
        Code java = Code.of(
                "$;",
                new Code.IfDeclared(
                        fault.variable(),
                        Code.of("$$", fault.variable(), call),
                        lookup.plus(".ifPresent(found -> found$)", call)));
        String path = "/v1/faults/" + fault.id() + "/" + Json.name(method);
        String cli = type == Fault.class
                ? CommandLine.of("heal", fault.id()).text()
                : step == null ? Quoting.cli("api", "POST", path) : Json.cli("POST", path, Map.of("step", step));
        return new Forms(
                method.phrase + fault.description() + (step == null ? "" : ", up to " + Json.name(step)), cli, java);
    }

    @Override
    public Set<Trait> traits() {
        return type == Fault.class ? Set.of(Trait.PREDICTABLE) : Set.of();
    }
}

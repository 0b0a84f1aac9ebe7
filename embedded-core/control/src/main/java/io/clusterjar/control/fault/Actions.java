package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AtomicResharding;
import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.CutMode;
import io.clusterjar.Endpoint;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.Journal;
import io.clusterjar.LoadCause;
import io.clusterjar.Moment;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.ServerVersion;
import io.clusterjar.SlotRange;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Appends actions to a session's log, with the imports that their Java needs. */
public final class Actions {
    /** The response of a request that has no other result. */
    public record ActionResult(
            @JsonPropertyDescription("The recorded action.") Action action) {}

    private static final List<Class<?>> IMPORTABLE = List.of(
            AtomicReshardStep.class,
            AtomicResharding.class,
            BusMessageType.class,
            ClusterNode.class,
            CrashMode.class,
            Cut.class,
            CutMode.class,
            Fault.class,
            HeldMessages.class,
            Journal.class,
            LoadCause.class,
            Moment.class,
            OldAddress.class,
            Plane.class,
            ProxyNode.class,
            RedisError.class,
            RequestPattern.class,
            ReshardStep.class,
            Resharding.class,
            ServerVersion.class,
            SlotRange.class,
            Duration.class,
            List.class,
            Map.class);

    /** Matches a string literal or a type name, so that a name within a literal is skipped. */
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\b[A-Z]\\w*");

    private Actions() {}

    /** Appends an action and returns it. */
    public static Action add(Session session, String description, String java, String cli) {
        Set<String> tokens =
                TOKEN.matcher(java).results().map(MatchResult::group).collect(Collectors.toSet());
        List<String> imports = IMPORTABLE.stream()
                .filter(type -> tokens.contains(type.getSimpleName()))
                .map(Class::getName)
                .toList();
        return session.actions().add(description, java, cli, imports, List.of());
    }

    /** Appends an action and returns it as a response. */
    public static ActionResult result(Session session, String description, String java, String cli) {
        return new ActionResult(add(session, description, java, cli));
    }

    /** Returns the names of endpoints as one text. */
    public static String names(List<? extends Endpoint> endpoints, String separator) {
        return endpoints.stream().map(Endpoint::name).collect(Collectors.joining(separator));
    }

    /** Returns the words of a command-line option. A value that looks like an option is attached to its name. */
    public static List<String> option(String name, String value) {
        return value.startsWith("-") ? List.of(name + "=" + value) : List.of(name, value);
    }
}

package io.clusterjar.control.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.CutMode;
import io.clusterjar.Endpoint;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The description and the command line of a valid injection. */
final class FaultText {
    private final Session session;
    private final NewFault spec;

    FaultText(Session session, NewFault spec) {
        this.session = session;
        this.spec = spec;
    }

    String description(Fault fault) {
        return switch (spec.kind()) {
            case PARTITION -> "Partition " + names(spec.a(), ", ") + " from " + names(spec.b(), ", ") + cutDetails();
            case ISOLATE -> "Isolate " + names(spec.a(), ", ") + cutDetails();
            case CRASH -> (Fields.isTrue(spec.powerLoss()) ? "Cut the power of " : "Crash ") + node();
            case PAUSE -> "Pause " + node() + (spec.duration() == null ? "" : " for " + Durations.cli(spec.duration()));
            default -> "Inject " + FaultDescriptions.shorten(fault.description());
        };
    }

    private String cutDetails() {
        List<String> details = new ArrayList<>();
        if (spec.mode() != null && spec.mode() != CutMode.BLACKHOLE) {
            details.add(Json.name(spec.mode()));
        }
        if (Fields.isTrue(spec.oneWay())) {
            details.add("one way");
        }
        if (spec.planes() != null) {
            details.add(planes(spec.planes(), " and ") + " only");
        }
        return details.isEmpty() ? "" : " (" + String.join(", ", details) + ")";
    }

    String cli() {
        List<String> words = new ArrayList<>(operands());
        if (words.isEmpty() || words.stream().anyMatch(word -> word.startsWith("-"))) {
            return Json.cli("POST", "/v1/faults", spec);
        }
        if (spec.mode() != null && spec.mode() != CutMode.BLACKHOLE) {
            words.addAll(List.of("--mode", Json.name(spec.mode())));
        }
        if (Fields.isTrue(spec.oneWay())) {
            words.add("--one-way");
        }
        if (spec.planes() != null) {
            words.addAll(List.of("--planes", planes(spec.planes(), ",")));
        }
        if (Fields.isTrue(spec.powerLoss())) {
            words.add("--power-loss");
        }
        addDuration(words, "--jitter", spec.jitter());
        addDuration(words, "--for", spec.duration());
        return Quoting.cli(words);
    }

    /** Returns the command and its operands, or nothing if no command can express the fault. */
    private List<String> operands() {
        return switch (spec.kind()) {
            case PARTITION -> List.of("partition", names(spec.a(), ","), names(spec.b(), ","));
            case ISOLATE -> List.of(("isolate," + names(spec.a(), ",")).split(",", -1));
            case LATENCY -> latencyOperands();
            case CRASH, PAUSE -> List.of(Json.name(spec.kind()), node());
            default -> List.of();
        };
    }

    private List<String> latencyOperands() {
        if (spec.a() == null || spec.a().contains(ActiveFault.ALL_CLIENTS) || spec.share() != null) {
            return List.of();
        }
        String latency = Durations.cli(ApiException.require(spec.latency(), "latency"));
        return spec.b() == null || spec.b().isEmpty()
                ? List.of("latency", latency, names(spec.a(), ","))
                : List.of("latency", latency, names(spec.a(), ","), names(spec.b(), ","));
    }

    private static void addDuration(List<String> words, String option, @Nullable Duration duration) {
        if (duration != null) {
            words.addAll(List.of(option, Durations.cli(duration)));
        }
    }

    private static String planes(List<Plane> planes, String separator) {
        return String.join(separator, planes.stream().distinct().map(Json::name).toList());
    }

    private String names(@Nullable List<String> group, String separator) {
        return LinkSelection.group(session, "a", group).stream()
                .map(Endpoint::name)
                .collect(Collectors.joining(separator));
    }

    private String node() {
        return session.server("node", ApiException.require(spec.node(), "node")).name();
    }
}

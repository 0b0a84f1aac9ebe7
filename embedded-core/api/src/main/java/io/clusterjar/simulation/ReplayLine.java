package io.clusterjar.simulation;

import io.clusterjar.engine.util.TextHash;
import io.clusterjar.internal.fault.spec.FaultSyntax;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The single line, printed with each failure, that identifies a run for {@link Simulation#replay}.
 *
 * <pre>{@code
 * clusterjar-replay: v=4 by=0.1.0 spec=4f0d0f5f seed=42 duration=120000 size=3x1:1x100 plan=09d6... trace=77ab...
 * }</pre>
 *
 * <p>The line includes the steps only if they differ from the plan that the simulation generates for the seed.
 *
 * @param version the format version: 4, or 3 for an older line without steps, whose plan hash cannot be checked
 * @param by the clusterjar version that made the run
 * @param spec the hash of the deployment specification
 * @param seed the seed
 * @param duration the length of the fault phase
 * @param size {@code <masters>x<replicas per master>:<clients>x<operations per client>}
 * @param planHash the hash of the fault plan
 * @param trace the {@link SeedResult#traceHash}, used to detect a replay that differs
 * @param steps the plan, if the seed does not determine it
 * @since 0.1.0
 */
public record ReplayLine(
        int version,
        String by,
        long spec,
        long seed,
        Duration duration,
        String size,
        long planHash,
        long trace,
        Optional<FaultPlan> steps) {
    /** Rejects null components. */
    public ReplayLine {
        Objects.requireNonNull(by, "by");
        Objects.requireNonNull(duration, "duration");
        Objects.requireNonNull(size, "size");
        Objects.requireNonNull(steps, "steps");
    }

    /** The prefix of every replay line. */
    public static final String PREFIX = "clusterjar-replay:";

    static final int VERSION = 4;

    /** The version whose steps and plan hash use the old spelling of faults. */
    private static final int OLD_VERSION = 3;

    /**
     * Parses a replay line, ignoring any text before {@link #PREFIX}.
     *
     * @throws IllegalArgumentException if the line is malformed or has a different format version
     */
    public static ReplayLine parse(String text) {
        Objects.requireNonNull(text, "text");
        int start = text.indexOf(PREFIX);
        if (start < 0) {
            throw new IllegalArgumentException("line=" + text + " does not contain " + PREFIX);
        }
        String rest = text.substring(start + PREFIX.length()).trim();
        int stepsAt = rest.indexOf(" steps=");
        String head = stepsAt < 0 ? rest : rest.substring(0, stepsAt);
        Map<String, String> fields = new LinkedHashMap<>();
        for (String token : head.split("\\s+")) {
            int equals = token.indexOf('=');
            if (equals > 0) {
                fields.put(token.substring(0, equals), token.substring(equals + 1));
            }
        }
        String version = fields.getOrDefault("v", "none");
        boolean isOld = version.equals(Integer.toString(OLD_VERSION));
        if (!isOld && !version.equals(Integer.toString(VERSION))) {
            throw new IllegalArgumentException("line=" + text + " has format version " + version + ", expected "
                    + OLD_VERSION + " or " + VERSION + "; replay it with the clusterjar version that printed it");
        }
        try {
            long planHash = Long.parseUnsignedLong(requireField(fields, "plan", text), 16);
            Optional<FaultPlan> steps = Optional.empty();
            if (stepsAt >= 0) {
                String stepsText = rest.substring(stepsAt + " steps=".length());
                FaultPlan plan = FaultPlan.parse(stepsText);
                steps = Optional.of(plan);
                planHash = isOld && planHash == hashOf(stepsText) ? plan.hash() : planHash;
            }
            return new ReplayLine(
                    isOld && steps.isEmpty() ? OLD_VERSION : VERSION,
                    requireField(fields, "by", text),
                    Long.parseUnsignedLong(requireField(fields, "spec", text), 16),
                    Long.parseLong(requireField(fields, "seed", text)),
                    Duration.ofMillis(Long.parseLong(requireField(fields, "duration", text))),
                    requireField(fields, "size", text),
                    planHash,
                    Long.parseUnsignedLong(requireField(fields, "trace", text), 16),
                    steps);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("line=" + text + " contains an invalid number", e);
        }
    }

    /** Returns the hash of steps as they are written. */
    private static long hashOf(String steps) {
        return TextHash.of(FaultSyntax.split(steps, ";").stream()
                .filter(step -> !step.isBlank())
                .map(step -> step.strip() + "\n")
                .collect(Collectors.joining()));
    }

    private static String requireField(Map<String, String> fields, String name, String text) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("line=" + text + " is missing " + name + "=");
        }
        return value;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s v=%d by=%s spec=%s seed=%d duration=%d size=%s plan=%s trace=%s%s",
                PREFIX,
                version,
                by,
                TextHash.hex(spec),
                seed,
                duration.toMillis(),
                size,
                TextHash.hex(planHash),
                TextHash.hex(trace),
                steps.map(plan -> " steps=" + plan.inOneLine()).orElse(""));
    }
}

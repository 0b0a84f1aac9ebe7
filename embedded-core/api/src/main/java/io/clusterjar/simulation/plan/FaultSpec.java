package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.internal.fault.spec.FaultSyntax;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable description of a fault of any {@linkplain ActiveFault.Kind kind}, which can be injected into any
 * deployment or be a step of a {@link FaultPlan}. Equal faults have the same text form.
 *
 * <p>The text form is the kind in kebab case, its {@linkplain Selector targets}, and {@code name=value} options.
 * Durations have units. The manual's page on fault plans lists the parameters of each kind.
 *
 * <pre>{@code
 * FaultSpec slow = FaultSpec.parse("latency master(cart:42) rest latency=200ms planes=client");
 * try (Fault fault = cluster.inject(slow)) {
 *     ...
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
public final class FaultSpec {
    private final FaultValue value;

    private FaultSpec(FaultValue value) {
        this.value = value;
    }

    /**
     * Parses the text form, without the times of a step. The old spelling is also accepted.
     *
     * <p>In the old spelling, which saved plans can contain, a number without a unit is in milliseconds. The exceptions are
     * {@code latency} and {@code jitter} of {@code slow}, which are microseconds. The names differ as follows:
     *
     * <ul>
     *   <li>{@code cut A B} is {@code partition A B}, {@code cut A rest} is {@code isolate A}, and {@code way=one} is
     *       {@code oneWay=true}. {@code cut} is the link fault only with {@code share=}.
     *   <li>{@code slow} is {@code latency}, and {@code lossy} is {@code loss}.
     *   <li>{@code narrow bytes=} is {@code bandwidth bytesPerSecond=}.
     *   <li>{@code slice bytes=} is {@code slice maxBytes=}.
     *   <li>{@code close} is {@code close-after}, and {@code idle} is {@code drop-idle}.
     *   <li>{@code messages action=HOLD} is {@code hold-messages}.
     *   <li>{@code requests command=} is {@code request commands=}.
     *   <li>{@code crash mode=POWER_LOSS} is {@code crash powerLoss=true}.
     *   <li>{@code skew by=} is {@code skew offset=}.
     *   <li>{@code disk kind=SLOW by=} is {@code slow-disk duration=}.
     *   <li>{@code relocate A old=} is {@code address A oldAddress=}.
     *   <li>{@code reassign A B} is {@code address A successor=B}.
     *   <li>{@code config A hz=100} is {@code config A name=hz value=100}.
     * </ul>
     *
     * @throws IllegalArgumentException if the text is malformed
     * @since 0.1.0
     */
    public static FaultSpec parse(String text) {
        return new FaultSpec(FaultSyntax.parse(Objects.requireNonNull(text, "text")));
    }

    /**
     * Returns the fault with these arguments.
     *
     * @param arguments by parameter name; each has a type that {@link #arguments} lists, or is a string such as
     *     {@code "200ms"} or {@code "node-1,node-2"}
     * @throws IllegalArgumentException if an argument is invalid, unknown or missing
     * @since 0.1.0
     */
    public static FaultSpec of(ActiveFault.Kind kind, Map<String, ?> arguments) {
        return new FaultSpec(
                FaultValue.of(Objects.requireNonNull(kind, "kind"), Objects.requireNonNull(arguments, "arguments")));
    }

    /**
     * Returns the kind.
     *
     * @since 0.1.0
     */
    public ActiveFault.Kind faultKind() {
        return value.kind();
    }

    /**
     * Returns the arguments by parameter name, including defaults. Each is a {@link Selector}, {@link Duration},
     * {@code Long}, {@code Double}, {@code Boolean}, {@code String} or enum constant, or a {@code List} of those.
     *
     * @since 0.1.0
     */
    public Map<String, Object> arguments() {
        return value.arguments();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FaultSpec that && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    /** Returns the text form. */
    @Override
    public String toString() {
        return value.toString();
    }
}

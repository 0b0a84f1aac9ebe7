package io.clusterjar.control.fault;

import io.clusterjar.Endpoint;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An object of the Java API with the source code that yields it. Each call is made and printed in one place, so that
 * an action's Java cannot drift from what the route did.
 */
public record Expression<T>(T value, String java) {
    /** Returns the session's deployment. */
    public static Expression<RedisDeployment> deployment(Session session) {
        return new Expression<>(session.deployment(), session.variable());
    }

    /** Returns a node or client view. */
    public static <E extends Endpoint> Expression<E> of(Session session, E endpoint) {
        return new Expression<>(endpoint, session.java(endpoint));
    }

    /** Returns endpoints as the arguments of a varargs method. */
    public static Expression<List<Endpoint>> varargs(Session session, List<? extends Endpoint> endpoints) {
        return new Expression<>(
                List.copyOf(endpoints), endpoints.stream().map(session::java).collect(Collectors.joining(", ")));
    }

    /** Returns endpoints as a list. */
    static Expression<List<Endpoint>> list(Session session, List<Endpoint> endpoints) {
        return new Expression<>(
                endpoints, "List.of(" + varargs(session, endpoints).java() + ")");
    }

    /** Calls a method. {@code method} and {@code arguments} are the source code of {@code call}. */
    public <R> Expression<R> call(Function<T, R> call, String method, Object... arguments) {
        return new Expression<>(call.apply(value), source(method, arguments));
    }

    /** Returns the source code of a call, without making it. */
    public String source(String method, Object... arguments) {
        return java + "." + method + "(" + literals(Arrays.asList(arguments)) + ")";
    }

    /** Returns the source code of a value. A collection becomes the arguments of a varargs method. */
    public static String literal(Object value) {
        if (value instanceof Expression<?> expression) {
            return expression.java();
        } else if (value instanceof String text) {
            return Quoting.java(text);
        } else if (value instanceof Duration duration) {
            return Durations.java(duration);
        } else if (value instanceof Enum<?> constant) {
            return constant.getDeclaringClass().getSimpleName() + "." + constant.name();
        } else if (value instanceof Collection<?> values) {
            return literals(values);
        } else if (value instanceof Long number) {
            return number + (number == number.intValue() ? "" : "L");
        }
        return ((Number) value).toString();
    }

    private static String literals(Collection<?> values) {
        return values.stream().map(Expression::literal).collect(Collectors.joining(", "));
    }
}

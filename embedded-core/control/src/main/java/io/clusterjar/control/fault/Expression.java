package io.clusterjar.control.fault;

import io.clusterjar.Endpoint;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Session;
import java.util.List;
import java.util.function.Function;

/**
 * An object of the Java API with the source code that yields it. Each call is made and printed in one place, so that
 * an action's Java cannot drift from what the route did.
 */
public record Expression<T>(T value, Code java) {
    /** Returns the session's deployment. */
    public static Expression<RedisDeployment> deployment(Session session) {
        return new Expression<>(session.deployment(), Code.of("#"));
    }

    /** Returns a node or client view. */
    public static <E extends Endpoint> Expression<E> of(Session session, E endpoint) {
        return new Expression<>(endpoint, Code.of("$", endpoint));
    }

    /** Returns endpoints as the arguments of a varargs method. */
    public static Expression<List<Endpoint>> varargs(Session session, List<? extends Endpoint> endpoints) {
        return new Expression<>(List.copyOf(endpoints), Code.of("$", endpoints));
    }

    /** Returns endpoints as a list. */
    static Expression<List<Endpoint>> list(Session session, List<Endpoint> endpoints) {
        return new Expression<>(endpoints, Code.of("$.of($)", List.class, endpoints));
    }

    /** Calls a method. {@code method} and {@code arguments} are the source code of {@code call}. */
    public <R> Expression<R> call(Function<T, R> call, String method, Object... arguments) {
        return new Expression<>(call.apply(value), java.call(method, unwrap(List.of(arguments))));
    }

    private static Object unwrap(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Expression::unwrap).toList();
        }
        return value instanceof Expression<?> expression ? expression.java() : value;
    }
}

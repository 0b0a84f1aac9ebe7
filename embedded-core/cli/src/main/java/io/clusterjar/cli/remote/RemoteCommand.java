package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.ApiException;
import io.clusterjar.cli.api.ConnectionOptions;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.UsageException;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.node.ObjectNode;

/**
 * A command that uses the control API of a running deployment. The Java field of an option or argument has the name of
 * its field in the request. The request's body and the wording of the API's errors are derived from that.
 */
abstract class RemoteCommand {
    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    /** The options and arguments that the concrete command declares, by field name. */
    private final Map<String, ArgSpec> fields = new LinkedHashMap<>();

    /** Checks the arguments, before the deployment is looked up. */
    void validate() {}

    /** Sends the requests, prints the result and returns the exit code. */
    abstract int run(ApiClient api, Context context);

    final int run(CommandSpec spec, Context context) {
        Set<Class<?>> shared = Set.of(ConnectionOptions.class, JsonCommand.class);
        for (ArgSpec arg : spec.args()) {
            if (arg.userObject() instanceof Field field && !shared.contains(field.getDeclaringClass())) {
                fields.put(field.getName(), arg);
            }
        }
        validate();
        try {
            return run(connection.connect(context), context);
        } catch (ApiException e) {
            throw inOwnTerms(e);
        }
    }

    /** Returns an error that names this command's options and arguments instead of the request's fields. */
    ApiException inOwnTerms(ApiException error) {
        Map<String, String> names = new HashMap<>();
        fields.forEach((field, arg) ->
                names.put(field, arg instanceof OptionSpec option ? option.longestName() : arg.paramLabel()));
        names.putAll(otherNames());
        return error.withNames(names);
    }

    /** Returns the options that stand for a field of another name, or for {@code field=value}. */
    Map<String, String> otherNames() {
        return Map.of();
    }

    /** Returns a body with the options and arguments that were given, so that the server applies its defaults. */
    final ObjectNode body(String... except) {
        ObjectNode body = Json.object();
        fields.forEach((field, arg) -> {
            Object value = arg.getValue();
            if (value instanceof String text) {
                body.put(field, text);
            } else if (value instanceof Double number) {
                body.put(field, number);
            } else if (value instanceof Number number) {
                body.put(field, number.longValue());
            } else if (value instanceof List<?> values && !values.isEmpty()) {
                body.set(field, Json.array(values));
            } else if (value instanceof Boolean flag && flag) {
                body.put(field, true);
            }
        });
        return body.remove(List.of(except));
    }

    /** Rejects the arguments unless the condition holds. */
    static void require(boolean condition, String message) {
        if (!condition) {
            throw new UsageException(message);
        }
    }
}

package io.clusterjar.cli.remote;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.ConnectionOptions;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.UsageException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A command that uses the control API of a running deployment. */
abstract class RemoteCommand {
    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    /** Checks the arguments, before the deployment is looked up. */
    void validate() {}

    /** Sends the requests, prints the result and returns the exit code. */
    abstract int run(ApiClient api, Context context);

    final int run(Context context) {
        validate();
        return run(connection.connect(context), context);
    }

    /** Rejects the arguments unless the condition holds. */
    static void require(boolean condition, String message) {
        if (!condition) {
            throw new UsageException(message);
        }
    }

    /** Sets a field unless its option is absent, so that the server applies its default. */
    static void putIfGiven(ObjectNode body, String field, @Nullable String value) {
        if (value != null) {
            body.put(field, value);
        }
    }

    /** Sets a flag unless it is off. */
    static void putIfGiven(ObjectNode body, String field, boolean flag) {
        if (flag) {
            body.put(field, true);
        }
    }

    /** Sets a list unless it is empty. */
    static void putIfGiven(ObjectNode body, String field, List<String> values) {
        if (!values.isEmpty()) {
            body.set(field, Json.array(values));
        }
    }
}

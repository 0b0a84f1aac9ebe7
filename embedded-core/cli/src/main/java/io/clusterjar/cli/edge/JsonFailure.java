package io.clusterjar.cli.edge;

import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import java.nio.file.Path;
import java.util.function.IntSupplier;

/** Prints the failure of a command as JSON. The exit code and the text on stderr stay the same. */
final class JsonFailure {
    private JsonFailure() {}

    static int reporting(Context context, Path file, IntSupplier command) {
        return reporting(context, "file", file.toAbsolutePath().toString(), command);
    }

    static int reporting(Context context, String field, String subject, IntSupplier command) {
        try {
            return command.getAsInt();
        } catch (RuntimeException | Error e) {
            String message = e instanceof Error || e.getMessage() == null ? e.toString() : e.getMessage();
            context.out().println(Json.write(Json.object().put(field, subject).put("error", message)));
            throw e;
        }
    }
}

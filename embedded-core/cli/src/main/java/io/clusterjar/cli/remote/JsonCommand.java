package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import java.io.PrintStream;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** A command with one JSON response, which it prints as text or, with {@code --json}, unchanged. */
abstract class JsonCommand extends RemoteCommand {
    @Option(names = "--json", order = 100, description = "Print the response of the control API as one line of JSON.")
    private boolean json;

    abstract JsonNode request(ApiClient api);

    /** Prints the response for a person. */
    void print(JsonNode response, PrintStream out) {
        out.println(Text.line(summary(response)));
    }

    /** Returns the result in one line: by default the action, with the ID of the fault that it created. */
    String summary(JsonNode response) {
        String description = Results.of(response.path("action"));
        return response.hasNonNull("fault")
                ? description + " (fault " + response.path("fault").path("id").asString("") + ")"
                : description;
    }

    int exitCode(JsonNode response) {
        return ExitCode.OK;
    }

    @Override
    final int run(ApiClient api, Context context) {
        JsonNode response = request(api);
        if (json) {
            context.out().println(Json.write(response));
        } else {
            print(response, context.out());
        }
        return exitCode(response);
    }
}

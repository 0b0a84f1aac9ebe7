package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.ApiException;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** The {@code api} command, for the routes that have no command of their own. */
@Command(
        name = "api",
        description = {"Send any request to the control API and print the response."},
        footer = {
            "",
            "Examples:",
            "  clusterjar api GET /v1/openapi.json",
            "  clusterjar api GET \"/v1/keys/owner?key={user}:1\"",
            "  clusterjar api POST /v1/nodes '{\"replicaOf\":\"node-1\"}'",
            "In cmd, write the body as \"{\\\"replicaOf\\\":\\\"node-1\\\"}\"."
        })
final class ApiCommand extends RemoteCommand {
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");
    private static final Pattern STRAY_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

    @Parameters(index = "0", paramLabel = "METHOD", description = "GET, POST, PUT or DELETE.")
    private String method = "";

    @Parameters(index = "1", paramLabel = "PATH", description = "A path that starts with /v1/, with its query.")
    private String path = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "BODY", description = "The request as JSON.")
    private @Nullable String body;

    @Override
    void validate() {
        require(METHODS.contains(verb()), "method=" + method + " must be one of " + String.join(", ", METHODS));
        require(body == null || !verb().equals("GET"), "a GET request takes no body");
        require(path.startsWith("/v1/"), "path=" + path + " must start with /v1/");
        require(!path.contains("#"), "path=" + path + " has a # that must be percent-encoded as %23");
        require(!STRAY_PERCENT.matcher(path).find(), "path=" + path + " has a % that must be percent-encoded as %25");
    }

    @Override
    int run(ApiClient api, Context context) {
        if (verb().equals("GET") && path.split("\\?", 2)[0].equals("/v1/events")) {
            api.events(path, event -> ReportCommands.printEvent(Json.write(event), context.out()));
        } else {
            String response = api.send(verb(), path, body);
            context.out().println(Text.lines(response.startsWith("{") ? Text.json(response) : response));
        }
        return ExitCode.OK;
    }

    @Override
    ApiException inOwnTerms(ApiException error) {
        return error; // the user wrote the fields
    }

    private String verb() {
        return method.toUpperCase(Locale.ROOT);
    }
}

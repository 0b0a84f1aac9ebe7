package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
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
            "  clusterjar api POST /v1/nodes '{\"replicaOf\":\"node-1\"}'"
        })
final class ApiCommand extends RemoteCommand {
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");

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
        try {
            require(new URI(path).getFragment() == null, "path=" + path + " must not contain '#'");
        } catch (URISyntaxException e) {
            throw new UsageException("path=" + path + " must be percent-encoded: " + e.getReason());
        }
    }

    @Override
    int run(ApiClient api, Context context) {
        if (verb().equals("GET") && URI.create(path).getPath().equals("/v1/events")) {
            api.events(path, event -> ReportCommands.printEvent(Json.write(event), context.out()));
        } else {
            String response = api.send(verb(), path, body);
            context.out().println(Text.lines(response.startsWith("{") ? Text.json(response) : response));
        }
        return ExitCode.OK;
    }

    private String verb() {
        return method.toUpperCase(Locale.ROOT);
    }
}

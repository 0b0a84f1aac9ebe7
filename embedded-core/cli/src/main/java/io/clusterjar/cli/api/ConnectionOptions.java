package io.clusterjar.cli.api;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a deployment. They take precedence over the environment, and that over the state files. */
public final class ConnectionOptions {
    private static final String TOKEN_FRAGMENT = "token=";
    private static final Pattern TOKEN = Pattern.compile("[!-~]+");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            order = 101,
            description = "The deployment to use if several are running (default: CLUSTERJAR_NAME).")
    private @Nullable String name;

    @Option(
            names = "--url",
            paramLabel = "URL",
            order = 102,
            description = "The URL of a control API or console (default: CLUSTERJAR_URL).")
    private @Nullable String url;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            order = 103,
            description = "The token of that API (default: CLUSTERJAR_TOKEN).")
    private @Nullable String token;

    @Option(names = "--demo", order = 104, description = "Use the deployment of the console's running demo.")
    private boolean demo;

    /** Creates the options with nothing selected. */
    public ConnectionOptions() {}

    /** Returns a client for the selected deployment. */
    public ApiClient connect(Context context) {
        ApiClient client = locate(requireNonNull(context, "context"));
        return demo ? client.forDemo() : client;
    }

    /**
     * Returns the state file of the deployment that the name or the environment selects.
     *
     * @throws CommandException if there is none, or if none matches {@code CLUSTERJAR_URL}
     */
    public static StateFile findStateFile(Context context, @Nullable String name) {
        StateDirectory states = new StateDirectory(requireNonNull(context, "context"));
        Optional<String> address = context.variable("CLUSTERJAR_URL");
        if (name != null || address.isEmpty()) {
            return states.find(
                    name != null ? name : context.variable("CLUSTERJAR_NAME").orElse(null));
        }
        return states.findAt(parseUrl(address.get()))
                .orElseThrow(() -> new CommandException("CLUSTERJAR_URL=" + Text.withoutSecrets(address.get())
                        + " matches no deployment that 'up' started here; unset it, or use --name"));
    }

    private ApiClient locate(Context context) {
        if (name != null && url != null) {
            throw new UsageException("--name and --url both select a deployment; remove one of them");
        }
        StateDirectory states = new StateDirectory(context);
        Optional<String> address =
                name != null ? Optional.empty() : Optional.ofNullable(url).or(() -> context.variable("CLUSTERJAR_URL"));
        Optional<String> given = Optional.ofNullable(token);
        if (address.isEmpty()) {
            StateFile file = findStateFile(context, name);
            if (!file.isResponding()) {
                throw new CommandException("the deployment " + file + " is not responding; retry, or end its process");
            }
            // Beside CLUSTERJAR_URL, the variable is the token of that URL and not of the deployment that --name
            // selects.
            Optional<String> variable = context.variable("CLUSTERJAR_TOKEN")
                    .filter(_ -> context.variable("CLUSTERJAR_URL").isEmpty());
            return client(file.url(), given.or(() -> variable).orElse(file.token()));
        }
        URI uri = parseUrl(address.get());
        return client(
                uri,
                given.or(() -> tokenOfConsoleUrl(uri))
                        .or(() -> context.variable("CLUSTERJAR_TOKEN"))
                        .or(() -> storedToken(states, uri))
                        .orElseThrow(() -> new UsageException(Text.withoutSecrets(uri.toString())
                                + " requires a token; set CLUSTERJAR_TOKEN or use --token")));
    }

    private static ApiClient client(URI uri, String token) {
        if (!TOKEN.matcher(token).matches()) {
            throw new UsageException("the token must consist of printable ASCII characters without spaces");
        }
        return new ApiClient(uri, token);
    }

    private static Optional<String> tokenOfConsoleUrl(URI uri) {
        return Optional.ofNullable(uri.getFragment())
                .filter(fragment -> fragment.startsWith(TOKEN_FRAGMENT))
                .map(fragment -> fragment.substring(TOKEN_FRAGMENT.length()));
    }

    /** A stored token is only ever sent to the address that it was stored with. */
    private static Optional<String> storedToken(StateDirectory states, URI uri) {
        return states.findAt(uri).filter(StateFile::isResponding).map(StateFile::token);
    }

    private static URI parseUrl(String text) {
        String invalid = "url=" + Text.withoutSecrets(text) + " must have the form http://HOST:PORT";
        try {
            URI uri = new URI(text);
            if (ApiUrls.address(uri).isEmpty()) {
                throw new UsageException(invalid);
            }
            return uri;
        } catch (URISyntaxException _) {
            throw new UsageException(invalid);
        }
    }
}

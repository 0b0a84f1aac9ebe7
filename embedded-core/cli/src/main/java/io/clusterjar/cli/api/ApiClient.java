package io.clusterjar.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.CommandException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A client of the control API. It is immutable, thread-safe and holds no resources.
 *
 * <p>Every method throws {@link ApiException} for an error status, and {@link CommandException} if the server cannot be
 * reached. Paths start with {@code /v1} and may have a query. Characters that a URL cannot contain are encoded. The
 * client is built on {@link HttpURLConnection}, which starts much faster than {@code java.net.http}.
 */
public final class ApiClient {
    private static final int CONNECT_TIMEOUT_MS = 5_000;

    private static final int MAX_RESPONSE_BYTES = 256 << 20;
    private static final String DATA_FIELD = "data:";

    private final URI uri;
    private final String token;
    private final boolean demo;

    /** Creates a client of the server at {@code uri}, such as {@code http://127.0.0.1:7070}. */
    public ApiClient(URI uri, String token) {
        this(requireNonNull(uri, "uri"), requireNonNull(token, "token"), false);
    }

    private ApiClient(URI uri, String token, boolean demo) {
        this.uri = uri;
        this.token = token;
        this.demo = demo;
    }

    /** Returns a client whose requests address the deployment of the running guided demo. */
    public ApiClient forDemo() {
        return new ApiClient(uri, token, true);
    }

    /** Encodes a path segment or a query value. */
    public static String encode(String text) {
        return URLEncoder.encode(requireNonNull(text, "text"), UTF_8).replace("+", "%20");
    }

    /** Sends a GET and returns the JSON response. */
    public JsonNode get(String path) {
        return parse(send("GET", path, null));
    }

    /** Sends a POST and returns the JSON response. */
    public JsonNode post(String path, JsonNode body) {
        return parse(send("POST", path, Json.write(body)));
    }

    /** Sends a PUT and returns the JSON response. */
    public JsonNode put(String path, JsonNode body) {
        return parse(send("PUT", path, Json.write(body)));
    }

    /** Sends a DELETE and returns the JSON response. */
    public JsonNode delete(String path) {
        return parse(send("DELETE", path, null));
    }

    /** Sends a request with an optional JSON body, and returns the response as text. */
    public String send(String method, String path, @Nullable String body) {
        return send(
                method,
                path,
                body,
                ReadTimeouts.of(requireNonNull(method, "method"), requireNonNull(path, "path"), body));
    }

    String send(String method, String path, @Nullable String body, Duration timeout) {
        try (InputStream response = open(method, path, body, timeout)) {
            return read(response);
        } catch (IOException e) {
            throw unreachable(e, timeout);
        }
    }

    /** Passes each server-sent event of {@code path} to the listener, until the server ends the stream. */
    public void events(String path, Consumer<JsonNode> listener) {
        requireNonNull(listener, "listener");
        Duration timeout = ReadTimeouts.of("GET", requireNonNull(path, "path"), null);
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(open("GET", path, null, timeout), UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(DATA_FIELD)) {
                    listener.accept(parse(line.substring(DATA_FIELD.length())));
                }
            }
        } catch (IOException e) {
            throw unreachable(e, timeout);
        }
    }

    private InputStream open(String method, String path, @Nullable String body, Duration timeout) throws IOException {
        String target = demo ? path + (path.contains("?") ? "&" : "?") + "deployment=demo" : path;
        // The token is for this server only, so the client uses no proxy and follows no redirect.
        HttpURLConnection connection = (HttpURLConnection)
                URI.create(origin() + ApiUrls.escape(target)).toURL().openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
        connection.setRequestMethod(method);
        connection.setRequestProperty("Authorization", "Bearer " + token);
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Connection", "close");
        if (body != null || method.equals("POST") || method.equals("PUT")) {
            byte[] bytes = (body == null ? "{}" : body).getBytes(UTF_8);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setFixedLengthStreamingMode(bytes.length); // also turns off the silent retry of a POST
            connection.setDoOutput(true);
            try (OutputStream request = connection.getOutputStream()) {
                request.write(bytes);
            }
        }
        int status = connection.getResponseCode();
        if (status / 100 != 2) {
            throw error(status, connection);
        }
        return connection.getInputStream();
    }

    private ApiException error(int status, HttpURLConnection connection) {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            String hint =
                    " rejected the token; check --token and CLUSTERJAR_TOKEN. 'clusterjar up --json' prints the token";
            return new ApiException(status, origin() + hint, "");
        }
        String foreign = origin() + " answered with HTTP status " + status + "; is it a clusterjar control API?";
        try (InputStream body = connection.getErrorStream()) {
            JsonNode error =
                    body == null ? Json.object() : Json.parse(read(body)).path("error");
            return new ApiException(
                    status,
                    error.path("message").asString(foreign),
                    error.path("field").asString(""));
        } catch (IOException notJson) {
            return new ApiException(status, foreign, "");
        }
    }

    private static String read(InputStream body) throws IOException {
        byte[] bytes = body.readNBytes(MAX_RESPONSE_BYTES);
        if (body.read() >= 0) {
            throw new IOException("the response is larger than " + (MAX_RESPONSE_BYTES >> 20) + " MB");
        }
        return new String(bytes, UTF_8);
    }

    private JsonNode parse(String text) {
        try {
            return text.isEmpty() ? Json.object() : Json.parse(text);
        } catch (IOException e) {
            throw new CommandException(origin() + " did not answer with JSON; is it a clusterjar control API?", e);
        }
    }

    private CommandException unreachable(IOException e, Duration timeout) {
        if (e instanceof SocketTimeoutException) {
            return new CommandException(
                    origin() + " is not responding (limits: " + CONNECT_TIMEOUT_MS / 1000 + "s to connect, "
                            + timeout.toSeconds()
                            + "s to reply); its process may be suspended, and may still execute the request",
                    e);
        }
        return new CommandException(
                e instanceof ConnectException
                        ? "nothing listens at " + origin() + "; start a deployment with 'clusterjar up', or check"
                                + " --url and CLUSTERJAR_URL"
                        : "the connection to " + origin() + " failed: " + e,
                e);
    }

    private String origin() {
        return uri.getScheme() + "://" + uri.getRawAuthority();
    }
}

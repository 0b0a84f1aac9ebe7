package io.clusterjar.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.runtime.os.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The directory with one {@link StateFile} per deployment: {@code CLUSTERJAR_HOME} or {@code ~/.clusterjar}. */
public final class StateDirectory {
    private static final String DEFAULT_NAME = "default";
    private static final String SUFFIX = ".json";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");
    private static final int MAX_UNNAMED_DEPLOYMENTS = 100;
    private static final int MAX_FILE_BYTES = 4096;

    private final Path directory;

    /** Locates the directory without creating it. */
    public StateDirectory(Context context) {
        directory = requireNonNull(context, "context")
                .variable("CLUSTERJAR_HOME")
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".clusterjar"));
    }

    /**
     * Checks that a name is valid and not in use, so that {@code up} can fail before it starts the nodes.
     *
     * @throws CommandException if a deployment with this name is running
     */
    public void requireUnused(String name) {
        Optional<StateFile> running = read(checkName(name)).filter(StateFile::isLive);
        if (running.isPresent()) {
            throw new CommandException("the deployment " + running.get() + " is already running; stop it with"
                    + " 'clusterjar down --name " + name + "', or choose another --name");
        }
    }

    /**
     * Writes the state file of this process, and replaces a stale one.
     *
     * @param name the name, or null for the first unused of {@code default}, {@code default-2} and so on
     */
    public StateFile register(@Nullable String name, URI url, String token) {
        try {
            OwnerOnly.createDirectories(directory);
            if (name != null) {
                requireUnused(name);
                return create(name, url, token)
                        .orElseThrow(() -> new CommandException(
                                fileOf(name) + " already exists; delete it, or choose another --name"));
            }
            for (int i = 1; i <= MAX_UNNAMED_DEPLOYMENTS; i++) {
                Optional<StateFile> created = create(i == 1 ? DEFAULT_NAME : DEFAULT_NAME + "-" + i, url, token);
                if (created.isPresent()) {
                    return created.get();
                }
            }
            throw new CommandException(
                    MAX_UNNAMED_DEPLOYMENTS + " deployments without a name are running; choose a --name");
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write to " + directory + " (" + e + "); set CLUSTERJAR_HOME to a writable directory", e);
        }
    }

    /**
     * Returns the running deployment with this name, or the only one if the name is null. Deletes stale files.
     *
     * @throws CommandException if there is none, or if there are several
     */
    public StateFile find(@Nullable String name) {
        if (name != null) {
            checkName(name);
        }
        List<StateFile> running = new ArrayList<>();
        String stale = "";
        for (StateFile file : list()) {
            if (file.isLive()) {
                running.add(file);
            } else if (name == null || name.equals(file.name())) {
                file.delete();
                stale = " (" + file.name() + ", pid " + file.pid() + ", ended without cleaning up)";
            }
        }
        List<StateFile> matches = running.stream()
                .filter(file -> name == null || name.equals(file.name()))
                .toList();
        if (matches.size() == 1) {
            return matches.getFirst();
        }
        String choices = running.stream().map(StateFile::toString).collect(Collectors.joining(", "));
        if (!matches.isEmpty()) {
            throw new CommandException(
                    "several deployments are running; choose one with --name or CLUSTERJAR_NAME: " + choices);
        }
        throw new CommandException("no deployment " + (name == null ? "" : "named " + name + " ") + "is running" + stale
                + (running.isEmpty() ? "; start one with 'clusterjar up'" : "; running: " + choices));
    }

    /** Returns the running deployment whose control API has the host and port of this URL. */
    Optional<StateFile> findAt(URI url) {
        return list().stream()
                .filter(file -> ApiUrls.address(file.url()).equals(ApiUrls.address(url)) && file.isLive())
                .findFirst();
    }

    /** Returns all state files, including stale ones, ordered by name. Other files in the directory are ignored. */
    private List<StateFile> list() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(SUFFIX))
                    .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                    .sorted()
                    .flatMap(name -> read(name).stream())
                    .toList();
        } catch (IOException e) {
            throw new CommandException("cannot read " + directory + ": " + e, e);
        }
    }

    private Optional<StateFile> create(String name, URI url, String token) throws IOException {
        read(name).filter(old -> !old.isLive()).ifPresent(StateFile::delete);
        ProcessHandle process = ProcessHandle.current();
        StateFile file = new StateFile(name, fileOf(name), url, token, process.pid(), StateFile.startOf(process));
        JsonNode json = Json.object()
                .put("url", url.toString())
                .put("token", token)
                .put("pid", file.pid())
                .put("startedAtMs", file.startedAtMs());
        try {
            Files.writeString(OwnerOnly.createFile(file.path()), Json.write(json) + "\n");
            return Optional.of(file);
        } catch (FileAlreadyExistsException nameInUse) {
            return Optional.empty();
        }
    }

    /** Returns nothing if the file is missing, still being written, or not a state file. */
    private Optional<StateFile> read(String name) {
        try (InputStream in = Files.newInputStream(fileOf(name))) {
            JsonNode json = Json.parse(new String(in.readNBytes(MAX_FILE_BYTES), UTF_8));
            URI url = new URI(json.path("url").asString(""));
            boolean valid = ApiUrls.address(url).isPresent()
                    && json.path("token").isString()
                    && json.path("pid").asLong(0) > 0;
            return valid
                    ? Optional.of(new StateFile(
                            name,
                            fileOf(name),
                            url,
                            json.path("token").asString(""),
                            json.path("pid").asLong(0),
                            json.path("startedAtMs").asLong(0)))
                    : Optional.empty();
        } catch (IOException | URISyntaxException notAStateFile) {
            return Optional.empty();
        }
    }

    private Path fileOf(String name) {
        return directory.resolve(name + SUFFIX);
    }

    private static String checkName(String name) {
        if (!NAME.matcher(requireNonNull(name, "name")).matches()) {
            throw new UsageException("--name=" + name
                    + " must be 1 to 64 letters, digits, '-' or '_', and start with a letter or digit");
        }
        return name;
    }
}

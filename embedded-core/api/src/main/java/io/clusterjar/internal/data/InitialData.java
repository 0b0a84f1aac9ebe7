package io.clusterjar.internal.data;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.fixture.Fixture;
import io.clusterjar.engine.fixture.FixtureException;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.launch.DataLoader;
import io.clusterjar.internal.settings.NodeDirectories;
import io.clusterjar.internal.settings.UserFile;
import java.nio.file.Path;
import java.util.List;

/** The file or directory that {@code initialData(..)} names. */
public record InitialData(UserFile location) implements DataLoader.Source {
    private static final String DEFAULT_AOF_DIRECTORY = "appendonlydir";

    @Override
    public DataLoader open(ServerConfig config, boolean alwaysSaves) {
        try {
            return new FixtureLoader(file(), config, alwaysSaves);
        } catch (IllegalArgumentException e) {
            throw new FixtureException(String.valueOf(e.getMessage()), e);
        }
    }

    private DataFile file() {
        return new DataFile(location.isDirectory() ? manifestIn(location) : location);
    }

    /** Returns false if the data starts with an RDB header that the version refuses. */
    public boolean hasFormatOf(ServerProfile profile) {
        try {
            return Fixture.of(file()).hasFormatOf(profile);
        } catch (IllegalArgumentException | FixtureException _) {
            return true; // The start opens the file again, and reports this failure.
        }
    }

    /** Throws {@link IllegalArgumentException} if a node with this storage directory could overwrite the data. */
    public void requireOutsideNodeDirectories(Path storage) {
        if (NodeDirectories.contain(storage, location)) {
            throw new IllegalArgumentException("initialData=" + location
                    + " is in the directory of a node, which would overwrite it; move it elsewhere");
        }
    }

    private static UserFile manifestIn(UserFile directory) {
        List<String> names = directory.list();
        List<String> manifests = names.stream()
                .filter(name -> name.endsWith(".manifest") && !name.startsWith("temp-") && !name.startsWith("._"))
                .toList();
        if (manifests.size() == 1) {
            return directory.child(manifests.getFirst());
        } else if (manifests.isEmpty() && names.contains(DEFAULT_AOF_DIRECTORY)) {
            return manifestIn(directory.child(DEFAULT_AOF_DIRECTORY));
        }
        throw new FixtureException(directory + " contains "
                + (manifests.isEmpty() ? "no AOF manifest" : "several AOF manifests, " + manifests)
                + "; name the file to load");
    }

    /** Omits the directory, so that a replay line is valid on other machines. */
    @Override
    public String toString() {
        return location.fileName();
    }
}

package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.ImportedFiles;
import io.clusterjar.engine.config.ImportedFiles.Origins;
import io.clusterjar.internal.deployment.Server;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the users and masters that an application names against the files that a test has loaded. Any name passes if
 * no file decides it, and on an edge machine.
 */
public final class LoadedNames {
    private static final String USER = "user ";
    private static final String MASTER = "sentinel monitor ";
    private static final String DEFAULT_USER = "default";

    /** The start of the name of the user with all permissions that a deployment adds for its own clients. */
    private static final String ADDED_USER = "clusterjar";

    private LoadedNames() {}

    /** Throws if the files define the users of the nodes, and the deployment lacks this one. */
    public static void requireUser(RedisDeployment deployment, ClientCredentials login) {
        if (isNamed(login.user()) && definesUsers(deployment) && !login.isDefinedIn(deployment)) {
            Origins files = Handles.deployment(deployment).imported().origins();
            String file = files.aclFile().isEmpty() ? files.configFiles() : files.aclFile();
            require("logs in as the user", login.user(), usersIn(files), file);
        }
    }

    /** Throws if a {@code sentinel.conf} is loaded, and the sentinels lack this user. */
    public static void requireSentinelUser(RedisDeployment deployment, @Nullable String name) {
        if (isNamed(name)
                && definesMasters(deployment)
                && !ofSentinels(deployment).username().equals(name)) {
            Origins files = ofSentinels(deployment).origins();
            require("logs in to the sentinels as the user", name, usersIn(files), files.configFiles());
        }
    }

    /** Throws if a {@code sentinel.conf} is loaded, and neither it nor the deployment has this master. */
    public static void requireMaster(RedisDeployment deployment, @Nullable String name) {
        if (isNamed(name)
                && definesMasters(deployment)
                && !Handles.deployment(deployment).topology().masterNames().contains(name)) {
            Origins files = ofSentinels(deployment).origins();
            require("asks the sentinels for the master", name, namesIn(files, MASTER), files.configFiles());
        }
    }

    /** Returns true if a loaded {@code sentinel.conf} monitors a master. */
    public static boolean definesMasters(RedisDeployment deployment) {
        return !Handles.deployment(deployment).topology().sentinels().isEmpty()
                && !namesIn(ofSentinels(deployment).origins(), MASTER).isEmpty();
    }

    /** Returns true if the deployment's own login would bypass the users of the files. */
    static boolean usesAddedUser(RedisDeployment deployment) {
        return definesUsers(deployment)
                && deployment.username().startsWith(ADDED_USER)
                && !usersIn(Handles.deployment(deployment).imported().origins()).contains(deployment.username());
    }

    private static boolean definesUsers(RedisDeployment deployment) {
        Origins files = Handles.deployment(deployment).imported().origins();
        return !Handles.deployment(deployment).launcher().isProduction()
                && !(files.aclFile().isEmpty() && namesIn(files, USER).isEmpty());
    }

    /** Returns false also for a placeholder that only production can resolve. */
    private static boolean isNamed(@Nullable String name) {
        return name != null && !name.isEmpty() && !name.contains("${");
    }

    private static ImportedFiles ofSentinels(RedisDeployment deployment) {
        Server sentinel = Handles.deployment(deployment).topology().sentinels().getFirst();
        return sentinel.managedNode().definition().config().imported();
    }

    private static Set<String> usersIn(Origins files) {
        Set<String> users = namesIn(files, USER);
        users.add(DEFAULT_USER);
        return users;
    }

    private static Set<String> namesIn(Origins files, String prefix) {
        Set<String> names = new TreeSet<>();
        for (String subject : files.lines().keySet()) {
            if (subject.startsWith(prefix)) {
                names.add(subject.substring(prefix.length()));
            }
        }
        return names;
    }

    private static void require(String action, @Nullable String name, Set<String> known, String file) {
        if (name != null && !known.contains(name)) {
            throw new IllegalStateException("The application " + action + " '" + name + "', but " + file + " has only "
                    + String.join(", ", known) + ". It could not connect in production. Correct the name in the"
                    + " application's Redis settings, or add it to the file");
        }
    }
}

package io.clusterjar.engine.command;

import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.Optional;

/** Finds the release that an error should name for a command that no suitable version emulates. */
public final class LaterCommands {
    private LaterCommands() {}

    /** Returns the later release with this command, unless an emulated version is better advice. */
    public static Optional<LaterRelease> releaseOf(ServerProfile own, String command) {
        return LaterRelease.ofCommand(own, command)
                .filter(release -> release.isBestAdvice(
                        own,
                        profile -> CommandCatalogue.of(profile).specs().stream()
                                .anyMatch(spec -> spec.name().equalsIgnoreCase(command))));
    }

    /** Returns the remedy for a file that has a command of this release. */
    public static String adviceForFiles(LaterRelease release) {
        return "It is a command of " + release + ", which clusterjar does not emulate."
                + " Remove it, or save an RDB on that server after you have deleted the keys of new types";
    }
}

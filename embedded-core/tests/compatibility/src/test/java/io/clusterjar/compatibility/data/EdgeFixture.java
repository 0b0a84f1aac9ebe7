package io.clusterjar.compatibility.data;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** The kinds of stored edge directory, and the layout of their archives. All have the same keys. */
enum EdgeFixture {
    MACHINE,
    CHRONICLE,
    /** Replaced its data with {@link #BACKUP}, and wrote more keys afterwards. */
    RESTORED,
    REPLICA,
    /** Comes with its {@linkplain #startCentral central server}. */
    OUTBOX,
    /** The three directories of a {@link Site}. */
    SITE,
    /** A site with two replicas that has gained and lost a machine, while events of {@code withEvent} were queued. */
    RESIZED,
    /** A site that has run while the directories of its nodes were symbolic links. The archive has no links. */
    LINKED,
    /** A machine with the note of a restore that has not finished. */
    UNFINISHED;

    /** The way in which the writing process ended. */
    enum Ending {
        CLOSED,
        KILLED
    }

    /** The prefixes of the keys. In a site, each is on another master. */
    static final List<String> HASH_TAGS = List.of("{a}", "{b}", "{c}");

    static final String MACHINE_DIRECTORY = "machine";
    static final String BACKUP = "backup.rdb";
    static final String STREAM = "events:shop";

    /** The number of events that the outbox has accepted. */
    static final int EVENTS = 30;

    /** The number of events that it has deleted. The central server has some more, but did not confirm them. */
    static final int CONFIRMED_EVENTS = 10;

    /** Returns the builder of the only machine, without the options that name another server or a backup. */
    EdgeRedisBuilder machine(Path directory) {
        EdgeRedisBuilder builder = EdgeRedis.builder(directory.resolve(MACHINE_DIRECTORY));
        return this == CHRONICLE ? builder.chronicle(1000, 8192) : builder;
    }

    static EmbeddedRedis startCentral(Path directory) {
        return EmbeddedRedis.builder().directory(directory.resolve("central")).start();
    }

    static Upstream upstream(EmbeddedRedis central) {
        return Upstream.at("127.0.0.1", central.initialMaster().port());
    }

    Path archive(Path release, Ending ending) {
        return release.resolve((name() + "-" + ending).toLowerCase(Locale.ROOT) + ".zip");
    }

    /**
     * Returns the stored archives of this kind. A directory between releases has only the kinds that changed. A quick
     * run has both endings only for the last directory.
     */
    List<Arguments> releasesAndEndings() throws IOException {
        try (Stream<Path> directories = Files.list(Path.of("edge-fixtures"))) {
            List<Path> releases = directories
                    .filter(release -> Files.exists(archive(release, Ending.CLOSED)))
                    .sorted()
                    .toList();
            return releases.stream()
                    .flatMap(release -> Stream.of(Ending.values())
                            .filter(ending ->
                                    !Tier.isQuick() || ending == Ending.KILLED || release.equals(releases.getLast()))
                            .map(ending -> Arguments.of(release, ending)))
                    .toList();
        }
    }

    /** Returns the fields of each event in the central stream. */
    static List<Object> received(EmbeddedRedis central) {
        return ((List<?>) central.initialMaster().execute("XRANGE", STREAM, "-", "+"))
                .stream().<Object>map(entry -> ((List<?>) entry).get(1)).toList();
    }

    /** Returns the {@link Contents} that every fixture of a release had when it ended. */
    static Path contents(Path release) {
        return release.resolve("contents.txt");
    }
}

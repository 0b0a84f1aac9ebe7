package io.clusterjar.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.engine.config.EdgeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose directory, AOF directory or AOF file is a symbolic link. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
class LinkedDirectoryTest {
    private static final String NODE = "node-1";
    private static final String AOF = NODE + "/appendonlydir";
    private static final String INCREMENT = AOF + "/appendonly.aof.1.incr.aof";

    @TempDir
    Path directory;

    @TempDir
    Path volume;

    private ProtectedNode start() {
        return new ProtectedNode(EmbeddedRedis.builder().directory(directory), config -> {
            config.edge(new EdgeSettings.Machine(false, null, true));
        });
    }

    /** Writes a key, and replaces a path by a link. Returns the link's target. */
    private Path writeAndLink(String name) throws IOException {
        try (ProtectedNode edge = start()) {
            edge.node.execute("SET", "stock", "7");
        }
        Path target = Files.move(directory.resolve(name), volume.resolve("target"));
        Files.createSymbolicLink(directory.resolve(name), target);
        return target;
    }

    @ParameterizedTest
    @ValueSource(strings = {NODE, AOF, INCREMENT})
    void shouldRefuseToStartAndMoveNothingWhileTheTargetIsAway(String name) throws IOException {
        Path target = writeAndLink(name);
        Path away = Files.move(target, volume.resolve("away"));

        assertThatThrownBy(this::start).hasMessageContainingAll("symbolic link", target.toString());

        Files.move(away, target);
        try (ProtectedNode edge = start()) {
            assertThat(edge.node.execute("GET", "stock")).isEqualTo("7");
            assertThat(edge.disk.list()).contains("has-aof").noneMatch(file -> file.contains("damaged"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {NODE, AOF, INCREMENT})
    void shouldLoseItsKeysWhenRestartedWithoutData(String name) throws IOException {
        Path target = writeAndLink(name);

        try (ProtectedNode edge = start()) {
            edge.node.restartWithoutData();

            assertThat(edge.node.execute("DBSIZE")).isEqualTo(0L);
            assertThat(target).exists();
        }
    }

    @Test
    void shouldDeleteNoForeignFileThroughALink() throws IOException {
        Path besideAof = Files.createFile(writeAndLink(AOF).resolve("notes.txt"));
        Path backup = Files.createFile(volume.resolve("backup.rdb"));
        Files.createSymbolicLink(directory.resolve(NODE + "/backups"), volume);
        Files.createSymbolicLink(directory.resolve(NODE + "/parent"), directory);
        Files.createSymbolicLink(directory.resolve(NODE + "/loop"), Path.of("loop"));

        try (ProtectedNode edge = start()) {
            edge.node.restartWithoutData();
        }

        assertThat(List.of(besideAof, backup, directory.resolve("deployment.conf")))
                .allMatch(Files::exists);
    }

    @ParameterizedTest
    @ValueSource(strings = {NODE, AOF})
    void shouldSetDamagedFilesAsideBehindTheLink(String name) throws IOException {
        Path target = writeAndLink(name);

        damageAndRecover();

        assertThat(directory.resolve(name)).isSymbolicLink();
        assertThat(countDamagedIncrements(target)).isOne();
    }

    @Test
    void shouldKeepAnEarlierSetBehindTheLinkWhenItsNumberIsUsedAgain() throws IOException {
        Path target = writeAndLink(AOF);
        damageAndRecover();
        Files.move(directory.resolve(NODE + "/damaged-1"), volume.resolve("removed"));

        assertThat(damageAndRecover()).endsWith("appendonlydir/damaged-1.*");
        assertThat(countDamagedIncrements(target)).isEqualTo(2);
    }

    private String damageAndRecover() throws IOException {
        Files.write(directory.resolve(AOF + "/appendonly.aof.1.base.rdb"), new byte[0]); // nothing precedes this damage
        try (ProtectedNode edge = start()) {
            assertThat(edge.node.execute("DBSIZE")).isEqualTo(0L);
            return edge.pollReport();
        }
    }

    private static long countDamagedIncrements(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().matches(".*/damaged-1.*incr\\.aof.*"))
                    .count();
        }
    }
}

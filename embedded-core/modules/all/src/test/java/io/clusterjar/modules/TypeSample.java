package io.clusterjar.modules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.module.ServerModule;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The commands with which {@link ModuleTypeContractTest} exercises one type. A new type needs only the resource
 * {@code samples/TYPE.txt}. Each line has a role from {@link Commands} and a command. Arguments are separated by spaces,
 * {@code KEY} stands for the key, and {@code LONG} for 64 bytes. {@code -Dclusterjar.test.types=REGEX} selects types.
 */
record TypeSample(RedisModule module, ModuleType type, Commands commands) {
    /**
     * The commands of a sample.
     *
     * @param create one or more commands that use as much of the encoding as possible
     * @param change has the role "grow" if it makes the value larger
     * @param read has a different reply after {@code change}
     */
    record Commands(List<String> create, String change, boolean grows, String read) {
        static Commands of(ModuleType type) {
            String name = "samples/" + type.name() + ".txt";
            try (InputStream in = TypeSample.class.getResourceAsStream(name)) {
                assertThat(in).as("the resource %s", name).isNotNull();
                List<String> lines =
                        new String(in.readAllBytes(), UTF_8).lines().toList();
                List<String> growing = withRole("grow ", lines);
                String change = (growing.isEmpty() ? withRole("change ", lines) : growing).get(0);
                String read = withRole("read ", lines).get(0);
                return new Commands(withRole("create ", lines), change, !growing.isEmpty(), read);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static List<String> withRole(String role, List<String> lines) {
            return lines.stream()
                    .filter(line -> line.startsWith(role))
                    .map(line -> line.substring(role.length()))
                    .toList();
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("io.clusterjar.modules.TypeSample#all")
    @interface EachType {}

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("io.clusterjar.modules.TypeSample#ofKeys")
    @interface EachKeyType {}

    /** Like {@link EachType}, but the quick tier runs one type. */
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("io.clusterjar.modules.TypeSample#ofTier")
    @interface EachTypeOfTier {}

    /** Like {@link EachKeyType}, but the quick tier runs one type. */
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("io.clusterjar.modules.TypeSample#ofKeysOfTier")
    @interface EachKeyTypeOfTier {}

    private static final String LONG = "abcdefgh".repeat(8);

    /** Returns a sample for each type of each module, and fails if one is missing. */
    static List<TypeSample> all() {
        String selected = System.getProperty("clusterjar.test.types", ".*");
        List<TypeSample> samples = new ArrayList<>();
        for (ServerModule service : ServiceLoader.load(ServerModule.class)) {
            RedisModule module =
                    RedisModule.valueOf(KnownModule.ofId(service.id()).name());
            for (ModuleType type : service.types()) {
                if (!type.isEncodingOnly() && type.name().matches(selected)) {
                    samples.add(new TypeSample(module, type, Commands.of(type)));
                }
            }
        }
        return samples;
    }

    /** Returns the samples of the types that keys have. */
    static List<TypeSample> ofKeys() {
        return all().stream().filter(sample -> !sample.type.isAuxiliary()).toList();
    }

    static List<TypeSample> ofTier() {
        return Tier.isQuick() ? ofKeysOfTier() : all();
    }

    static List<TypeSample> ofKeysOfTier() {
        return Tier.isQuick() ? List.of(ofKeys().getFirst()) : ofKeys();
    }

    static String[] words(String command, String key) {
        return Arrays.stream(command.split(" ", -1))
                .map(word -> word.equals("KEY") ? key : word.replace("LONG", LONG))
                .toArray(String[]::new);
    }

    /** Creates the data and returns the reply to {@link #read}. */
    String create(LocalClient client, String key) {
        commands.create.forEach(command -> client.execute(words(command, key)));
        return read(client, key);
    }

    /** Changes the data and returns the new reply to {@link #read}. */
    String change(LocalClient client, String key) {
        String before = read(client, key);
        client.execute(words(commands.change, key));
        String after = read(client, key);
        assertThat(after).isNotEqualTo(before);
        return after;
    }

    String read(LocalClient client, String key) {
        return String.valueOf(client.execute(words(commands.read, key)));
    }

    @Override
    public String toString() {
        return type.name();
    }
}

package io.clusterjar.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.engine.module.ModuleSet;
import io.clusterjar.engine.module.ServerModule;
import io.clusterjar.engine.store.ModuleType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The commands with which {@link ModuleTypeContractTest} exercises one type. Their arguments are separated by spaces,
 * and {@code KEY} stands for the key.
 */
record TypeSample(RedisModule module, ModuleType type, Commands commands) {
    /**
     * The commands of a sample.
     *
     * @param create uses as much of the encoding as possible
     * @param change adds at least 64 bytes, which is what {@code LONG} stands for
     * @param read has a different reply after {@code change}
     */
    record Commands(List<String> create, String change, String read) {}

    private static final String LONG = "abcdefgh".repeat(8);

    /** The samples by type name. A new type needs only an entry here. */
    private static final Map<String, Commands> SAMPLES = Map.of(
            "ReJSON-RL",
            new Commands(
                    List.of("JSON.SET KEY $ {\"i\":-7,\"f\":2.5,\"s\":\"é\",\"v\":[0.5,1.5],\"l\":[null,true,{}]}"),
                    "JSON.ARRAPPEND KEY $.l \"LONG\"",
                    "JSON.GET KEY"),
            "trietype0",
            new Commands(
                    List.of("FT.SUGADD KEY abacus 2.5 PAYLOAD p", "FT.SUGADD KEY abbey 1"),
                    "FT.SUGADD KEY LONG 3",
                    "FT.SUGGET KEY ab WITHSCORES WITHPAYLOADS"),
            "cj-search",
            new Commands(
                    List.of(
                            "FT.CREATE books STOPWORDS 1 the SCHEMA title TEXT WEIGHT 2 year NUMERIC SORTABLE",
                            "FT.SYNUPDATE books group sea ocean",
                            "FT.ALIASADD shelf books",
                            "FT.DICTADD names ahab",
                            "HSET KEY title sea year 1851 note LONG"),
                    "FT.ALTER books SCHEMA ADD note TEXT",
                    "FT.SEARCH shelf ocean|LONG WITHSCORES"));

    /** Returns a sample for each type of each module, and fails if one is missing. */
    static List<TypeSample> all() {
        List<TypeSample> samples = new ArrayList<>();
        for (RedisModule module : RedisModule.values()) {
            ServerModule service = Objects.requireNonNull(
                    ModuleSet.find(module.name().toLowerCase(Locale.ROOT).replace("_", "")),
                    () -> "Add a test dependency on the module " + module);
            for (ModuleType type : service.types()) {
                assertThat(SAMPLES).as("the samples of module types").containsKey(type.name());
                samples.add(new TypeSample(module, type, Objects.requireNonNull(SAMPLES.get(type.name()))));
            }
        }
        assertThat(samples).hasSameSizeAs(SAMPLES.keySet());
        return samples;
    }

    /** Returns the samples of the types that keys have. */
    static List<TypeSample> ofKeys() {
        return all().stream().filter(sample -> !sample.type.isAuxiliary()).toList();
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

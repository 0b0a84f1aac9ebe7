package io.clusterjar.engine.config;

import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters of a profile and their {@code redis-server} defaults. Immutable, and shared by copies of a config. */
final class ParameterSet {
    private final ServerProfile profile;
    private final List<ConfigKey> keys;
    /** Defaults by ordinal. Absent parameters have one too, so that node code can read any key. */
    private final long[] numbers;

    private final @Nullable String[] texts;

    ParameterSet(ServerProfile profile) {
        this.profile = profile;
        ConfigKey[] all = ConfigKey.values();
        List<ConfigKey> present = new ArrayList<>(all.length);
        numbers = new long[all.length];
        texts = new String[all.length];
        for (ConfigKey key : all) {
            String value = key.defaultValue();
            if (key.kind().numeric()) {
                numbers[key.ordinal()] = ConfigValueCodec.parseNumber(key, value);
            } else {
                texts[key.ordinal()] = value;
            }
            present.add(key);
        }
        keys = List.copyOf(present);
    }

    ServerProfile profile() {
        return profile;
    }

    /** Returns the parameters in declaration order. */
    List<ConfigKey> keys() {
        return keys;
    }

    @Nullable
    ConfigKey find(String name) {
        return ConfigNames.find(name);
    }

    long defaultNumber(ConfigKey key) {
        return numbers[key.ordinal()];
    }

    /** Returns a default as {@code CONFIG GET} formats it. */
    String defaultText(ConfigKey key) {
        String text = texts[key.ordinal()];
        return text != null ? text : ConfigValueCodec.format(key, defaultNumber(key));
    }

    long[] copyNumbers() {
        return numbers.clone();
    }

    @Nullable
    String[] copyTexts() {
        return texts.clone();
    }
}

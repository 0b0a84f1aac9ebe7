package io.clusterjar.agent.internal.statics;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.rewrite.ClassFile;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import io.clusterjar.agent.internal.rewrite.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectStreamField;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Treats its nested classes as those of a library. */
class StaticsSelectionTest {

    private final StaticsSelection selection = new StaticsSelection(new Hierarchy(StaticsSelectionTest::read));

    @ParameterizedTest
    @ValueSource(classes = {Constants.class, Serialized.class, WithNativeMethod.class})
    void shouldInitializeALibraryClassOnceWhenThatIsSafeOrNecessary(Class<?> type) {
        assertThat(selection.perProcess(nameOf(type))).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Variable.class,
                Registry.class,
                Lock.class,
                Table.class,
                Alias.class,
                Setting.class,
                MutableSingleton.class,
                SingletonWithList.class
            })
    void shouldInitializeALibraryClassInEachProcessWhenItMayHaveState(Class<?> type) {
        assertThat(selection.perProcess(nameOf(type))).isNotNull();
    }

    static final class Constants {
        static final Constants INSTANCE = new Constants("name");
        static final Pattern WORD = Pattern.compile("\\w+");
        static final Duration TIMEOUT = Duration.ofSeconds(1);
        static final byte[] EMPTY = {};
        final String name;

        Constants(String name) {
            this.name = name;
        }
    }

    static final class Serialized implements Serializable {
        private static final ObjectStreamField[] serialPersistentFields = {new ObjectStreamField("id", int.class)};
    }

    static final class WithNativeMethod {
        static int handle;

        static native void open();
    }

    static final class Variable {
        static int count;
    }

    static final class Registry {
        static final List<String> NAMES = new ArrayList<>();
    }

    static final class Lock {
        static final Object LOCK = new Object();
    }

    static final class Table {
        static final int[] COUNTS = new int[1];
    }

    static final class Alias {
        static final List<String> NAMES = Registry.NAMES;
    }

    static final class Setting {
        static final String VALUE = System.getProperty("setting");
    }

    static final class MutableSingleton {
        static final MutableSingleton INSTANCE = new MutableSingleton();
        int count;
    }

    static final class SingletonWithList {
        static final SingletonWithList INSTANCE = new SingletonWithList();
        final List<String> names = new ArrayList<>();
    }

    private static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private static ClassFile read(String name) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            Origin origin = name.startsWith("java/") ? Origin.JDK : Origin.LIBRARY;
            return in == null ? null : new ClassFile(in.readAllBytes(), origin);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

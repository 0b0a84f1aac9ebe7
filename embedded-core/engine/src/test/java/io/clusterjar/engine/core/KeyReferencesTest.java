package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyReferences;
import io.clusterjar.engine.store.ModuleInput;
import io.clusterjar.engine.store.ModuleOutput;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.util.Bytes;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hooks of module values that refer to other keys, shown with two values that name each other. */
class KeyReferencesTest {
    private static final ModuleType TYPE = new ModuleType("partner--", 0) {
        @Override
        public ModuleValue load(ModuleInput in, int encodingVersion) {
            return new Partner(in.string());
        }

        @Override
        public boolean isCopyable() {
            return false;
        }

        @Override
        public boolean refersToKeys() {
            return true;
        }
    };

    private final EngineFixture fixture = new EngineFixture();
    private final Database db = fixture.engine().dataset().database(0);
    private final EngineFixture.Client client;

    KeyReferencesTest() {
        fixture.engine()
                .commands()
                .add(new GenericCommands(fixture.engine().dataset().visibleKeys()));
        client = fixture.client();
        db.trackReferences();
        db.put(Bytes.latin1("a"), new Partner(Bytes.latin1("b")), false);
        db.put(Bytes.latin1("b"), new Partner(Bytes.latin1("a")), false);
    }

    private String partnerOf(String key) {
        return Bytes.text(
                ((Partner) Objects.requireNonNull(db.find(Bytes.latin1(key))).value()).key);
    }

    @Test
    void shouldFollowRenameAndLaterDeletion() {
        client.call("RENAME a c");
        assertThat(partnerOf("b")).isEqualTo("c");
        assertThat(partnerOf("c")).isEqualTo("b");

        client.call("DEL c");
        assertThat(partnerOf("b")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEL a",
                "SET a 1",
                "MSET a text",
                "MOVE a 1",
                "RENAME text a",
                "COPY text a REPLACE",
                "EXPIRE a -1"
            })
    void shouldReportRemoval(String command) {
        client.call("SET text x");
        client.call(command);

        assertThat(partnerOf("b")).isEmpty();
    }

    @Test
    void shouldReportExpiry() {
        client.call("PEXPIRE a 5");
        assertThat(partnerOf("b")).isEqualTo("a");
        fixture.advance(6);
        client.call("EXISTS a");

        assertThat(partnerOf("b")).isEmpty();
    }

    @Test
    void shouldRefuseCopyWithoutTouchingDestination() {
        assertThat(client.call("COPY a b REPLACE")).startsWith("-ERR not supported for this module key");
        assertThat(partnerOf("b")).isEqualTo("a");
    }

    private static final class Partner extends ModuleValue {
        private byte[] key;

        Partner(byte[] key) {
            this.key = key;
        }

        @Override
        public ModuleType moduleType() {
            return TYPE;
        }

        @Override
        public void save(ModuleOutput out) {
            out.string(key);
        }

        @Override
        public long memoryBytes() {
            return key.length;
        }

        @Override
        public void onRenamed(KeyReferences keys, byte[] from, byte[] to) {
            keys.modify(key, Partner.class, partner -> partner.key = to);
        }

        @Override
        public void onRemoved(KeyReferences keys, byte[] removed) {
            keys.modify(key, Partner.class, partner -> partner.key = Bytes.EMPTY);
        }
    }
}

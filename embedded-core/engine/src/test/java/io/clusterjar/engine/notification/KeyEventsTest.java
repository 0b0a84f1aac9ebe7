package io.clusterjar.engine.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.store.Keyspace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyEventsTest {
    @Test
    void shouldNotifyListenerBeforeEarlierOnesWhenAddedFirst() {
        KeyEvents events = new KeyEvents();
        List<String> calls = new ArrayList<>();
        events.add((db, key) -> calls.add("second")).setEnabled(true);
        events.add((db, key) -> calls.add("third")).setEnabled(true);
        events.addFirst((db, key) -> calls.add("first")).setEnabled(true);

        events.notifyChanged(new Keyspace(1, 0, false).db(0), new byte[] {'k'});

        assertThat(calls).containsExactly("first", "second", "third");
    }
}

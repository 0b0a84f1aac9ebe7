package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.config.ModuleParameter;
import io.clusterjar.engine.module.KeyspaceListener;
import io.clusterjar.engine.module.ModuleContext;
import io.clusterjar.engine.module.ModuleInstance;
import io.clusterjar.engine.module.ServerModule;
import io.clusterjar.engine.node.ModuleHost;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the engine does for a module, shown with one that only notes the events that it receives. */
class ModuleHostTest {
    private final List<String> events = new ArrayList<>();
    private final EngineFixture fixture = new EngineFixture();
    private final EngineFixture.Client client;

    ModuleHostTest() {
        Engine engine = fixture.engine();
        fixture.config().modules().request("notes");
        fixture.config().modules().resolve(List.of(new Notes()));
        engine.commands().add(new GenericCommands(engine.dataset().visibleKeys()));
        var unusedHost = new ModuleHost(engine, new EngineCommands(engine).info());
        client = fixture.client();
    }

    @Test
    void shouldListModuleInEveryPlace() {
        assertThat(client.call("MODULE LIST")).contains("Notes", ":10203");
        assertThat(client.call("HELLO 2")).contains("Notes", ":10203");
        assertThat(client.call("INFO modules")).contains("module:name=Notes,ver=10203,", "# notes_events");
        assertThat(client.call("INFO notes")).contains("notes_count:1").doesNotContain("module:name");
        assertThat(client.call("INFO")).contains("module:name=Notes").doesNotContain("notes_count");
    }

    @Test
    void shouldDescribeCommandsAsRedisDescribesThoseOfModules() {
        assertThat(client.call("COMMAND INFO notes.touch"))
                .contains("+write\\r\\n+denyoom\\r\\n+module\\r\\n", "*2\\r\\n+@write\\r\\n+@notes\\r\\n");
        assertThat(client.call("COMMAND DOCS notes.touch")).contains("Signals a change", "module\\r\\n$5\\r\\nNotes");
        assertThat(client.call("COMMAND GETKEYS NOTES.TOUCH k")).isEqualTo("*1\\r\\n$1\\r\\nk\\r\\n");
        assertThat(client.call("COMMAND LIST FILTERBY MODULE Notes")).startsWith("*2\\r\\n");
        assertThat(client.call("COMMAND LIST FILTERBY ACLCAT notes")).startsWith("*2\\r\\n");
        assertThat(client.call("notes.events extra")).contains("wrong number of arguments for 'NOTES.EVENTS'");
    }

    @Test
    void shouldApplyAclCategoryOfModule() {
        assertThat(client.call("ACL CAT")).contains("notes");
        client.call("ACL SETUSER reader on nopass ~a* +@notes -notes.events");
        client.call("AUTH reader any");

        assertThat(client.call("NOTES.TOUCH a")).isEqualTo("+OK\\r\\n");
        assertThat(client.call("NOTES.TOUCH b")).startsWith("-NOPERM");
        assertThat(client.call("NOTES.EVENTS")).startsWith("-NOPERM");
        assertThat(client.call("GET a")).startsWith("-NOPERM");
    }

    @Test
    void shouldSetParametersAtomicallyWithThoseOfTheServer() {
        assertThat(client.call("CONFIG SET notes.limit 7 hz many")).startsWith("-ERR CONFIG SET failed");
        assertThat(client.call("CONFIG SET hz 20 notes.limit 101")).contains("between 0 and 100 inclusive");
        assertThat(client.call("CONFIG GET notes.* hz")).contains("\\r\\n5\\r\\n", "\\r\\n10\\r\\n");

        assertThat(client.call("CONFIG SET notes.limit 7 hz 20")).isEqualTo("+OK\\r\\n");
        assertThat(client.call("CONFIG GET NOTES.LIMIT hz")).contains("\\r\\n7\\r\\n", "\\r\\n20\\r\\n");
    }

    @Test
    void shouldPropagateWriteOfModule() {
        EngineFixture.Recorder recorder = fixture.record();

        client.call("NOTES.TOUCH a");
        client.call("NOTES.EVENTS");

        assertThat(recorder.propagated).containsExactly("0:NOTES.TOUCH a");
    }

    @Test
    void shouldDeliverEachKindOfChangeOnceAndInOrder() {
        for (String line : List.of("MSET a 1 b 2", "RENAME a b", "DEL b", "SET c 1 PX 10", "SWAPDB 3 2")) {
            client.call(line);
        }
        fixture.advance(1000);
        client.call("FLUSHDB");

        assertThat(events)
                .containsExactly(
                        "loaded",
                        "set a",
                        "set b",
                        "renamed a b",
                        "gone b",
                        "set c",
                        "swapped 2 3",
                        "gone c",
                        "flushed 0");
    }

    @Test
    void shouldDeliverChangesBetweenTheCommandsOfTransaction() {
        for (String line : List.of("MULTI", "SET a 1", "NOTES.EVENTS", "DEL a", "NOTES.EVENTS")) {
            client.call(line);
        }

        assertThat(client.call("EXEC")).isEqualTo("*4\\r\\n+OK\\r\\n:2\\r\\n:1\\r\\n:3\\r\\n");
    }

    @Test
    void shouldReportLoadOnlyWhenItHasEnded() {
        EngineFixture.Recorder recorder = fixture.record();
        recorder.loading = true;
        fixture.engine().conditions().refresh();
        fixture.engine().dataset().clear();
        fixture.advance(1);
        assertThat(events).last().isEqualTo("flushed 15");

        recorder.loading = false;
        fixture.engine().conditions().refresh();
        fixture.advance(1);

        assertThat(events).last().isEqualTo("loaded");
    }

    private enum NotesCommand implements CommandDefinition {
        NOTES_TOUCH,
        NOTES_EVENTS
    }

    private final class Notes implements ServerModule, ModuleInstance, CommandGroup, KeyspaceListener {
        private final List<ModuleParameter> parameters = List.of(ModuleParameter.number("notes.limit", 5, 0, 100));

        @Override
        public String id() {
            return "notes";
        }

        @Override
        public String name() {
            return "Notes";
        }

        @Override
        public int version() {
            return 10203;
        }

        @Override
        public List<ModuleParameter> parameters() {
            return parameters;
        }

        @Override
        public List<String> aclCategories() {
            return List.of("notes");
        }

        @Override
        public List<String> commandFiles() {
            return List.of("notes.commands");
        }

        @Override
        public ModuleInstance start(ModuleContext context) {
            return this;
        }

        @Override
        public List<CommandGroup> commands() {
            return List.of(this);
        }

        @Override
        public KeyspaceListener listener() {
            return this;
        }

        @Override
        public Map<String, Map<String, String>> info() {
            return Map.of("notes_events", Map.of("notes_count", Integer.toString(events.size())));
        }

        @Override
        public CommandDefinition[] definitions() {
            return NotesCommand.values();
        }

        @Override
        public CallOutcome run(CommandDefinition definition, Call call) {
            if (definition == NotesCommand.NOTES_EVENTS) {
                return call.reply().integer(events.size());
            }
            call.changed(1, KeyEvent.MODULE, "notes.touch");
            return call.reply().ok();
        }

        @Override
        public void onChanged(Database db, byte[] key) {
            events.add((db.find(key) == null ? "gone " : "set ") + Bytes.text(key));
        }

        @Override
        public void onRenamed(Database db, byte[] from, byte[] to) {
            events.add("renamed " + Bytes.text(from) + " " + Bytes.text(to));
        }

        @Override
        public void onFlushed(Database db) {
            events.add("flushed " + db.index());
        }

        @Override
        public void onSwapped(Database first, Database second) {
            events.add("swapped " + first.index() + " " + second.index());
        }

        @Override
        public void onLoaded() {
            events.add("loaded");
        }
    }
}

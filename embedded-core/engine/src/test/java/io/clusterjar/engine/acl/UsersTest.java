package io.clusterjar.engine.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RespText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how ACL rules are parsed, described and enforced. */
class UsersTest {
    private record StubCommand(int number, CommandSpec spec, List<StubCommand> children) implements AclTarget {}

    private static final class StubCommandTable implements AclTargets {
        private final Map<String, StubCommand> rows = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

        @Override
        public @Nullable AclTarget find(String name) {
            return rows.get(name);
        }

        @Override
        public List<StubCommand> commands() {
            return rows.values().stream()
                    .filter(row -> row.spec.name().indexOf('|') < 0)
                    .toList();
        }
    }

    private final StubCommandTable table = new StubCommandTable();
    private final Users users = new Users(table, () -> false);

    UsersTest() {
        int read = KeyFlag.RO | KeyFlag.ACCESS;
        int write = KeyFlag.OW | KeyFlag.UPDATE;
        register("get", CommandFlag.READONLY | CommandFlag.FAST, 0, KeySpec.key(1, read));
        register("exists", CommandFlag.READONLY | CommandFlag.FAST, 0, KeySpec.keys(1, -1, KeyFlag.RO));
        register("set", CommandFlag.WRITE, 0, KeySpec.key(1, write));
        register("copy", CommandFlag.WRITE, 0, KeySpec.key(1, read), KeySpec.key(2, write));
        register("ping", CommandFlag.FAST, AclCategory.CONNECTION);
        register("auth", CommandFlag.NO_AUTH, AclCategory.CONNECTION);
        register("select", CommandFlag.FAST, AclCategory.CONNECTION);
        register("config", 0, 0);
        register("config|get", CommandFlag.ADMIN, 0);
        register("config|set", CommandFlag.ADMIN, 0);
        register("publish", CommandFlag.PUBSUB, 0);
        register("subscribe", CommandFlag.PUBSUB, 0);
        register("psubscribe", CommandFlag.PUBSUB, 0);
    }

    private void register(String name, int flags, int categories, KeySpec... keys) {
        CommandSpec spec = CommandSpec.of(name, -1, flags, categories, keys);
        StubCommand row = new StubCommand(table.rows.size(), spec, new ArrayList<>());
        table.rows.put(name, row);
        if (name.startsWith("config|")) {
            table.rows.get("config").children.add(row);
        }
    }

    /** A user from a configuration file must be written back unchanged. */
    @Test
    void shouldPreserveNonAsciiNamesAndPatterns() {
        ServerConfig config = new ServerConfig();
        config.set("user", "jos\u00e9 on nopass ~caf\u00e9:* +get");
        List<String> words = List.of(config.users().get(0).split(" "));
        users.setUser(words.get(0), words.subList(1, words.size()));

        assertThat(users.all().stream().map(User::toString).map(Bytes::fromByteString))
                .last()
                .asString()
                .startsWith("user jos\u00e9 on ")
                .contains(" ~caf\u00e9:* ");
    }

    private User alice(String rules) {
        users.setUser("alice", List.of(rules.split(" ")));
        User alice = users.find("alice");
        assertThat(alice).isNotNull();
        return alice;
    }

    /** Returns the reason and object of the denial, or {@code yes} if the request is allowed. */
    private String verdict(User user, String request) {
        Args args = Args.of(RespText.splitArgs(request));
        AclTarget command = table.rows.get(args.text(0) + (args.text(0).equals("config") ? "|" + args.text(1) : ""));
        Denial denial = user.checkPermissions(command, args);
        return denial == null ? "yes" : denial.reason().label() + " " + denial.object();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "on nopass ~* &* +@all            | on nopass sanitize-payload ~* &* +@all",
                "off +get +GET -set               | off sanitize-payload resetchannels -@all +get -set",
                "+config +config/get -config      | off sanitize-payload resetchannels -@all -config",
                "+config/get +config/set +config  | off sanitize-payload resetchannels -@all +config",
                "+@all -@admin +config/get +@ADMIN| off sanitize-payload resetchannels +@all +config/get +@admin",
                "+select/A +select/b              | off sanitize-payload resetchannels -@all +select/a +select/b",
                "~a %R~b %w~b %W~c %rW~d ~a       | off sanitize-payload ~a ~b %W~c ~d resetchannels -@all",
                "~a ~* resetkeys ~b allkeys       | off sanitize-payload ~* resetchannels -@all",
                "&a &b &a                         | off sanitize-payload resetchannels &a &b -@all",
                "(+get ~a) ( ~b &c ) on           | on sanitize-payload resetchannels -@all "
                        + "(~a resetchannels -@all +get) (~b resetchannels &c -@all)",
                "(+get) clearselectors            | off sanitize-payload resetchannels -@all",
                "on >x ~a +get (~b) reset         | off sanitize-payload resetchannels -@all",
                "-bgrewriteaof +BgRewriteAof/x     | off sanitize-payload resetchannels -@all -bgrewriteaof +bgrewriteaof/x",
            })
    void shouldDescribeUserWithEquivalentRules(String rules, String expected) {
        User alice = alice(rules.strip().replace('/', '|'));
        assertThat(alice).hasToString("user alice " + expected.strip().replace('/', '|'));

        users.setUser(
                "bob",
                AclSyntax.mergeSelectors(List.of(
                        alice.toString().substring("user alice ".length()).split(" "))));

        assertThat(users.find("bob")).hasToString(alice.toString().replace("alice", "bob"));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "+nosuch, '+nosuch': Unknown command or category name in ACL",
                "-@nosuch, '-@nosuch': Unknown command or category name in ACL",
                "+config|nosuch, '+config|nosuch': Unknown command or category name in ACL",
                "+config|get|x, '+config|get|x': Allowing first-arg of a subcommand is not supported",
                "+select|, '+select|': Syntax error",
                "what, 'what': Syntax error",
                "%~x, '%~x': Syntax error",
                "~a ~* ~b, '~b': Adding a pattern after the * pattern",
                "&* &b, '&b': Adding a pattern after the * pattern",
                "<z, '<z': The password you are trying to remove from the user does not exist",
                "#x, '#x': The password hash must be exactly 64 characters",
                "(on), '(on)': Syntax error",
                "(+get ~a, starting at '(+get'",
            })
    void shouldApplyRulesAtomically(String rules, String error) {
        alice("on >x ~k +get");
        String before = String.valueOf(users.find("alice"));

        assertThatThrownBy(() -> users.setUser("alice", List.of(("off >y +set " + rules).split(" "))))
                .isInstanceOf(AclRuleException.class)
                .hasMessageContaining(error);
        assertThatThrownBy(() -> users.setUser("bob", List.of(rules.split(" "))))
                .isInstanceOf(AclRuleException.class);

        assertThat(users.find("alice")).hasToString(before);
        assertThat(users.find("bob")).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "+@all ~a*, get a1, yes",
        "+@all ~a*, get b, key b",
        "+@all ~a*, copy a b, key b",
        "+@all ~a*, copy b c, key b",
        "+@all %R~a, get a, yes",
        "+@all %R~a, set a, key a",
        "+@all %W~a, get a, key a",
        "+@all %W~a, set a, yes",
        "+@all %W~a, exists a a, yes",
        "+@all %R~a %W~b, copy a b, yes",
        "+@all %R~a %W~b, copy b a, key b",
        "+get ~*, set a, command set",
        "+get ~*, auth x, yes",
        "+@read ~*, get a, yes",
        "+@all -@write ~*, set a, command set",
        "+@all -config|set, config get, yes",
        "+@all -config|set, config set, command config|set",
        "+config -config|get, config get, command config|get",
        "+select|0 +select|1, select 1, yes",
        "+select|0 +select|1, select 2, command select",
        "+select|0 +select|1, select, command select",
        "+select|0 -select, select 0, command select",
        "+@all &c*, publish c1 x, yes",
        "+@all &c*, publish x c1, channel x",
        "+@all &c*, subscribe c1 x, channel x",
        "+@all &c*, psubscribe c*, yes",
        "+@all &c*, psubscribe c1, channel c1",
        // any selector can allow a request; otherwise the most specific denial is reported
        "+get ~a (+set ~b), get a, yes",
        "+get ~a (+set ~b), set b, yes",
        "+get ~a (+set ~b), set a, key a",
        "+get ~a (+set ~b), ping, command ping",
        "+get ~a (+@all ~b), get c, key c",
    })
    void shouldEnforceRules(String rules, String request, String verdict) {
        assertThat(verdict(alice(rules), request)).isEqualTo(verdict);
    }

    @Test
    void shouldDetectUnrestrictedUsers() {
        assertThat(users.defaultUser().isUnrestricted()).isTrue();
        assertThat(alice("+@all ~* allchannels").isUnrestricted()).isTrue();
        assertThat(alice("-get").isUnrestricted()).isFalse();
        assertThat(alice("(+@all ~* &*)").isUnrestricted()).isTrue();
    }

    @Test
    void shouldAuthenticateByPassword() {
        byte[] secret = Bytes.latin1("secret");
        alice(">secret");
        assertThat(users.authenticate("alice", secret)).as("he is off").isNull();

        User alice = alice("on");

        assertThat(users.authenticate("alice", secret)).isSameAs(alice);
        assertThat(users.authenticate("alice", Bytes.latin1("Secret"))).isNull();
        assertThat(users.authenticate("bob", secret)).isNull();
        alice("nopass");
        assertThat(users.authenticate("alice", Bytes.EMPTY)).isSameAs(alice);
        alice("resetpass");
        assertThat(users.authenticate("alice", Bytes.EMPTY)).isNull();
        alice("#" + "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b");
        assertThat(users.authenticate("alice", secret)).isSameAs(alice);
        alice("<secret");
        assertThat(users.authenticate("alice", secret)).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "a  b               | a,b",
                "\"a b\" 'c d'      | a b,c d",
                "a\"b c\" d         | ab c,d",
                "\"\\x41\\t\\\"\" x | A\t\",x",
                "'it\\'s' \\n       | it's,\\n",
                "\"open             | -",
                "'a'b               | -",
            })
    void shouldSplitLinesAsRedisDoes(String line, String words) {
        List<String> split = AclSyntax.split(line);
        assertThat(split == null ? "-" : String.join(",", split)).isEqualTo(words);
    }
}

package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how {@code ACL LOG} groups, orders and truncates entries. */
class AclLogEntriesTest {
    private final EngineFixture fixture = new EngineFixture(List.of("acllog-max-len=3"));
    private final EngineFixture.Client admin = fixture.client();
    private final EngineFixture.Client alice = fixture.client();

    AclLogEntriesTest() {
        new EngineCommands(fixture.engine());
    }

    @BeforeEach
    void authenticate() {
        admin.call("acl setuser alice on nopass +get ~a*");
        alice.call("auth alice x");
    }

    private String log() {
        return admin.call("acl log").replace("\\r\\n", " ");
    }

    private static String entry(String object, int count, long ageSeconds) {
        return "count :" + count + " $6 reason $3 key $7 context $8 toplevel $6 object $" + object.length() + " "
                + object + " $8 username $5 alice $11 age-seconds $"
                + Long.toString(ageSeconds).length() + " " + ageSeconds + " ";
    }

    @Test
    void shouldGroupDenialsRepeatedWithinAMinute() {
        alice.call("get b");
        fixture.advance(59_000);
        alice.call("get b");
        fixture.advance(60_000);
        alice.call("get b");
        fixture.advance(2_000);
        assertThat(log()).startsWith("*1 ").contains(entry("b", 3, 2));

        fixture.advance(58_001);
        alice.call("get b");
        assertThat(log())
                .startsWith("*2 ")
                .contains(entry("b", 1, 0), entry("b", 3, 60).replace("$2 60", "$6 60.001"));
    }

    @Test
    void shouldKeepLatestEntriesAndMoveRepeatedOnesToFront() {
        for (String key : new String[] {"b", "c", "d", "b", "e"}) {
            alice.call("get " + key);
        }
        String log = log();
        assertThat(log).startsWith("*3 ").doesNotContain(entry("c", 1, 0));
        assertThat(log.indexOf(entry("e", 1, 0))).isPositive().isLessThan(log.indexOf(entry("b", 2, 0)));
        assertThat(log.indexOf(entry("b", 2, 0))).isLessThan(log.indexOf(entry("d", 1, 0)));
    }

    @Test
    void shouldTruncateLongKeys() {
        alice.call("get " + "b".repeat(1_000_000));
        assertThat(log()).hasSizeLessThan(70_000);
    }
}

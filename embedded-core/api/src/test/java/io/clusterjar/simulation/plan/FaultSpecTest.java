package io.clusterjar.simulation.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.Plane;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The text form of faults, in its current and old spellings. */
class FaultSpecTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slow node-1 rest latency=200                | latency node-1 rest latency=0.2ms
            slow node-1 rest latency=200ms jitter=5     | latency node-1 rest latency=200ms jitter=0.005ms
            LATENCY node-1 latency=200us planes=BUS     | latency node-1 rest latency=0.2ms planes=bus
            flaky all rest up=2000 down=1.5s way=one    | flaky all rest up=2s down=1.5s oneWay=true
            cut node-1 rest mode=RESET                  | isolate node-1 mode=reset
            cut node-1 node-2                           | partition node-1 node-2
            cut node-1 node-2 share=1                   | cut node-1 node-2 share=1
            narrow all rest bytes=20000                 | bandwidth all rest bytesPerSecond=20000
            idle all rest timeout=90000                 | drop-idle all rest timeout=90s
            skew node-2 by=-30000                       | skew node-2 offset=-30s
            disk node-3 kind=SLOW by=2s                 | slow-disk node-3 duration=2s
            disk node-3 kind=FULL by=0                  | full-disk node-3
            messages all node-4 types=PING action=DROP  | drop-messages all node-4 types=ping
            requests all key={a,b}* nth=0 error=oom     | request all key="{a,b}*" error=OOM
            reassign node-1 node-2                      | address node-1 successor=node-2
            failover node-4 mode=AGREED                 | failover node-4
            config node-1 HZ=100                        | config node-1 name=hz value=100
            """)
    void shouldPrintTheCurrentSpelling(String text, String printed) {
        assertThat(FaultSpec.parse(text)).hasToString(printed).isEqualTo(FaultSpec.parse(printed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            latency node-1 latency=200          | latency=200 needs a unit, such as 200ms or 200s
            skew node-1 offset=5                | offset=5 needs a unit
            lag node-1                          | lag is not a kind of fault; use one of [partition, isolate, cut,
            loss node-1 chance=0.1              | loss has no parameter chance; it takes [a, b, probability, oneWay,
            loss node-1                         | probability= is missing
            loss probability=NaN                | probability=NaN must be between 0 and 1
            crash                               | the target node is missing
            crash node-1 node-2                 | node-2 is unexpected; crash takes 1 target
            crash node-1 powerLoss=yes          | powerLoss=yes must be one of [true, false]
            pause clients                       | node=clients must be nodes, or application instances such as client(app-1); not clients or rest
            drift client(c) rate=2              | node=client(c) must be nodes, not clients or rest
            isolate node-1 planes=wifi          | planes=wifi must be one of [client, bus, replication]
            request delay=1s error=OOM          | delay cannot be combined with error
            request commands=GET                | an effect is missing; give one of [error, delay,
            request string="a                   | string="a must end with its closing quote
            """)
    void shouldNameTheCauseAndTheValidValuesWhenTheTextIsInvalid(String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FaultSpec.parse(text))
                .withMessageContaining(message);
    }

    @Test
    void shouldReturnTypedArgumentsWithDefaults() {
        FaultSpec spec = FaultSpec.of(Kind.LATENCY, Map.of("a", "node-1", "latency", Duration.ofSeconds(1)));

        assertThat(spec.faultKind()).isEqualTo(Kind.LATENCY);
        assertThat(spec.arguments())
                .containsExactly(
                        Map.entry("a", Selector.nodes(0)),
                        Map.entry("b", Selector.rest()),
                        Map.entry("latency", Duration.ofSeconds(1)),
                        Map.entry("jitter", Duration.ZERO),
                        Map.entry("oneWay", false),
                        Map.entry("planes", List.of(Plane.values())),
                        Map.entry("share", 1.0));
    }

    @Test
    void shouldKeepAnyTextWhenAPlanIsPrintedAndParsed() {
        String alphabet = "ab \t\r\n\0\u0085\u2028\"\\u0;,=()#@é\ud83d\ude00";
        Random random = new Random(1);
        for (int round = 0; round < Tier.select(200, 2_000); round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(6), 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));
            Map<String, ?> arguments = round % 2 == 0
                    ? Map.of("key", text.toString(), "delay", "1s")
                    : Map.of("argument", text.toString(), "array", List.of(text.toString(), text.toString()));
            FaultStep step = new FaultStep(Duration.ZERO, Duration.ZERO, FaultSpec.of(Kind.REQUEST, arguments));
            FaultPlan plan = FaultPlan.of(step, step);

            assertThat(FaultPlan.parse(plan.toString())).isEqualTo(plan);
            assertThat(FaultPlan.parse(plan.inOneLine())).isEqualTo(plan);
        }
    }

    @Test
    void shouldHaveOneHashAndReplayTextWhenTheSpellingDiffers() {
        FaultPlan current = FaultPlan.parse("@5s+30s latency node-1 latency=200ms\r\n@1m+1s tcp-retries retries=3");

        assertThat(current.inOneLine())
                .isEqualTo("@5s+30s latency node-1 rest latency=200ms; @60s+1s tcp-retries retries=3");
        assertThat(FaultPlan.parse("@5000+30000 slow node-1 rest latency=200000; @60s+1s tcp-retries retries=3")
                        .hash())
                .isEqualTo(current.hash());
    }

    @Test
    void shouldPrintTheNamesOfFaultsWhenAMixHasOldNames() {
        assertThat(FaultMix.parse("standard slow=9 idle=3")).hasToString("standard latency=9 drop-idle=3");
    }
}

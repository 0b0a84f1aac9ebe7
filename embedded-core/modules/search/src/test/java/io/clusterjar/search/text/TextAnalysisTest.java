package io.clusterjar.search.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextAnalysisTest {
    private final Stemmers stemmers = new Stemmers();

    @ParameterizedTest
    @CsvSource({
        "ENGLISH, running, run",
        "GERMAN, häuser, haus",
        "FRENCH, chevaux, cheval",
        "RUSSIAN, книги, книг",
        "HINDI, लड़कों, लड़क",
        "LITHUANIAN, knygos, knyg",
        "SERBIAN, knjigama, knjig",
        "CHINESE, running, running"
    })
    void shouldStemWordsOfEachLanguage(Language language, String word, String stem) {
        assertThat(stemmers.stem(language, Bytes.toByteString(word))).isEqualTo(Bytes.toByteString(stem));
    }

    @ParameterizedTest
    @CsvSource({"ENGLISH, added, ad", "GERMAN, mueller, muell", "ROMANIAN, şcoli, şcol"})
    void shouldKeepStemsOfRedisWhenLaterSnowballChangedThem(Language language, String word, String stem) {
        assertThat(stemmers.stem(language, Bytes.toByteString(word))).isEqualTo(Bytes.toByteString(stem));
    }

    @Test
    void shouldSplitAtChangeOfScriptWhenDocumentIsChinese() {
        String text = Bytes.toByteString("Java很快，the 𠀀云。x");

        assertThat(Tokenizer.tokenize(text, Language.CHINESE, StopWords.DEFAULT))
                .containsExactly(
                        new Token("java", 0, 4),
                        new Token(Bytes.toByteString("很快"), 4, 10),
                        new Token(Bytes.toByteString("𠀀云"), 17, 24),
                        new Token("x", 27, 28));
        assertThat(Tokenizer.tokenize(text, Language.ENGLISH, StopWords.DEFAULT))
                .hasSize(2);
    }

    @Test
    void shouldNotStemWordWhenTooLong() {
        String longest = "b".repeat(Stemmers.MAX_WORD_BYTES - "walking".length()) + "walking";

        assertThat(stemmers.stem(Language.ENGLISH, longest)).endsWith("walk");
        assertThat(stemmers.stem(Language.ENGLISH, "b" + longest)).endsWith("walking");
        assertThat(Phonetics.encode("b" + longest)).isEqualTo("PPPP");
    }

    @Test
    void shouldKeepBytesWhenTextIsNotUtf8() {
        assertThat(Terms.lowerCase("CAF\u00c9S")).isEqualTo("caf\u00c9s");
        assertThat(stemmers.stem(Language.ENGLISH, "caf\u00c9s")).isEqualTo("caf\u00c9s");
    }

    @Test
    void shouldReportOffsetsOfWordsWithEscapes() {
        assertThat(Tokenizer.tokenize("The A\\-b, c", Language.ENGLISH, StopWords.DEFAULT))
                .containsExactly(new Token("a-b", 4, 8), new Token("c", 10, 11));
    }

    @Test
    void shouldAnalyzeAnyBytesInEveryLanguage() {
        Random random = new Random(1);
        String alphabet = Bytes.toByteString("aeinsYy \\-\t\n\0éßıİωσяال😀云，");
        int rounds = Tier.select(50, 500);
        for (int round = 0; round < rounds; round++) {
            int from = random.nextInt(alphabet.length());
            String text = alphabet.substring(from) + alphabet.substring(random.nextInt(from + 1), from);
            assertThat(Tokenizer.tokenize(text, Language.CHINESE, StopWords.NONE))
                    .allMatch(token -> token.start() < token.end() && token.end() <= text.length());
            int end = -1;
            for (Token token : Tokenizer.tokenize(text, Language.ENGLISH, StopWords.NONE)) {
                assertThat(token.start()).isGreaterThan(end);
                end = token.end();
                assertThat(Phonetics.encode(token.term())).hasSizeLessThanOrEqualTo(4);
                for (Language language : Language.values()) {
                    assertThat(stemmers.stem(language, token.term())).isNotEmpty();
                }
            }
        }
    }
}

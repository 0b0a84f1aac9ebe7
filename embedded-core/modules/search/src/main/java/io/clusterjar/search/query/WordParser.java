package io.clusterjar.search.query;

import io.clusterjar.search.query.Clause.Operator;
import io.clusterjar.search.query.Clause.Pattern;
import io.clusterjar.search.query.Lexeme.Kind;
import io.clusterjar.search.schema.Schema;
import io.clusterjar.search.text.StopWords;
import io.clusterjar.search.text.Terms;
import io.clusterjar.search.text.Tokenizer;
import org.jspecify.annotations.Nullable;

/** Parses words, phrases, patterns and fuzzy words, and the tags of a tag list. */
final class WordParser {

    private static final int MAX_EDITS = 3;

    private final TokenReader tokens;
    private final StopWords stopWords;

    WordParser(TokenReader tokens, Schema schema, boolean keepsStopWords) {
        this.tokens = tokens;
        this.stopWords = keepsStopWords ? StopWords.NONE : schema.stopWords();
    }

    /** Parses one operand of a text query, and returns null for a stop word. */
    @Nullable
    Node parse() {
        Lexeme token = tokens.peek();
        if (token.isAffix() || token.is(Kind.PATTERN)) {
            return pattern(false);
        }
        if (token.is(Kind.PERCENT)) {
            return fuzzy();
        }
        if (token.is(Kind.QUOTE)) {
            return phraseOfTokens();
        }
        if (token.is(Kind.QUOTED)) {
            return phraseOfString(tokens.next().text());
        }
        if (isStopWord(token)) {
            tokens.next();
            return null;
        }
        if (tokens.isDialect1()) {
            return run(Operator.AND, false);
        }
        Node word = word(false);
        word.isVerbatim = token.is(Kind.NUMBER);
        return word;
    }

    /** Parses one alternative of a tag list. */
    Node tag(boolean keepsCase) {
        Lexeme token = tokens.peek();
        if (token.isAffix() || token.is(Kind.PATTERN)) {
            return pattern(keepsCase);
        }
        if (token.is(Kind.QUOTED) || (tokens.isDialect1() && isStopWord(token))) {
            return word(keepsCase);
        }
        if (!token.isWordOrNumber() && !tokens.atParameter()) {
            throw tokens.syntaxError();
        }
        if (tokens.isDialect1()) {
            return run(Operator.AND, keepsCase);
        }
        Node words = new Node(Operator.AND);
        while (tokens.peek().isWordOrNumber() || tokens.atParameter()) {
            words.children.add(word(keepsCase));
        }
        return words.children.size() == 1 ? words.children.get(0) : words;
    }

    /** Parses the adjacent words that are one operand in dialect 1. Stop words are skipped after the second word. */
    private Node run(Operator operator, boolean keepsCase) {
        Node run = new Node(operator, word(keepsCase));
        while (tokens.peek().isWordOrNumber()) {
            if (!isStopWord(tokens.peek())) {
                run.children.add(word(keepsCase));
            } else if (run.children.size() > 1) {
                tokens.next();
            } else {
                break;
            }
        }
        return run.children.size() == 1 ? run.children.get(0) : run;
    }

    private Node word(boolean keepsCase) {
        return Node.term(normalize(tokens.resolve(tokens.next()), keepsCase));
    }

    private Node phraseOfTokens() {
        tokens.expect(Kind.QUOTE);
        if (!tokens.peek().isWordOrNumber() || isStopWord(tokens.peek())) {
            throw tokens.syntaxError();
        }
        Node phrase = run(Operator.PHRASE, false);
        tokens.expect(Kind.QUOTE);
        phrase.isVerbatim = true;
        return phrase;
    }

    private Node phraseOfString(String text) {
        Node phrase = new Node(Operator.PHRASE);
        phrase.isVerbatim = true;
        Tokenizer.forEach(text, StopWords.NONE, word -> {
            tokens.countToken();
            phrase.children.add(Node.term(word.term()));
        });
        if (phrase.children.isEmpty()) {
            return text.isEmpty() ? Node.term("") : new Node(Operator.NONE);
        }
        return phrase;
    }

    private Node pattern(boolean keepsCase) {
        Lexeme token = tokens.next();
        String text = tokens.resolve(token);
        if (token.is(Kind.PATTERN)) {
            return new Node(new Pattern(Pattern.Form.WILDCARD, keepsCase ? text : Terms.lowerCase(text)));
        }
        Pattern.Form form = switch (token.kind()) {
            case PREFIX -> Pattern.Form.PREFIX;
            case SUFFIX -> Pattern.Form.SUFFIX;
            default -> Pattern.Form.INFIX;
        };
        return new Node(new Pattern(form, normalize(text, keepsCase)));
    }

    private Node fuzzy() {
        int edits = 0;
        while (edits < MAX_EDITS && tokens.accept(Kind.PERCENT)) {
            edits++;
        }
        String word = Terms.lowerCase(tokens.nextValue());
        for (int i = 0; i < edits; i++) {
            tokens.expect(Kind.PERCENT);
        }
        return new Node(new Clause.Fuzzy(word, edits));
    }

    private boolean isStopWord(Lexeme token) {
        return token.is(Kind.WORD) && stopWords.contains(normalize(token.text(), false));
    }

    private static String normalize(String text, boolean keepsCase) {
        String plain = Lexer.unescape(text);
        return keepsCase ? plain : Terms.lowerCase(plain);
    }
}

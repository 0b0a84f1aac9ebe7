package com.example;

import static io.clusterjar.RedisModule.JSON;
import static io.clusterjar.RedisModule.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.junit5.RedisStandalone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.filter.FilterExpressionBuilder;
import org.springframework.ai.vectorstore.redis.RedisVectorStore;
import org.springframework.ai.vectorstore.redis.RedisVectorStore.MetadataField;
import redis.clients.jedis.RedisClient;

/** The store accepts only a client for a single server, so there is no failover test. */
@RedisStandalone(modules = {JSON, SEARCH})
class VectorStoreTest {
    private RedisClient jedis;
    private RedisVectorStore store;

    /** Has one dimension for each of four words, which counts its occurrences. */
    private static final class WordCounts implements EmbeddingModel {
        private static final List<String> WORDS = List.of("red", "green", "apple", "bicycle");

        @Override
        public EmbeddingResponse call(EmbeddingRequest request) {
            List<Embedding> embeddings = new ArrayList<>();
            for (String text : request.getInstructions()) {
                float[] counts = new float[WORDS.size()];
                for (String word : text.split(" ")) {
                    if (WORDS.contains(word)) {
                        counts[WORDS.indexOf(word)]++;
                    }
                }
                embeddings.add(new Embedding(counts, embeddings.size()));
            }
            return new EmbeddingResponse(embeddings);
        }

        @Override
        public float[] embed(Document document) {
            return embed(document.getText());
        }
    }

    @BeforeEach
    void addDocuments(EmbeddedRedis redis) {
        jedis = RedisClient.create(redis.node(0).host(), redis.node(0).port());
        store = RedisVectorStore.builder(jedis, new WordCounts())
                .metadataFields(MetadataField.tag("kind"), MetadataField.numeric("year"))
                .initializeSchema(true)
                .build();
        store.afterPropertiesSet();
        store.add(List.of(
                new Document("1", "a green bicycle for racing", Map.of("kind", "vehicle", "year", 2020)),
                new Document("2", "a green apple", Map.of("kind", "fruit", "year", 2024)),
                new Document("3", "a red apple", Map.of("kind", "fruit", "year", 2025))));
    }

    @AfterEach
    void closeClient() {
        jedis.close();
    }

    @Test
    void shouldReturnTheNearestDocuments() {
        List<Document> found = store.similaritySearch(
                SearchRequest.builder().query("red apple").topK(2).build());

        // The store sends no SORTBY, so Redis returns the neighbours in the order in which they were added.
        assertThat(found).extracting(Document::getId).containsExactly("2", "3");
        assertThat(found.get(0).getScore()).isCloseTo(0.75, within(1e-5));
        assertThat(found.get(1).getScore()).isCloseTo(1, within(1e-5));
        assertThat(found.get(1).getText()).isEqualTo("a red apple");
        assertThat(found.get(1).getMetadata()).containsEntry("kind", "fruit");
    }

    @Test
    void shouldFilterByMetadata() {
        assertThat(idsMatching("kind == 'fruit' && year < 2025")).containsExactly("2");
        assertThat(idsMatching("kind != 'fruit' || year >= 2025")).containsExactlyInAnyOrder("1", "3");
        assertThat(idsMatching("kind in ['vehicle', 'toy']")).containsExactly("1");
    }

    private List<String> idsMatching(String filter) {
        SearchRequest request = SearchRequest.builder()
                .query("red apple")
                .filterExpression(filter)
                .build();
        return store.similaritySearch(request).stream().map(Document::getId).toList();
    }

    @Test
    void shouldSearchByRangeAndByText() {
        assertThat(store.searchByRange("red apple", 0.9))
                .extracting(Document::getId)
                .containsExactly("3");
        assertThat(store.searchByText("apples", "content"))
                .extracting(Document::getId)
                .containsExactlyInAnyOrder("2", "3");
    }

    @Test
    void shouldDeleteByIdAndByFilter() {
        store.afterPropertiesSet(); // finds the existing index
        store.delete(List.of("1"));
        store.delete(new FilterExpressionBuilder().gt("year", 2024).build());

        assertThat(store.count()).isEqualTo(1);
        assertThat(idsMatching("year > 0")).containsExactly("2");
    }
}

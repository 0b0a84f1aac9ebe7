package io.clusterjar.search.result;

import java.util.List;

/**
 * One shard's answer to {@code FT.SEARCH}.
 *
 * @param total the number of matching documents
 * @param nearest the k of a KNN query, otherwise {@link #NOT_KNN}
 * @param leadingFields the names that precede all others in every document of the reply
 * @param hits the documents up to the end of the page; for a KNN query in a cluster, all of them
 */
public record ShardHits(long total, long nearest, List<String> leadingFields, List<Hit> hits, List<String> warnings) {
    public static final long NOT_KNN = -1;
}

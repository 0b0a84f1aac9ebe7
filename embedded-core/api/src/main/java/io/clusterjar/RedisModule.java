package io.clusterjar;

/**
 * A module of Redis 8 that embedded nodes can load. Each is a separate artifact, which must be on the class path or the
 * module path. No native library is loaded.
 *
 * <pre>{@code
 * EmbeddedRedis redis = EmbeddedRedis.builder().modules(RedisModule.JSON, RedisModule.SEARCH).start();
 * }</pre>
 *
 * <p>A module works with every {@link ServerVersion}, and always replies as that of Redis 8 does. A test that selects
 * modules but no version gets {@link ServerVersion#REDIS_8_8}. Properties and flags name a module in any case, such as
 * {@code json}. Later versions may add constants.
 *
 * <p>The manual lists the limits and the main differences from Redis, and each constant the minor ones. For all
 * modules, {@code COMMAND INFO} can show a name in another letter case.
 *
 * @since 0.1.0
 */
public enum RedisModule {
    /**
     * The {@code JSON.*} commands, from the artifact {@code io.clusterjar:clusterjar-json}.
     *
     * <p>These results differ on purpose, because the Redis build that served as the reference has defects:
     *
     * <ul>
     *   <li>A number parses to the nearest double. Array elements keep their digits, unless {@code FPHA} rounds them.
     *       Redis reads {@code [300.25,0.5]} back as {@code [300.3,0.5]}.
     *   <li>A write that fails at one of several matches propagates and announces its earlier changes. Redis keeps them
     *       silently, so its replicas diverge.
     *   <li>{@code JSON.MGET} checks the ACL rules for every key, because a user could otherwise read forbidden keys.
     * </ul>
     *
     * <p>Other differences from Redis:
     *
     * <ul>
     *   <li>{@code JSON.GET} with several paths keeps their order. Redis' order is unspecified.
     *   <li>{@code JSON.DEBUG MEMORY}, {@code MEMORY USAGE} and {@code DEBUG DIGEST} give other values.
     * </ul>
     *
     * <p>A reply has at most 512 MiB of text. A path has at most 64 KiB, 8 nested filters, 64 nested parentheses and 2
     * million matches, and takes at most 50 million steps in one command. A regular expression has at most 65,536
     * characters, 32 levels and 20,000 states.
     */
    JSON,
    /**
     * The {@code FT.*} commands, from the artifact {@code io.clusterjar:clusterjar-search}. An index on JSON documents
     * also needs {@link #JSON}.
     *
     * <p>These results differ on purpose, because the Redis build that served as the reference has defects:
     *
     * <ul>
     *   <li>{@code MOVE}, {@code JSON.CLEAR} and a {@code RENAME} onto a document update the index. Redis keeps stale
     *       entries.
     *   <li>{@code FT.INFO} counts no failure for the {@code HDEL} of a last field, and no document with an invalid
     *       shape. Redis' counters contradict its results.
     *   <li>{@code FT.CONFIG GET *} lists {@code TIMEOUT} once. Redis' duplicate breaks Jedis.
     *   <li>Every matching alternative of a union scores. Redis omits some, depending on the preceding documents.
     *   <li>{@code "red red"} needs both words. {@code WITHSUFFIXTRIE} hides no match. Redis matches one word, and
     *       hides matches in other fields.
     *   <li>{@code substr(@s, 1, -1)} takes the rest. Redis drops the last byte.
     * </ul>
     *
     * <p>Other differences from Redis:
     *
     * <ul>
     *   <li>Deleted documents leave scores and {@code FT.TAGVALS} at once, because there is no garbage collection.
     *   <li>Groups and {@code TOLIST} keep the order of appearance. Among more fragments than {@code FRAGS},
     *       {@code SUMMARIZE} prefers those with more distinct terms. Redis' order is unspecified.
     *   <li>{@code FT.INFO} estimates sizes, {@code max_doc_id} can be higher, and {@code used_memory} excludes
     *       indexes.
     *   <li>{@code FT.PROFILE} measures only the total time, has its own counters, and always acts as with
     *       {@code LIMITED}.
     *   <li>{@code BM25STD.NORM} divides by the best score of all shards. Redis' manual describes one scale.
     *   <li>{@code FT.DEL} deletes the key, even without {@code DD} and even if it is not indexed. It needs write
     *       access to the key.
     *   <li>{@code INFO commandstats} counts a command once, on the node of its client, and its work on each shard as
     *       {@code _shard.read} or {@code _shard.write}.
     * </ul>
     *
     * <p>{@code FT.HYBRID} follows Redis' manual and the assertions of the tests of redis-py, Jedis and Lettuce. Tags
     * add nothing to its text score. {@code execution_time} comes from the node's clock, and is at least 0.001 ms.
     * {@code SORTBY} does not add its fields to the rows: name them in {@code LOAD}.
     *
     * <p>{@code FT.HYBRID ... WITHCURSOR} opens one cursor for each ranking, {@code SEARCH} and {@code VSIM}. Redis
     * does not document their rows. Here each has up to {@code WINDOW} rows with that ranking's score, after the steps
     * of the request.
     *
     * <p>Exceeding one of these limits is an error:
     *
     * <ul>
     *   <li>An index: 128 text fields; 1,024 prefixes and stop words; 1 MiB in one {@code FT.CREATE}
     *   <li>A document: 10 million steps, each about one word, one tag or 16 bytes; 1,024 bytes in a word that gets a
     *       stem
     *   <li>A query: 4 MiB; 200,000 tokens; 256 levels; 500,000 terms after expansion; 64 vector clauses; 1,024 bytes
     *       in a wildcard pattern; 4,096 fields in {@code RETURN}; a {@code WINDOW} of 10,000; 1 billion steps
     *   <li>An aggregation: 256 clauses; 256 keys or reducers in a clause; 256 fields in {@code COLLECT}; 1 million
     *       groups
     *   <li>An expression: 64 KiB; 128 levels; 1 MiB in a formatted or split string; 10 million steps for one row
     *   <li>Cursors: {@code search-index-cursor-limit} (128) for each index, idle for {@code search-cursor-max-idle} (5
     *       minutes) on the node's clock
     * </ul>
     *
     * <p>These are the edge cases of indexing:
     *
     * <ul>
     *   <li>The scan of existing keys runs in slices of about 2 ms. With up to 10,000 keys in database 0 and about
     *       20,000 words, it ends before the command replies. {@code FT.DROPINDEX ... DD} and
     *       {@code FT.ALTER ... SKIPINITIALSCAN} wait for it, as a query does.
     *   <li>{@code FT.ALTER} and {@code FT.SYNUPDATE} can change the order of unsorted results and of equal scores.
     *   <li>If the existing keys do not fit in the heap, the index is emptied, and {@code FT.INFO} shows
     *       {@code OOM failure}. A later query starts the scan again, after a pause that doubles from 1 second to 10
     *       minutes.
     *   <li>A field is not indexed if its value exceeds a limit, or if its path has a refused regular expression.
     *       Sorting, aggregations, {@code KNN}, {@code FT.TAGVALS}, {@code FT.SPELLCHECK} and the scores of other
     *       documents can depend on it, and then fail. {@code SORTBY} or {@code SCORER DOCSCORE} avoids the dependence
     *       of scores.
     *   <li>{@code FLOAT32} vectors share the memory of their hash field or JSON array, except with Chronicle storage.
     *   <li>A spherical ring encloses the smaller part of the globe. Where a polygon crosses itself, the areas that it
     *       encloses twice are outside. A latitude beyond 90 degrees, an edge between opposite points, and a ring that
     *       lies on one great circle or halves the globe are refused.
     * </ul>
     *
     * <p>These are the edge cases of queries:
     *
     * <ul>
     *   <li>On a JSON index, {@code LOAD *} does not make fields readable in {@code APPLY} and {@code FILTER}. In
     *       {@code FT.HYBRID}, a {@code LOAD} replaces the columns {@code __key} and {@code __score}.
     *   <li>Each read of a cursor has the whole timeout, and the cursor continues after a warning. It omits rows only
     *       if its query timed out, or if its next row takes twice the timeout.
     *   <li>Above {@code maxmemory}, a query fails with {@code search-on-oom fail}. By default its result is complete,
     *       although Redis leaves out the shards that exceed the limit.
     *   <li>In Chinese, tags, numbers, Latin words and, with {@code VERBATIM}, words between spaces work.
     *   <li>A client's ACL rules also apply to the commands between shards. An {@code _FT.*} command also needs the
     *       permission of its {@code FT.*} form.
     * </ul>
     */
    SEARCH,
    /**
     * The {@code BF.*}, {@code CF.*}, {@code CMS.*}, {@code TOPK.*} and {@code TDIGEST.*} commands, from the artifact
     * {@code io.clusterjar:clusterjar-bloom}.
     *
     * <p>These results differ on purpose, because the Redis build that served as the reference has defects:
     *
     * <ul>
     *   <li>Every {@code CF.LOADCHUNK} is propagated. Replicas and read-only scripts refuse {@code CF.COMPACT}. Both
     *       keep replicas equal to their master.
     *   <li>A t-digest with one value answers queries. A bad increment in {@code TOPK.INCRBY} fails only its item.
     *       Redis replies {@code nan}, and never completes the reply.
     *   <li>{@code CMS.MERGE} checks the slot and the ACL rules of its sources, because a user could otherwise read
     *       forbidden keys.
     * </ul>
     *
     * <p>Other differences from Redis:
     *
     * <ul>
     *   <li>Top-k decay is pseudo-random and derives from the value, so that replicas equal their master. An increment
     *       above 8 has its expected effect.
     *   <li>A query does not compress the stored t-digest, because reads must not change the data. Estimates can
     *       therefore differ slightly, and {@code DUMP} can hold more nodes. The node counters of {@code TDIGEST.INFO}
     *       can differ on a replica.
     * </ul>
     *
     * <p>Bloom filters with option flags that Redis 8.8 does not write are refused. Exceeding one of these limits is an
     * error, except that a compaction stops early:
     *
     * <ul>
     *   <li>A filter: 1,024 Bloom or 65,536 cuckoo sub-filters; 250 million bits or fingerprints visited in one command
     *   <li>A count-min sketch or top-k list: 512 MiB; 2,048 rows; a k of 1 million; 1 GiB hashed in one command;
     *       2<sup>28</sup> counters in a merge
     *   <li>A t-digest: a compression of 100,000; 2<sup>52</sup> observations; 2<sup>25</sup> nodes in a merge
     * </ul>
     */
    BLOOM,
    /**
     * The {@code TS.*} commands, from the artifact {@code io.clusterjar:clusterjar-timeseries}.
     *
     * <p>These results differ on purpose, because the Redis build that served as the reference has defects:
     *
     * <ul>
     *   <li>A recomputed {@code countNaN} bucket counts only NaN. {@code LATEST} gives NaN for an open bucket with only
     *       NaN, except for sums and counts, and repeats no timestamp. Redis counts all samples, and shows
     *       uninitialised values.
     *   <li>{@code twa} with {@code EMPTY} and {@code BUCKETTIMESTAMP +} reports every empty bucket.
     *       {@code ts-encoding} applies to new series. Redis can skip a bucket at the end, and the parameter had no
     *       effect in the recorded build.
     * </ul>
     *
     * <p>Other differences from Redis:
     *
     * <ul>
     *   <li>{@code memoryUsage} is an estimate, and chunks can end at other samples after late samples or deletions.
     * </ul>
     *
     * <p>A series has at most 1,024 rules, and a number at most 5,120 bytes. One write decodes at most 200 million
     * samples: a late sample or a deletion decodes its chunk, and its bucket for each rule.
     *
     * <p>On each node, a query replies with at most 50 million timestamps and values, or 10 million with {@code EMPTY},
     * and with fewer if the heap is short. It can have 1,000 filters with 100,000 listed values.
     */
    TIMESERIES,
    /**
     * Vector sets, such as {@code VADD} and {@code VSIM}, from the artifact {@code io.clusterjar:clusterjar-vectorset}.
     * Properties and flags name it {@code vectorset}.
     *
     * <p>These results differ on purpose, because the Redis build that served as the reference has defects:
     *
     * <ul>
     *   <li>A {@code VADD} that updates an element is propagated. Redis does not propagate it, so its replicas diverge.
     *   <li>{@code attributes-count} is exact, and {@code SETATTR ""} always means no attributes. Redis miscounts, and
     *       can then lose the attributes of {@code VADD ... CAS} when it saves.
     * </ul>
     *
     * <p>Other differences from Redis:
     *
     * <ul>
     *   <li>{@code NOTHREAD} and the {@code CAS} of {@code VADD} change nothing. Redis uses other threads.
     *   <li>Equal scores and NaN can have another order. Scores of long vectors can differ in the last digits of a
     *       float. Redis' order is unspecified, and its rounding depends on the CPU.
     *   <li>{@code VLINKS}, {@code DEBUG DIGEST}, {@code MEMORY USAGE}, {@code max-level} and the options in
     *       {@code INFO modules} give other values, because the graph is deterministic, with at most 64 new links on a
     *       layer.
     *   <li>A loaded set takes its {@code vset-uid} at its first {@code VINFO}, and its {@code hnsw-max-node-uid}
     *       starts at its size, because neither number is stored.
     * </ul>
     *
     * <p>Exceeding one of these limits is an error:
     *
     * <ul>
     *   <li>The matrix of {@code REDUCE}: 16,777,216 cells (inputs times outputs)
     *   <li>A {@code FILTER}: 256 KiB; 500 million steps in one command; 16 MiB of attribute values at once; 100,000
     *       array items in an attribute
     *   <li>{@code VRANDMEMBER}: 16,777,216 elements for a negative count
     * </ul>
     */
    VECTOR_SET,
    /**
     * All of the above, which is what the {@code redis:8} image has. The artifact
     * {@code io.clusterjar:clusterjar-modules} depends on them.
     */
    ALL
}

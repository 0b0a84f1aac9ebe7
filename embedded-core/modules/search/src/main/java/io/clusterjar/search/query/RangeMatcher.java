package io.clusterjar.search.query;

import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.search.index.Document;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Matches a numeric range or a radius. It lists the documents only if it has to propose candidates. */
final class RangeMatcher implements Matcher {

    /**
     * The three ways to read a range.
     *
     * @param counter counts the documents up to a limit
     * @param lister lists the documents by ascending number
     */
    record Source(IntUnaryOperator counter, Supplier<List<Document>> lister, Predicate<Document> test) {}

    /** The cost of walking the tree of values and sorting its documents by number. */
    private static final int WORK_PER_LISTED_DOCUMENT = 24;

    private final Source source;
    private final long bound;
    private final Hit hit;
    private final ListAllowance lists;
    private final StepBudget budget;
    private @Nullable Matcher listed;

    RangeMatcher(Source source, long bound, Hit hit, ListAllowance lists, StepBudget budget) {
        this.lists = lists;
        this.source = source;
        this.bound = bound;
        this.hit = hit;
        this.budget = budget;
    }

    @Override
    public long bound() {
        return bound;
    }

    @Override
    public long estimate(int limit) {
        int count = source.counter().applyAsInt(limit);
        budget.spend((1L + count) * PostingsMatcher.WORK_PER_LOOKUP);
        return count;
    }

    @Override
    public int nextCandidate(int from) {
        if (listed == null) {
            int[] ids = source.lister().get().stream().mapToInt(Document::id).toArray();
            budget.spend((long) ids.length * WORK_PER_LISTED_DOCUMENT);
            listed = lists.keepOrScan(new ListMatcher(ids, _ -> hit, budget), Integer.BYTES, this::test);
        }
        return listed.nextCandidate(from);
    }

    @Override
    public @Nullable Hit match(Document document) {
        if (listed != null) {
            return listed.match(document);
        }
        budget.spend(PostingsMatcher.WORK_PER_LOOKUP);
        return test(document);
    }

    private @Nullable Hit test(Document document) {
        return source.test().test(document) ? hit : null;
    }
}

package io.clusterjar.search.query;

import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.search.index.Document;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Matches the documents that all operands match, with their words close enough and in order if that is required. */
final class IntersectionMatcher implements Matcher {

    private static final int FIRST_ESTIMATE_LIMIT = 16;
    private static final int ESTIMATE_GROWTH = 4;

    private final List<Matcher> operands;
    private final double weight;
    private final int slop;
    private final boolean isInOrder;
    private final StepBudget budget;
    private final long bound;
    private @Nullable Matcher lead;

    /** Takes a negative slop for any distance. */
    IntersectionMatcher(List<Matcher> operands, double weight, int slop, boolean isInOrder, StepBudget budget) {
        this.operands = new ArrayList<>(operands);
        this.weight = weight;
        this.slop = slop;
        this.isInOrder = isInOrder;
        this.budget = budget;
        bound = operands.stream().mapToLong(Matcher::bound).min().orElse(0);
        if (!isInOrder) {
            this.operands.sort(Comparator.comparingLong(Matcher::bound));
        }
    }

    @Override
    public long bound() {
        return bound;
    }

    @Override
    public long estimate(int limit) {
        long least = Math.min(bound, limit);
        for (Matcher operand : operands) {
            budget.spend(1);
            least = Math.min(least, operand.estimate((int) least));
        }
        return least;
    }

    @Override
    public int nextCandidate(int from) {
        if (lead == null) {
            lead = mostSelective();
        }
        budget.spend(1);
        return lead.nextCandidate(from);
    }

    /** Raises the limit in steps, so that no range is counted much further than the best operand. */
    private Matcher mostSelective() {
        Matcher best = operands.getFirst();
        for (long limit = FIRST_ESTIMATE_LIMIT; limit < Integer.MAX_VALUE; limit *= ESTIMATE_GROWTH) {
            long least = limit;
            for (Matcher operand : operands) {
                long estimate = operand.estimate((int) least);
                if (estimate < least) {
                    least = estimate;
                    best = operand;
                }
            }
            if (least < limit) {
                break;
            }
        }
        return best;
    }

    @Override
    public @Nullable Hit match(Document document) {
        List<Hit> hits = new ArrayList<>();
        for (Matcher operand : operands) {
            budget.spend(1);
            Hit hit = operand.match(document);
            if (hit == null) {
                return null;
            }
            hits.add(hit);
        }
        boolean isClose = (slop < 0 && !isInOrder)
                || Proximity.isWithin(hits, slop < 0 ? Integer.MAX_VALUE : slop, isInOrder, budget);
        return isClose ? new Hit.Group(weight, false, hits) : null;
    }
}

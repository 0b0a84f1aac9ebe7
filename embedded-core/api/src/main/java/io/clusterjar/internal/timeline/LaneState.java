package io.clusterjar.internal.timeline;

/** The state of a node while a recording is replayed from its start. */
final class LaneState {
    private boolean known;
    private boolean up;
    private boolean paused;
    private boolean master;

    void apply(RecordedEvent event) {
        switch (event.kind()) {
            case STARTED, RESUMED -> {
                up = true;
                paused = false;
            }
            case STOPPED, CRASHED, FAILED -> up = false;
            case PAUSED -> {
                up = true;
                paused = true;
            }
            case ROLE -> {
                up = true;
                known = true;
                master = event.a() == 1;
            }
            default -> {}
        }
    }

    /** Returns the column symbol for {@link AsciiTimeline}. */
    char letter() {
        if (paused && up) {
            return 'z';
        }
        if (!up) {
            return known ? '.' : '-';
        }
        return !known ? '-' : master ? 'M' : 'r';
    }
}

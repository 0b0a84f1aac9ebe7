package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PageAllocatorTest {
    /** Large enough to get a dedicated page. */
    private static final int LONG_BYTES = 20_000;

    private static final int LIMIT = 8;

    private final PageAllocator pages = new PageAllocator(EntryFormat.KEYS, LIMIT);

    @ParameterizedTest
    @EnumSource
    void shouldSharePagesUpToTheLargestSizeClassWhenTheTableIsLarge(EntryFormat format) {
        PageAllocator large = new PageAllocator(format, PageAllocator.MAX_PAGES);
        large.allocate(32 << 20);
        int longest = large.allocate(SizeClasses.MAX_BYTES);
        int following = large.allocate(SizeClasses.MAX_BYTES);
        assertThat(large.lengthBytes(longest)).isEqualTo(SizeClasses.MAX_BYTES);
        assertThat(large.next(longest)).isEqualTo(following);

        large.free(longest);
        assertThat(large.next(longest)).isEqualTo(following);
        assertThat(large.allocate(SizeClasses.MAX_BYTES - 1)).isEqualTo(longest);

        int dedicated = large.allocate(SizeClasses.MAX_BYTES + 1);
        assertThat(large.page(dedicated)).hasSize(SizeClasses.MAX_BYTES + (format == EntryFormat.KEYS ? 8 : 4));
    }

    @Test
    void shouldThrowWithoutSideEffectsWhenFull() {
        int last = PageAllocator.NONE;
        for (int i = 1; i < LIMIT; i++) { // the first page is reserved for small blocks
            last = pages.allocate(LONG_BYTES);
            pages.page(last)[LONG_BYTES - 1] = (byte) i;
        }
        long usedBytes = pages.usedBytes();
        assertThatThrownBy(() -> pages.allocate(LONG_BYTES)).isInstanceOf(TableFullError.class);
        assertThat(pages.usedBytes()).isEqualTo(usedBytes);
        assertThat(pages.page(last)[LONG_BYTES - 1]).isEqualTo((byte) (LIMIT - 1));

        int small = pages.allocate(100);
        pages.free(last);
        assertThat(pages.allocate(2 * LONG_BYTES)).isNotEqualTo(small);
        assertThatThrownBy(() -> pages.allocate(LONG_BYTES)).isInstanceOf(TableFullError.class);
    }
}

package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListpackTest {
    private static final int[] LENGTHS = {0, 1, 5, 62, 63, 64, 65, 125, 126, 127, 128, 4095, 4096, 16380, 16384, 20000};

    private static Listpack of(String... entries) {
        Listpack list = new Listpack();
        for (String entry : entries) {
            list.append(Bytes.latin1(entry));
        }
        return list;
    }

    private static List<String> forward(Listpack list) {
        List<String> all = new ArrayList<>();
        for (int at = list.first(); at != Listpack.NONE; at = list.next(at)) {
            all.add(Bytes.text(list.get(at)));
        }
        return all;
    }

    private static List<String> backward(Listpack list) {
        List<String> all = new ArrayList<>();
        for (int at = list.last(); at != Listpack.NONE; at = list.previous(at)) {
            all.add(0, Bytes.text(list.get(at)));
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource({
        "0,0001",
        "127,7f01",
        "128,c08002",
        "-1,dfff02",
        "4095,cfff02",
        "-4096,d00002",
        "4096,f1001003",
        "-32768,f1008003",
        "32768,f200800004",
        "8388607,f2ffff7f04",
        "-8388608,f200008004",
        "8388608,f30000800005",
        "2147483647,f3ffffff7f05",
        "2147483648,f4000000800000000009",
        "-9223372036854775808,f4000000000000008009",
        "a,816102",
        "01,82303103",
        "'',8001"
    })
    void shouldEncodeEntriesAsRedisDoes(String entry, String hex) {
        Listpack list = of(entry);
        String bytes = Bytes.hex(list.bytes());
        assertThat(bytes.substring(12, bytes.length() - 2)).isEqualTo(hex);
        assertThat(bytes)
                .startsWith(String.format("%02x000000", list.lengthBytes()))
                .endsWith("ff");
        assertThat(forward(Listpack.wrap(list.bytes()))).containsExactly(entry);
    }

    @Test
    void shouldAgreeWithAnArrayListWhenChangedAtRandom() {
        for (long seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> model = new ArrayList<>();
            Listpack list = new Listpack();
            for (int i = 0; i < 120; i++) {
                change(random, model, list);
                assertThat(list.count()).isEqualTo(model.size());
            }
            assertThat(forward(list)).as("seed=" + seed).isEqualTo(model);
            assertThat(backward(list)).as("seed=" + seed).isEqualTo(model);
            assertThat(forward(Listpack.wrap(list.bytes()))).isEqualTo(model);
        }
    }

    private static void change(SplittableRandom random, List<String> model, Listpack list) {
        String entry = random.nextBoolean()
                ? Long.toString(random.nextLong() >> random.nextInt(64))
                : "x".repeat(LENGTHS[random.nextInt(LENGTHS.length)]);
        byte[] bytes = Bytes.latin1("<" + entry + ">");
        int length = bytes.length - 2;
        int index = model.isEmpty() ? 0 : random.nextInt(model.size());
        int at = list.seek(index);
        switch (model.isEmpty() ? 0 : random.nextInt(7)) {
            case 0 -> {
                list.append(bytes, 1, length);
                model.add(entry);
            }
            case 1 -> {
                list.prepend(bytes, 1, length);
                model.add(0, entry);
            }
            case 2 -> {
                assertThat(list.get(list.insertBefore(at, bytes, 1, length))).isEqualTo(Bytes.latin1(entry));
                model.add(index, entry);
            }
            case 3 -> {
                assertThat(list.get(list.insertAfter(at, bytes, 1, length))).isEqualTo(Bytes.latin1(entry));
                model.add(index + 1, entry);
            }
            case 4 -> {
                list.replace(at, bytes, 1, length);
                model.set(index, entry);
                assertThat(list.matches(at, bytes, 1, length)).isTrue();
                assertThat(list.get(at)).hasSize(length);
            }
            case 5 -> {
                int next = list.delete(at);
                model.remove(index);
                assertThat(next).isEqualTo(list.seek(index));
            }
            default -> {
                int count = random.nextInt(5);
                list.deleteRange(index - model.size(), count);
                model.subList(index, Math.min(model.size(), index + count)).clear();
            }
        }
    }

    @Test
    void shouldFindEveryOtherEntryWhenOneIsSkipped() {
        Listpack list = of("a", "b", "1", "a", "b", "1");
        assertThat(list.find(list.first(), Bytes.latin1("b"), 0, 1, 0)).isEqualTo(list.seek(1));
        assertThat(list.find(list.first(), Bytes.latin1("b"), 0, 1, 1)).isEqualTo(list.seek(4));
        assertThat(list.find(list.first(), Bytes.latin1("1"), 0, 1, 1)).isEqualTo(list.seek(2));
        assertThat(list.find(list.first(), Bytes.latin1("c"), 0, 1, 0)).isEqualTo(Listpack.NONE);
        assertThat(list.find(Listpack.NONE, Bytes.latin1("a"), 0, 1, 0)).isEqualTo(Listpack.NONE);
    }

    @Test
    void shouldHoldMoreEntriesThanItsHeaderCanCount() {
        Listpack list = new Listpack();
        for (int i = 0; i < 70_000; i++) {
            list.append(i & 7);
        }
        assertThat(Bytes.shortLe(list.bytes(), 4)).isEqualTo(65535);
        assertThat(Listpack.wrap(list.bytes()).count()).isEqualTo(70_000);
    }

    @Test
    void shouldRejectOrReadCorruptBytes() {
        SplittableRandom random = new SplittableRandom(11);
        byte[] valid =
                of("a", "12", "x".repeat(100), "y".repeat(5000), "-70000", "").bytes();
        int refused = 0;
        int rounds = Tier.select(2_000, 20_000);
        for (int i = 0; i < rounds; i++) {
            byte[] damaged =
                    random.nextInt(4) == 0 ? Arrays.copyOf(valid, random.nextInt(valid.length)) : valid.clone();
            for (int j = 0; j < 1 + random.nextInt(3) && damaged.length > 0; j++) {
                damaged[random.nextInt(Math.min(damaged.length, 150))] = (byte) random.nextInt(256);
            }
            try {
                Listpack list = Listpack.wrap(damaged);
                assertThat(forward(list)).isEqualTo(backward(list)).hasSize(list.count());
            } catch (CorruptEncodingException expected) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(rounds / 4);
        assertThatThrownBy(() -> Listpack.wrap(new byte[0])).isInstanceOf(CorruptEncodingException.class);
    }
}

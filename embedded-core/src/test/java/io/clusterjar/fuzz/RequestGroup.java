package io.clusterjar.fuzz;

import io.clusterjar.base.Bytes;
import io.clusterjar.testing.RespText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Generates random requests for one command group from templates and argument pools, with occasional mutations. */
final class RequestGroup {
    private static final int SPOILED_ONE_IN = 25;
    private static final int FEW = 8;
    private static final int CONSUMER_WORD = 4;
    /** With a mutated argument, these commands may reply randomly or block for ever. */
    private static final Set<String> NEVER_SPOILED = Set.of(
            "HRANDFIELD",
            "SRANDMEMBER",
            "ZRANDMEMBER",
            "SPOP",
            "RANDOMKEY",
            "SCAN",
            "HSCAN",
            "SSCAN",
            "ZSCAN",
            "LOLWUT",
            "BLPOP",
            "BLMOVE",
            "BZPOPMIN");
    /** Mutating a name in these commands could create a consumer, which 7.0 and 7.2 handle differently. */
    private static final Set<String> OF_CONSUMERS = Set.of("XREADGROUP", "XCLAIM", "XAUTOCLAIM", "XGROUP");

    private final String name;
    private final Map<String, byte[][]> pools = new HashMap<>();
    private final List<Template> templates = new ArrayList<>();
    private final List<Template> byWeight = new ArrayList<>();
    private final byte[][] wrongWords;

    /**
     * Parses a group.
     *
     * @param pools one pool per line: its name, a colon, and its arguments in {@code redis-cli} quoting. {@code <x*99>}
     *     is x repeated 99 times, {@code <x:99>} is x0 to x98, and {@code <1~2:99>} is 99 numbers between 1 and 2.
     * @param templates one template per line
     */
    RequestGroup(String name, String pools, String templates) {
        this.name = name;
        (CommonWords.POOLS + pools).lines().filter(line -> !line.isBlank()).forEach(line -> {
            int colon = line.indexOf(':');
            this.pools.put(
                    line.substring(0, colon).strip(),
                    words(line.substring(colon + 1).strip()));
        });
        wrongWords = this.pools.get("wrong");
        templates
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(line -> {
                    Template template = new Template(line, this.pools);
                    this.templates.add(template);
                    for (int i = 0; i < template.weight; i++) {
                        byWeight.add(template);
                    }
                });
    }

    private RequestGroup(String name, List<RequestGroup> groups, Predicate<String> wanted) {
        this.name = name;
        wrongWords = groups.get(0).wrongWords;
        for (RequestGroup group : groups) {
            group.templates.stream().filter(one -> wanted.test(one.line)).forEach(templates::add);
            group.byWeight.stream().filter(one -> wanted.test(one.line)).forEach(byWeight::add);
        }
    }

    /** Combines the templates of several groups that match {@code filter}. */
    static RequestGroup mixed(String name, List<RequestGroup> groups, Predicate<String> wanted) {
        return new RequestGroup(name, groups, wanted);
    }

    private static List<byte[]> decimals(String[] range) {
        double low = Double.parseDouble(range[0]);
        double high = Double.parseDouble(range[1]);
        SplittableRandom random = new SplittableRandom(range.length);
        List<byte[]> numbers = new ArrayList<>();
        for (int i = Integer.parseInt(range[2]); i > 0; i--) {
            numbers.add(Bytes.latin1(Double.toString(low + random.nextDouble() * (high - low))));
        }
        return numbers;
    }

    private static byte[][] words(String line) {
        List<byte[]> words = new ArrayList<>();
        for (byte[] word : RespText.words(line)) {
            String text = Bytes.text(word);
            if (!text.matches("<.+[*:][0-9]+>")) {
                words.add(word);
                continue;
            }
            if (text.indexOf('~') > 0) {
                words.addAll(decimals(text.substring(1, text.length() - 1).split("[~:]")));
                continue;
            }
            int mark = Math.max(text.lastIndexOf('*'), text.lastIndexOf(':'));
            String base = text.substring(1, mark);
            int count = Integer.parseInt(text.substring(mark + 1, text.length() - 1));
            if (text.charAt(mark) == '*') {
                words.add(Bytes.latin1(base.repeat(count)));
            } else {
                for (int i = 0; i < count; i++) {
                    words.add(Bytes.latin1(base + i));
                }
            }
        }
        return words.toArray(byte[][]::new);
    }

    String name() {
        return name;
    }

    /** Returns true if any template uses a client other than 0. */
    boolean hasSeveralClients() {
        return templates.stream().anyMatch(Template::hasSeveralClients);
    }

    Set<String> commands() {
        Set<String> names = new LinkedHashSet<>();
        templates.forEach(template -> names.addAll(template.commands()));
        return names;
    }

    /** Removes the templates that use an unsupported command. */
    void keepOnly(Predicate<String> known) {
        byWeight.removeIf(template -> !template.commands().stream().allMatch(known));
    }

    /** Generates an episode of at least {@code count} steps. */
    List<Step> episode(SplittableRandom random, int count) {
        List<Step> steps = new ArrayList<>(count + FEW);
        while (steps.size() < count) {
            int from = steps.size();
            byWeight.get(random.nextInt(byWeight.size())).draw(random, steps);
            if (steps.size() == from + 1 && random.nextInt(SPOILED_ONE_IN) == 0) {
                Step step = steps.get(from);
                if (step.client() == 0 && !step.isGathering() && !NEVER_SPOILED.contains(command(step))) {
                    int first = OF_CONSUMERS.contains(command(step)) ? CONSUMER_WORD + 1 : 1;
                    steps.set(from, new Step(0, spoiled(step.words(), first, random), step.check()));
                }
            }
        }
        return steps;
    }

    private static String command(Step step) {
        return Bytes.text(step.words()[0]);
    }

    /** Removes, duplicates or replaces one argument at or after {@code first}, or inserts an invalid one. */
    private byte[][] spoiled(byte[][] words, int first, SplittableRandom random) {
        List<byte[]> changed = new ArrayList<>(List.of(words));
        boolean noneLeft = words.length <= first;
        int at = noneLeft ? words.length : first + random.nextInt(words.length - first);
        byte[] wrong = wrongWords[random.nextInt(wrongWords.length)];
        switch (noneLeft ? 3 : random.nextInt(5)) {
            case 0 -> changed.remove(at);
            case 1 -> changed.add(at, words[at]);
            case 2 -> changed.set(at, wrong);
            case 3 -> changed.add(at, wrong);
            default -> changed.remove(words.length - 1);
        }
        boolean byClock = Bytes.text(words[0]).equals("XADD")
                && changed.stream().anyMatch(word -> Bytes.text(word).equals("*"));
        return byClock ? words : changed.toArray(byte[][]::new);
    }
}

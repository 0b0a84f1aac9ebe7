package io.clusterjar.engine.fuzz;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RespText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A template for one request or a sequence of requests:
 *
 * <pre>
 *   x5 SET $key $value ( NX | XX )? ( EX $seconds )?
 *   ~ SMEMBERS %key ; ! SRANDMEMBER %key $count
 * </pre>
 *
 * <p>{@code x5} sets the weight. {@code $name} is a random argument from the named pool, and {@code %name} is chosen
 * once per line. Parentheses enclose alternatives separated by {@code |}; a following {@code ?} makes them optional,
 * {@code +} repeats them, and {@code ++} repeats them many times. A leading symbol selects the {@link Comparison#of
 * comparison}. The prefix {@code 2:} sends a request from client 2, and {@code 2:} alone drains that client. Other
 * tokens are literals in {@code redis-cli} quoting.
 */
final class RequestTemplate {
    private static final int FEW = 4;
    private static final int MANY = 24;
    private static final int VERY_MANY = 120;
    private static final int MANY_ONE_IN = 16;

    /** A template element that appends arguments. */
    private interface Part {
        void add(List<byte[]> args, SplittableRandom random, Map<String, byte[]> bindings);
    }

    private record Request(int client, Comparison check, List<Part> parts) {}

    final String line;
    final int weight;
    private final List<Request> requests = new ArrayList<>();
    private final Map<String, byte[][]> pools;
    private String[] tokens = {};
    private int at;

    RequestTemplate(String text, Map<String, byte[][]> pools) {
        this.pools = pools;
        line = text;
        boolean weighted = text.matches("x[0-9]+ .*");
        weight = weighted ? Integer.parseInt(text.substring(1, text.indexOf(' '))) : 1;
        String body = weighted ? text.substring(text.indexOf(' ') + 1) : text;
        for (String request : body.split(" ; ")) {
            tokens = request.trim().split(" +");
            at = 0;
            int client = tokens[0].matches("[0-9]:") ? tokens[at++].charAt(0) - '0' : 0;
            boolean marked = at < tokens.length
                    && tokens[at].length() == 1
                    && Comparison.of(tokens[at].charAt(0)) != Comparison.EXACT;
            Comparison check = marked ? Comparison.of(tokens[at++].charAt(0)) : Comparison.EXACT;
            requests.add(new Request(client, check, sequence()));
        }
    }

    /** Returns true if the template uses a client other than 0. */
    boolean hasSeveralClients() {
        return requests.stream().anyMatch(request -> request.client > 0);
    }

    List<String> commands() {
        List<String> names = new ArrayList<>();
        for (Request request : requests) {
            if (!request.parts.isEmpty()) {
                List<byte[]> args = new ArrayList<>();
                request.parts.get(0).add(args, new SplittableRandom(1), new HashMap<>());
                names.add(Bytes.text(args.get(0)));
            }
        }
        return names;
    }

    /** Appends one random expansion of the template. */
    void generate(SplittableRandom random, List<Step> steps) {
        Map<String, byte[]> bindings = new HashMap<>();
        for (Request request : requests) {
            List<byte[]> args = new ArrayList<>();
            request.parts.forEach(part -> part.add(args, random, bindings));
            steps.add(new Step(request.client, args.toArray(byte[][]::new), request.check));
        }
    }

    private List<Part> sequence() {
        List<Part> parts = new ArrayList<>();
        while (at < tokens.length && !tokens[at].equals("|") && !tokens[at].matches("\\)(|[?]|[+]+)")) {
            parts.add(part(tokens[at++]));
        }
        return parts;
    }

    private Part part(String token) {
        if (token.equals("(")) {
            return choice();
        }
        if (token.startsWith("$") && token.length() > 1) {
            byte[][] pool = pool(token.substring(1));
            return (args, random, bindings) -> args.add(pool[random.nextInt(pool.length)]);
        }
        if (token.startsWith("%") && token.length() > 1) {
            String name = token.substring(1);
            byte[][] pool = pool(name.replaceAll("[0-9]$", ""));
            return (args, random, bindings) ->
                    args.add(bindings.computeIfAbsent(name, any -> pool[random.nextInt(pool.length)]));
        }
        byte[] literal = RespText.splitArgs(token)[0];
        return (args, random, bindings) -> args.add(literal);
    }

    private byte[][] pool(String name) {
        byte[][] pool = pools.get(name);
        if (pool == null) {
            throw new IllegalArgumentException("no pool " + name + " for " + line);
        }
        return pool;
    }

    private Part choice() {
        List<List<Part>> choices = new ArrayList<>();
        choices.add(sequence());
        while (tokens[at].equals("|")) {
            at++;
            choices.add(sequence());
        }
        String end = tokens[at++];
        return (args, random, bindings) -> {
            int times = switch (end) {
                case ")?" -> random.nextInt(2);
                case ")++" -> 1 + random.nextInt(VERY_MANY);
                case ")+" -> 1 + random.nextInt(random.nextInt(MANY_ONE_IN) == 0 ? MANY : FEW);
                default -> 1;
            };
            for (int i = 0; i < times; i++) {
                choices.get(random.nextInt(choices.size())).forEach(part -> part.add(args, random, bindings));
            }
        };
    }
}

package io.clusterjar.edge.internal.cluster;

import io.clusterjar.check.History;
import io.clusterjar.check.Kind;
import io.clusterjar.check.LinearizabilityChecker;
import io.clusterjar.check.Model;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Outcome;
import io.clusterjar.check.Verdict;
import io.clusterjar.internal.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Confirmed reads and conditional writes on a register beside each key, whose history must be linearizable. */
final class SiteRegisters {
    enum Action {
        GET,
        SET,
        SETNX,
        DEL,
        /** A script that sets a value if it finds the expected one, and otherwise returns an error. */
        CAS
    }

    /** Each operation with an unknown outcome doubles the search, so a new register follows after this many. */
    private static final int MAX_UNKNOWN = 6;

    private static final String ABSENT = "nil";
    private static final String MISMATCH = "MISMATCH ";
    private static final String CAS = """
            local found = redis.call('GET', KEYS[1]) or 'nil'
            if found ~= ARGV[2] then return redis.error_reply('MISMATCH ' .. found) end
            return redis.call('SET', KEYS[1], ARGV[1])""";

    private final class Register {
        final History history = new History(site.runtime.time()::nowNs);
        final String key;
        final String name;
        String lastWritten = ABSENT;
        int unknown;

        Register(String key) {
            this.key = key;
            name = "{" + key + "}" + values++;
        }
    }

    /** The argument of a write is its action, its value and the expected value. */
    private static final class RegisterModel implements Model<String> {
        private record Effect(String state, String reply) {}

        @Override
        public String initial() {
            return ABSENT;
        }

        @Override
        public String step(String state, Operation operation) {
            String[] words =
                    Objects.requireNonNullElse(operation.argument(), "GET").split(" ", -1);
            Effect effect = switch (Action.valueOf(words[0])) {
                case GET -> new Effect(state, state);
                case SET -> new Effect(words[1], "OK");
                case SETNX -> state.equals(ABSENT) ? new Effect(words[1], "OK") : new Effect(state, ABSENT);
                case DEL -> new Effect(ABSENT, state.equals(ABSENT) ? "0" : "1");
                case CAS -> state.equals(words[2]) ? new Effect(words[1], "OK") : new Effect(state, MISMATCH + state);
            };
            return operation.outcome() != Outcome.OK || effect.reply.equals(operation.value()) ? effect.state : null;
        }

        @Override
        public boolean knows(Kind kind) {
            return kind == Kind.READ || kind == Kind.WRITE;
        }
    }

    private final SimulatedSite site;
    private final SiteClients clients;
    private final Map<String, Register> current = new TreeMap<>();
    private final List<Register> all = new ArrayList<>();
    private int values;

    SiteRegisters(SimulatedSite site, SiteClients clients) {
        this.site = site;
        this.clients = clients;
    }

    void callAny(int machine, String key) {
        call(machine, key, Action.values()[site.random.nextInt(Action.values().length)]);
    }

    /** Returns the cause of a failure, or an empty string. */
    String call(int machine, String key, Action action) {
        Register register = current.get(key);
        if (register == null || register.unknown >= MAX_UNKNOWN) {
            register = new Register(key);
            current.put(key, register);
            all.add(register);
        }
        return call(machine, register, action);
    }

    private String call(int machine, Register register, Action action) {
        String value = "v" + values++;
        String name = register.name;
        String[] command = switch (action) {
            case GET -> clients.read("GET", name);
            case SET -> new String[] {"SET", name, value};
            case SETNX -> new String[] {"SET", name, value, "NX"};
            case DEL -> new String[] {"DEL", name};
            case CAS -> new String[] {"EVAL", CAS, "1", name, value, register.lastWritten};
        };
        String argument = switch (action) {
            case GET -> null;
            case DEL -> "DEL";
            case SET, SETNX -> action + " " + value;
            case CAS -> "CAS " + value + " " + register.lastWritten;
        };
        History.Pending pending = register.history.invoke(
                "machine-" + machine, action == Action.GET ? Kind.READ : Kind.WRITE, name, argument);
        SiteClients.Result result = clients.call(machine, clients.options(true), command);
        if (result.outcome() == Outcome.OK || result.failure().startsWith(MISMATCH)) {
            String reply = result.reply().type() == Reply.Type.NIL
                    ? ABSENT
                    : result.reply().text();
            pending.ok(reply);
            register.lastWritten = reply.equals("OK") ? value : register.lastWritten;
            return "";
        } else if (result.outcome() == Outcome.FAIL) {
            pending.fail();
        } else {
            pending.unknown();
            register.unknown += action == Action.GET ? 0 : 1;
        }
        return result.failure();
    }

    /** Reads every register, and returns the first failure or an empty string. */
    String readAll(int machine) {
        return List.copyOf(all).stream()
                .map(register -> call(machine, register, Action.GET))
                .filter(failure -> !failure.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Checks the histories. The registers of keys that may have lost writes are abandoned instead. */
    void check(Predicate<String> excused) {
        current.keySet().removeIf(excused);
        all.removeIf(register -> excused.test(register.key));
        for (Register register : all) {
            Verdict verdict = new LinearizabilityChecker<>(new RegisterModel()).check(register.history);
            if (!verdict.isPass()) {
                throw new Violation(Violation.Property.LINEARIZABLE, verdict + "\nHistory:\n" + register.history);
            }
        }
    }
}

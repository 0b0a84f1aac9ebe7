package io.clusterjar.engine.acl;

import io.clusterjar.base.Bytes;
import io.clusterjar.engine.acl.Denial.Reason;
import io.clusterjar.protocol.Args;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * As whom a client is known: his passwords, and what he may do. His rights change while clients are connected as him,
 * and hold for them at once. The node's own thread only.
 */
public final class User {
    private static final int HASH_DIGITS = 64;
    /** So much of a key is told and kept in the log: it must not fill the heap. */
    private static final int SHOWN_BYTES = 64 * 1024;

    private final String name;
    private final Users users;
    private Set<String> passwords = new LinkedHashSet<>();
    private final List<Selector> selectors = new ArrayList<>(1);
    private final FoundKeys found = new FoundKeys();
    private boolean on;
    private boolean needsNoPassword;
    private boolean skipsSanitizing;
    private boolean unrestricted;
    /** Whether a selector other than the root selector allows everything. Those selectors never change. */
    private boolean unrestrictedBySelector;

    /** One who may nothing and cannot come in. */
    User(String name, Users users) {
        this.name = name;
        this.users = users;
        selectors.add(users.newSelector());
    }

    /** One with the same rules. */
    User copy() {
        User copy = new User(name, users);
        copy.become(this);
        return copy;
    }

    /** Takes over the rules of {@code other}, who is not used any more. */
    void become(User other) {
        on = other.on;
        needsNoPassword = other.needsNoPassword;
        skipsSanitizing = other.skipsSanitizing;
        unrestrictedBySelector = other.unrestrictedBySelector;
        passwords = new LinkedHashSet<>(other.passwords);
        selectors.clear();
        other.selectors.forEach(selector -> selectors.add(selector.copy()));
        look();
    }

    private void look() {
        unrestricted = unrestrictedBySelector || selectors.get(0).isUnrestricted();
    }

    // ---- rules

    /** Changes him as {@code rule} says; {@link BadRule} when it makes no sense. */
    void apply(String rule) {
        if (!rule.isEmpty()) {
            applyTo(rule);
            look();
        }
    }

    private void applyTo(String rule) {
        switch (Rules.lower(rule)) {
            case "on" -> on = true;
            case "off" -> on = false;
            case "skip-sanitize-payload" -> skipsSanitizing = true;
            case "sanitize-payload" -> skipsSanitizing = false;
            case "nopass" -> forgetPasswords(true);
            case "resetpass" -> forgetPasswords(false);
            case "clearselectors" -> {
                selectors.subList(1, selectors.size()).clear();
                unrestrictedBySelector = false;
            }
            case "reset" -> become(new User(name, users));
            default -> {
                char kind = rule.charAt(0);
                if (kind == '>' || kind == '#') {
                    addPassword(hash(rule));
                } else if (kind == '<' || kind == '!') {
                    if (!passwords.remove(hash(rule))) {
                        throw BadRule.of("The password you are trying to remove from the user does not exist");
                    }
                } else if (kind == '(' && rule.length() > 1 && rule.endsWith(")")) {
                    Selector added = selector(rule.substring(1, rule.length() - 1));
                    selectors.add(added);
                    unrestrictedBySelector |= added.isUnrestricted();
                } else {
                    selectors.get(0).apply(rule);
                }
            }
        }
    }

    private void forgetPasswords(boolean needsNone) {
        passwords = new LinkedHashSet<>();
        needsNoPassword = needsNone;
    }

    private void addPassword(String hash) {
        passwords.add(hash);
        needsNoPassword = false;
    }

    /** That of the password that the rule says, or the one that it says itself. */
    private static String hash(String rule) {
        String said = rule.substring(1);
        if (rule.charAt(0) == '>' || rule.charAt(0) == '<') {
            return hash(Bytes.latin1(said));
        }
        boolean valid = said.length() == HASH_DIGITS;
        for (int i = 0; i < said.length(); i++) {
            char c = said.charAt(i);
            valid &= (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
        }
        if (!valid) {
            throw BadRule.of("The password hash must be exactly 64 characters and contain only lowercase hexadecimal "
                    + "characters");
        }
        return said;
    }

    private static String hash(byte[] password) {
        try {
            return Bytes.hex(MessageDigest.getInstance("SHA-256").digest(password));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("SHA-256 is not available in this JVM", e);
        }
    }

    private Selector selector(String rules) {
        Selector selector = users.newSelector();
        List<String> words = Rules.split(rules);
        if (words != null) { // else Redis takes it for one without rules
            words.forEach(selector::apply);
        }
        return selector;
    }

    // ---- coming in

    /** The name. */
    public String name() {
        return name;
    }

    /** Whether clients can come in as him. */
    public boolean isOn() {
        return on;
    }

    /** Whether any password does. */
    public boolean needsNoPassword() {
        return needsNoPassword;
    }

    /** Whether somebody who says this password is he. */
    boolean isProvenBy(byte[] password) {
        if (!on) {
            return false;
        }
        if (needsNoPassword) {
            return true;
        }
        boolean proven = false;
        byte[] given = Bytes.latin1(hash(password));
        for (String known : passwords) {
            proven |= MessageDigest.isEqual(given, Bytes.latin1(known)); // takes as long for a guess that is near
        }
        return proven;
    }

    // ---- verdicts

    /** Whether he may everything, so that there is no need to judge. */
    public boolean isUnrestricted() {
        return unrestricted;
    }

    /** What he lacks for a call, or null when he may make it. */
    public @Nullable Denial judge(RuledCommand command, Args args) {
        if (unrestricted) {
            return null;
        }
        found.forget();
        long worst = 0;
        for (int i = 0; i < selectors.size(); i++) {
            long verdict = selectors.get(i).judge(command, args, found);
            if (verdict == Selector.ALLOWED) {
                return null;
            }
            worst = Math.max(worst, verdict);
        }
        Reason reason = Selector.reasonOf(worst);
        int word = Selector.wordOf(worst);
        return new Denial(
                name,
                reason,
                reason == Reason.COMMAND
                        ? command.spec().name()
                        : Bytes.text(args.buffer(), args.offset(word), Math.min(args.length(word), SHOWN_BYTES)));
    }

    /** Whether he may make a call that reads keys that it does not name. */
    public boolean mayReadAnyKey(RuledCommand command, Args args) {
        if (unrestricted) {
            return true;
        }
        found.forget();
        for (Selector selector : selectors) {
            if (selector.mayReadAnyKey() && selector.judge(command, args, found) == Selector.ALLOWED) {
                return true;
            }
        }
        return false;
    }

    /** Whether he may be subscribed to {@code channel}, or to a pattern of channels. */
    public boolean mayHear(String channel, boolean pattern) {
        byte[] bytes = Bytes.latin1(channel);
        return selectors.stream().anyMatch(selector -> selector.mayHear(bytes, pattern));
    }

    /** Whether everything that {@code before} says of channels he may hear holds for him still. */
    boolean hearsAllOf(User before) {
        if (selectors.stream().anyMatch(Selector::mayHearAny)) {
            return true;
        }
        Set<String> patterns = new HashSet<>();
        selectors.forEach(selector -> patterns.addAll(selector.channels()));
        return before.selectors.stream().allMatch(old -> !old.mayHearAny() && patterns.containsAll(old.channels()));
    }

    // ---- as text

    /** What {@code ACL GETUSER} calls flags, in its order. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>(3);
        flags.add(on ? "on" : "off");
        if (needsNoPassword) {
            flags.add("nopass");
        }
        flags.add(skipsSanitizing ? "skip-sanitize-payload" : "sanitize-payload");
        return flags;
    }

    /** The SHA-256 of his passwords in hexadecimal digits. */
    public List<String> passwords() {
        return List.copyOf(passwords);
    }

    /** His rights; the first selector is what was said outside of brackets. */
    public List<Selector> selectors() {
        return Collections.unmodifiableList(selectors);
    }

    /** The line that makes him anew. */
    @Override
    public String toString() {
        StringBuilder line = new StringBuilder("user ").append(name);
        flags().forEach(flag -> line.append(' ').append(flag));
        passwords.forEach(hash -> line.append(" #").append(hash));
        line.append(' ').append(selectors.get(0));
        for (Selector selector : selectors.subList(1, selectors.size())) {
            line.append(" (").append(selector).append(')');
        }
        return line.toString();
    }
}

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
 * An ACL user with passwords and selectors. Changes apply immediately to connected clients. Used on the node's thread
 * only.
 */
public final class User {
    private static final int HASH_DIGITS = 64;
    /** Maximum length of a key in a denial, so that the ACL log cannot fill the heap. */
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

    /** Creates a disabled user without command or key permissions. */
    User(String name, Users users) {
        this.name = name;
        this.users = users;
        selectors.add(users.newSelector());
    }

    User copy() {
        User copy = new User(name, users);
        copy.become(this);
        return copy;
    }

    /** Replaces this user's rules with those of {@code other}. */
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

    /** Applies a rule, or throws {@link BadRule} if it is invalid. */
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

    /** Returns the hash of the rule's password, or the hash that the rule contains. */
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
        if (words != null) { // otherwise Redis treats the selector as empty
            words.forEach(selector::apply);
        }
        return selector;
    }

    // ---- authentication

    public String name() {
        return name;
    }

    public boolean isOn() {
        return on;
    }

    /** Returns true for a {@code nopass} user. */
    public boolean needsNoPassword() {
        return needsNoPassword;
    }

    /** Returns true if the user is enabled and accepts the password. */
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
            proven |= MessageDigest.isEqual(given, Bytes.latin1(known)); // constant-time comparison
        }
        return proven;
    }

    // ---- permission checks

    /** Returns true if everything is allowed, so that checks can be skipped. */
    public boolean isUnrestricted() {
        return unrestricted;
    }

    /** Returns the denial, or null if the command is allowed. */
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

    /** Returns true if one selector allows both the command and reading every key, as {@code SORT ... BY} requires. */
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

    /** Returns true if the user may subscribe to the channel or pattern. */
    public boolean mayHear(String channel, boolean pattern) {
        byte[] bytes = Bytes.latin1(channel);
        return selectors.stream().anyMatch(selector -> selector.mayHear(bytes, pattern));
    }

    /** Returns true if this user still has every channel permission of {@code before}. */
    boolean hearsAllOf(User before) {
        if (selectors.stream().anyMatch(Selector::mayHearAny)) {
            return true;
        }
        Set<String> patterns = new HashSet<>();
        selectors.forEach(selector -> patterns.addAll(selector.channels()));
        return before.selectors.stream().allMatch(old -> !old.mayHearAny() && patterns.containsAll(old.channels()));
    }

    // ---- text form

    /** Returns the flags in the order of {@code ACL GETUSER}. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>(3);
        flags.add(on ? "on" : "off");
        if (needsNoPassword) {
            flags.add("nopass");
        }
        flags.add(skipsSanitizing ? "skip-sanitize-payload" : "sanitize-payload");
        return flags;
    }

    /** Returns the hexadecimal SHA-256 hashes of the passwords. */
    public List<String> passwords() {
        return List.copyOf(passwords);
    }

    /** Returns the selectors, starting with the root selector. */
    public List<Selector> selectors() {
        return Collections.unmodifiableList(selectors);
    }

    /** Returns the user's line in {@code ACL LIST} format. */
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

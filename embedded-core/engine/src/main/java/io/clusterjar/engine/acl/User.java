package io.clusterjar.engine.acl;

import io.clusterjar.engine.acl.Denial.Reason;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import java.security.MessageDigest;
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
    /** Stands for the selected database in a check that does not depend on it. */
    static final int ANY_DATABASE = -1;

    private static final int HASH_DIGITS = 64;
    /** Maximum length of a key in a denial, so that the ACL log cannot fill the heap. */
    private static final int MAX_OBJECT_BYTES = 64 * 1024;

    private final String name;
    private final Users users;
    private Set<String> passwords = new LinkedHashSet<>();
    private final List<AclSelector> selectors = new ArrayList<>(1);
    private final KeyPositionCache keyCache = new KeyPositionCache();
    private boolean enabled;
    private boolean noPass;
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
        copy.copyFrom(this);
        return copy;
    }

    /** Replaces this user's rules with those of {@code other}. */
    void copyFrom(User other) {
        enabled = other.enabled;
        noPass = other.noPass;
        skipsSanitizing = other.skipsSanitizing;
        unrestrictedBySelector = other.unrestrictedBySelector;
        passwords = new LinkedHashSet<>(other.passwords);
        selectors.clear();
        for (AclSelector selector : other.selectors) {
            selectors.add(selector.copy());
        }
        updateUnrestricted();
    }

    private void updateUnrestricted() {
        unrestricted = unrestrictedBySelector || selectors.getFirst().isUnrestricted();
    }

    // ---- rules

    /** Applies a rule, or throws {@link AclRuleException} if it is invalid. */
    void apply(String rule) {
        if (!rule.isEmpty()) {
            applyTo(rule);
            updateUnrestricted();
        }
    }

    private void applyTo(String rule) {
        switch (AclSyntax.lower(rule)) {
            case "on" -> enabled = true;
            case "off" -> enabled = false;
            case "skip-sanitize-payload" -> skipsSanitizing = true;
            case "sanitize-payload" -> skipsSanitizing = false;
            case "nopass" -> clearPasswords(true);
            case "resetpass" -> clearPasswords(false);
            case "clearselectors" -> {
                selectors.subList(1, selectors.size()).clear();
                unrestrictedBySelector = false;
            }
            case "reset" -> copyFrom(new User(name, users));
            default -> {
                char kind = rule.charAt(0);
                if (kind == '>' || kind == '#') {
                    addPassword(hash(rule));
                } else if (kind == '<' || kind == '!') {
                    if (!passwords.remove(hash(rule))) {
                        throw AclRuleException.of("The password you are trying to remove from the user does not exist");
                    }
                } else if (kind == '(' && rule.length() > 1 && rule.endsWith(")")) {
                    AclSelector added = selector(rule.substring(1, rule.length() - 1));
                    selectors.add(added);
                    unrestrictedBySelector |= added.isUnrestricted();
                } else {
                    selectors.getFirst().apply(rule);
                }
            }
        }
    }

    private void clearPasswords(boolean allowAny) {
        passwords = new LinkedHashSet<>();
        noPass = allowAny;
    }

    private void addPassword(String hash) {
        passwords.add(hash);
        noPass = false;
    }

    /** Returns the hash of the rule's password, or the hash that the rule contains. */
    private static String hash(String rule) {
        String value = rule.substring(1);
        if (rule.charAt(0) == '>' || rule.charAt(0) == '<') {
            return Digests.sha256Hex(Bytes.latin1(value));
        }
        boolean valid = value.length() == HASH_DIGITS;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            valid &= (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
        }
        if (!valid) {
            throw AclRuleException.of(
                    "The password hash must be exactly 64 characters and contain only lowercase hexadecimal "
                            + "characters");
        }
        return value;
    }

    private AclSelector selector(String rules) {
        AclSelector selector = users.newSelector();
        List<String> tokens = AclSyntax.split(rules);
        if (tokens != null) { // otherwise Redis treats the selector as empty
            tokens.forEach(selector::apply);
        }
        return selector;
    }

    // ---- authentication

    public String name() {
        return name;
    }

    public boolean isEnabled() {
        return enabled;
    }

    /** Returns true for a {@code nopass} user. */
    public boolean isNoPass() {
        return noPass;
    }

    /** Returns true if the user is enabled and accepts the password. */
    boolean acceptsPassword(byte[] password) {
        if (!enabled) {
            return false;
        }
        if (noPass) {
            return true;
        }
        boolean matched = false;
        byte[] given = Bytes.latin1(Digests.sha256Hex(password));
        for (String known : passwords) {
            matched |= MessageDigest.isEqual(given, Bytes.latin1(known)); // constant-time comparison
        }
        return matched;
    }

    // ---- permission checks

    /** Returns true if everything is allowed, so that checks can be skipped. */
    public boolean isUnrestricted() {
        return unrestricted;
    }

    /** Like {@link #checkPermissions(AclTarget, Args, int)}, but ignores which database is selected. */
    public @Nullable Denial checkPermissions(AclTarget command, Args args) {
        return checkPermissions(command, args, ANY_DATABASE);
    }

    /** Returns the denial, or null if the command is allowed in the selected database. */
    public @Nullable Denial checkPermissions(AclTarget command, Args args, int database) {
        if (unrestricted) {
            return null;
        }
        keyCache.clear();
        long worst = 0;
        for (int i = 0; i < selectors.size(); i++) {
            long result = selectors.get(i).check(command, args, database, keyCache);
            if (result == AclSelector.ALLOWED) {
                return null;
            }
            worst = Math.max(worst, result);
        }
        Reason reason = AclSelector.reasonOf(worst);
        int index = AclSelector.argIndexOf(worst);
        return new Denial(
                name,
                reason,
                reason == Reason.COMMAND
                        ? command.spec().name()
                        : Bytes.text(
                                args.buffer(), args.offset(index), Math.min(args.length(index), MAX_OBJECT_BYTES)));
    }

    /** Returns true if one selector allows both the command and reading every key, as {@code SORT ... BY} requires. */
    public boolean mayReadAnyKey(AclTarget command, Args args) {
        if (unrestricted) {
            return true;
        }
        keyCache.clear();
        for (AclSelector selector : selectors) {
            if (selector.mayReadAnyKey()
                    && selector.check(command, args, ANY_DATABASE, keyCache) == AclSelector.ALLOWED) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if one selector allows reading a key. */
    public boolean mayReadKey(byte[] key) {
        return unrestricted || selectors.stream().anyMatch(selector -> selector.mayReadKey(key));
    }

    /** Returns true if one selector allows reading every key with a prefix. */
    public boolean mayReadPrefix(byte[] prefix) {
        return unrestricted || selectors.stream().anyMatch(selector -> selector.mayReadPrefix(prefix));
    }

    /** Returns true if the user may subscribe to the channel or pattern. */
    public boolean allowsChannel(String channel, boolean pattern) {
        byte[] bytes = Bytes.latin1(channel);
        return selectors.stream().anyMatch(selector -> selector.allowsChannel(bytes, pattern));
    }

    /** Returns true if this user still has every channel permission of {@code before}. */
    boolean keepsChannelsOf(User before) {
        if (selectors.stream().anyMatch(AclSelector::allowsAllChannels)) {
            return true;
        }
        Set<String> patterns = new HashSet<>();
        selectors.forEach(selector -> patterns.addAll(selector.channels()));
        return before.selectors.stream()
                .allMatch(old -> !old.allowsAllChannels() && patterns.containsAll(old.channels()));
    }

    // ---- text form

    /** Returns the flags in the order of {@code ACL GETUSER}. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>(3);
        flags.add(enabled ? "on" : "off");
        if (noPass) {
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
    public List<AclSelector> selectors() {
        return Collections.unmodifiableList(selectors);
    }

    /** Returns the user's line in {@code ACL LIST} format. */
    @Override
    public String toString() {
        StringBuilder line = new StringBuilder("user ").append(name);
        flags().forEach(flag -> line.append(' ').append(flag));
        passwords.forEach(hash -> line.append(" #").append(hash));
        line.append(' ').append(selectors.getFirst());
        for (AclSelector selector : selectors.subList(1, selectors.size())) {
            line.append(" (").append(selector).append(')');
        }
        return line.toString();
    }
}

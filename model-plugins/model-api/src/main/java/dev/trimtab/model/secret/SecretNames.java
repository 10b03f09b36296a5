package dev.trimtab.model.secret;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises a secret by the words of its name, in any spelling: {@code auth-key}, {@code md5keyNew} or {@code API_TOKEN}. */
public final class SecretNames {
    /** What the names of a text say about it. */
    public enum Verdict {
        SECRET,
        /** A key, a community or credentials, of which the names do not tell whether the text is the secret itself. */
        DOUBTFUL,
        /** It names or describes something, such as a key chain, a file or a public key. */
        REFERENCE,
        /** The names have nothing to do with secrets. */
        SILENT
    }

    private static final Pattern BOUNDARY =
            Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})");

    /** Last words that only say in which form a value is given. The word before them says what it is. */
    private static final Pattern FORM = Pattern.compile("(?:(?:^| )(?:"
            + String.join(
                    "|",
                    "values?|val|string|str|text|word|phrase|data|contents?|material|history|json|yaml",
                    "hex|hexadecimal|ascii|binary|octets?|pem|base64|b64|hash|hashed|md5|sha[0-9]*|hmac|cmac|aes",
                    "(?:un)?encrypt(?:ed)?|enc|cipher|clear|cleartext|plain|plaintext|new|old",
                    "items|list|entry|container|opts|config|cfg|state",
                    "(?:lvl|level|type|v)?[0-9]+|zero|six|seven")
            + "))+$");

    private static final String PASSWORD = "pass ?word|pass ?wd|pwd|pass ?phrase|passcode";

    private static final String PURPOSE = String.join(
            "|",
            "secret|private|priv|privacy|shared|auth|authentication|encryption|encrypt|encrypted|encr|enc|crypto?",
            "cipher|md5|sha[0-9]*|hmac|cmac|aes[0-9]*|des|integrity|signing|master|api|access|licen[cs]e|pass|tls|ssl",
            "wep|wpa[0-9]?|radius|tacacs|server|client|session|clear|hex|ascii|account|unseal");

    private static final Pattern SECRET = Pattern.compile("(?:" + PASSWORD + "|secret|psk|keystring)[0-9]*$"
            + "|\\b(?:(?:old|new|db|auth|admin|root|user|bind)?(?:pass|pw)|pin|puk|cak|opc|passkey|requirepass|masterauth|erlang cookie|passwords|tokens?)$"
            + "|\\b(?:" + PURPOSE + "|preshared) ?keys?[0-9]*$"
            + "|\\b(?:api|auth|access)token$|^ki$|\\bkeying$");

    /** The password of VRRP, HSRP and NHRP, whose last word is no mere form. */
    private static final Pattern AUTHENTICATION_TEXT =
            Pattern.compile("\\bauth(?:entication)? (?:text|string)$|\\btext auth(?:entication)?$");

    private static final Pattern CREDENTIALS = Pattern.compile("\\b(?:credentials?|creds)$");
    private static final Pattern KEY = Pattern.compile("\\bkeys?[0-9]*$");

    private static final Pattern PUBLIC_KEY = Pattern.compile(
            "\\b(?:public|pub|ssh|authorized|revoked|trusted|known|topology|label|routing|partition|primary|sort|cache|gre|lacp|flow|join|monitoring) ?(?:\\w+ )?keys?\\b");

    private static final Pattern REFERS = Pattern.compile(
            "\\bexisting\\b|(?:\\b|key)(?:chain|name|id|ref|reference|label|file|filename|path|version|time|date|algorithm)$");

    private static final Pattern OF_SECRETS =
            Pattern.compile("\\b(?:" + PASSWORD + "|" + PURPOSE + "|key|keys|keychain|ntp)\\b");

    private static final Pattern COMMUNITY =
            Pattern.compile("\\b(?:community|communities|comm)(?: ?(?:name|string))?$");
    private static final Pattern OF_SNMP = Pattern.compile("(?i)snmp|\\btrap|\\brmon");
    private static final Pattern OF_ROUTES =
            Pattern.compile("(?i)bgp|rout|polic|rpl|rib|vpn|vrf|vlan|\\bext|large|prefix|segment|aggregate|circuit");

    private SecretNames() {}

    /** Judges a text by its name and those of the nodes above it, from the top. There is at least one name. */
    public static Verdict of(List<String> names) {
        return alone(names.getLast()).orElseGet(() -> withParents(names.subList(0, names.size() - 1), names.getLast()));
    }

    /** Empty if the names above it decide. */
    static Optional<Verdict> alone(String name) {
        String words = meaning(name);
        if (AUTHENTICATION_TEXT.matcher(words(name)).find()) {
            return Optional.of(Verdict.SECRET);
        }
        if (words.isEmpty() || words.equals("name") || COMMUNITY.matcher(words).find()) {
            return Optional.empty();
        }
        if (REFERS.matcher(words).find()) {
            return Optional.of(Verdict.REFERENCE);
        }
        if (SECRET.matcher(words).find()) {
            return Optional.of(Verdict.SECRET);
        }
        if (CREDENTIALS.matcher(words).find()) {
            return Optional.of(Verdict.DOUBTFUL);
        }
        return KEY.matcher(words).find() ? Optional.empty() : Optional.of(Verdict.SILENT);
    }

    private static Verdict withParents(List<String> above, String name) {
        String words = meaning(name);
        if (words.isEmpty()) {
            return above.isEmpty() ? Verdict.SILENT : of(above); // password/encrypted is a password
        }
        if (words.equals("name")) {
            return COMMUNITY.matcher(parent(above)).find() ? of(above) : Verdict.REFERENCE;
        }
        return COMMUNITY.matcher(words).find()
                ? ofCommunity(words, String.join(" ", above) + " " + name)
                : ofKey(words, parent(above));
    }

    private static Verdict ofKey(String words, String parent) {
        if (PUBLIC_KEY.matcher(words).find() || PUBLIC_KEY.matcher(parent).find()) {
            return Verdict.REFERENCE;
        }
        return !words.contains(" ") && OF_SECRETS.matcher(parent).find() ? Verdict.SECRET : Verdict.DOUBTFUL;
    }

    /** An SNMP community is a password, and a BGP community is a label of routes. */
    private static Verdict ofCommunity(String words, String path) {
        if (OF_SNMP.matcher(path).find()) {
            return Verdict.SECRET;
        }
        return OF_ROUTES.matcher(path).find() || words.endsWith("comm") ? Verdict.REFERENCE : Verdict.DOUBTFUL;
    }

    /** The words of the nearest name that says something. */
    private static String parent(List<String> above) {
        return above.reversed().stream()
                .map(SecretNames::meaning)
                .filter(words -> !words.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String meaning(String name) {
        return FORM.matcher(words(name)).replaceFirst("");
    }

    /** The words of a name in lower case, with spaces between them. */
    static String words(String name) {
        return BOUNDARY.matcher(name).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    }
}

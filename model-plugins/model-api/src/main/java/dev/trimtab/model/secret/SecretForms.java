package dev.trimtab.model.secret;

import java.util.regex.Pattern;

/** Recognises a secret by its form, wherever in a text it stands. Each form is also found after it has been quoted as JSON. */
public final class SecretForms {
    /** What is shown in the place of a secret. */
    public static final String MASK = "(secret)";

    /** A variable that another program replaces with the secret. */
    static final String PLACEHOLDER = "\\{\\{|\\$[{(]|\\$__";

    private static final String PASSWORD = "(?!" + PLACEHOLDER + "|\\(secret\\)|[<*%])";

    private static final Pattern FORMS = Pattern.compile(String.join(
            "|",
            // Private keys: PEM and OpenPGP, PEM in Base64, and age.
            "-----BEGIN [A-Z0-9 ]{0,20}PRIVATE KEY[A-Z ]{0,10}-----(?=(?s:.){0,200}?[A-Za-z0-9+/]{20})(?:[^-\"]++|-(?!----))*+",
            "LS0tLS1CRUdJTiB(?:QUklWQVRF|SU0EgUFJJVkFURS|FQyBQUklWQVRF|PUEVOU1NIIFBSSVZBVEU)[\\w+/=]*+",
            "AGE-SECRET-KEY-1\\w++",
            // The hashes of crypt(5), and what Cisco, Juniper, Arista, Nokia and Huawei write in the same way.
            "(?:(?<![\\w$])|(?<=\\\\[bfnrt]))\\$(?:[0-9]{1,2}[a-y]?|g?y|md5|sha1|apr1|ar2|aes[0-9]*|argon2i?d?|scrypt|pbkdf2[\\w-]*+)"
                    + "\\$(?![<\\[({]|\\.\\*)(?=[^\\s\"]{0,64}?[\\w./+=-]{4})[^\\s\"]{6,}+",
            "\\{(?:S?SHA[0-9]*|S?MD5|CRYPT|ARGON2|PBKDF2[\\w-]*+)}[^\\s\"]{8,}+",
            "SCRAM-SHA-[0-9]++\\$[^\\s\"]++",
            // The encrypted texts of Huawei and SR OS, and Cisco's type 7 in a command.
            "%[\\^+@]%[#@]\\S{8,}+",
            "(?<![\\w./+=])[\\w./+=]{20,}+ hash2?\\b",
            "(?<=(?:password|key|key-string|md5) 7 )[0-9]{2}[0-9A-Fa-f]{4,}+\\b",
            // The address of a chat's webhook, and the login in a data source name of Go.
            "(?<=://hooks\\.slack\\.com/services/)\\w++/\\w++/\\w++",
            "(?<![\\w.-])[\\w.-]{1,64}+:" + PASSWORD + "[^\\s\"]{1,256}(?=@tcp\\()",
            // The password of a URL. A port is none.
            "(?<=://)(?!\\[)[^\\s/:@\"]{0,256}+:(?![0-9]{1,5}(?:[/?,;]|\\s|$))" + PASSWORD + "[^\\s\"]{1,256}(?=@)",
            "(?<=[?&;](?i:password|passwd|pwd)=)" + PASSWORD + "[^\\s&;\"]++"));

    private SecretForms() {}

    /** Whether a text has a private key, a password hash, a vendor's encrypted text, or a URL with a password. */
    public static boolean areIn(String text) {
        return hasSign(text) && FORMS.matcher(text).find();
    }

    /** A message with the {@link #MASK} in the place of each such secret. */
    public static String masked(String message) {
        return hasSign(message) ? FORMS.matcher(message).replaceAll(MASK) : message;
    }

    /** Each form has one of these signs, and few other texts have. Looking for them is much faster than the pattern. */
    private static boolean hasSign(String text) {
        for (int i = 0; i < text.length() - 1; i++) {
            boolean isSign = switch (text.charAt(i)) {
                case '$', '@', '%' -> true;
                case 'd', 'D' -> text.charAt(i + 1) == '=';
                case '{' -> Character.isUpperCase(text.charAt(i + 1));
                case ' ' -> text.startsWith(" hash", i) || text.startsWith(" 7 ", i);
                case '.' -> text.startsWith(".slack.", i);
                case 'K' -> text.startsWith("KEY", i);
                case 'L' -> text.startsWith("LS0t", i);
                default -> false;
            };
            if (isSign) {
                return true;
            }
        }
        return false;
    }
}

package dev.trimtab.feature.sims.file;

import com.google.common.collect.ImmutableSet;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a file may say of a card. */
public enum Field {
    ID("SIM ID", "simid", "simcardid"),
    IMSI("IMSI", "imsi", "imsi1"),
    ICCID("ICCID", "iccid", "icc"),
    NAME("name", "name", "displayname"),
    DESCRIPTION("description", "description"),
    ENABLE("enable", "enable", "enabled"),
    STATUS("status", "status"),
    MSISDN("MSISDN", "msisdn", "phonenumber"),
    K("K", "k", "ki", "key", "ki1", "authkey", "permanentkey", "subscriberkey", "keysk"),
    OPC("OPc", "opc", "authopc", "opckey", "keysopc"),
    OP("OP", "op", "keysop"),
    AMF("AMF", "amf", "keysamf"),
    SQN("SQN", "sqn", "firstsqn", "sequencenumber", "firstsequencenumber", "keysfirstsqn");

    private static final Pattern IN_BRACKETS = Pattern.compile("\\((.*)\\)");
    private static final Pattern NO_LETTER = Pattern.compile("[^a-z0-9]");

    private final String title;
    private final ImmutableSet<String> headers;

    Field(String title, String... headers) {
        this.title = title;
        this.headers = ImmutableSet.copyOf(headers);
    }

    /** The field that a header names, in any letter case. "Key (Ki)" is K, and so is "Ki (hex)"; "Ki (encrypted)" is not. */
    static Optional<Field> of(String header) {
        Matcher brackets = IN_BRACKETS.matcher(header);
        if (!brackets.find()) {
            return named(simple(header));
        }
        String inside = simple(brackets.group(1));
        return inside.equals("hex") ? named(simple(brackets.replaceFirst(""))) : named(inside);
    }

    private static Optional<Field> named(String name) {
        return Stream.of(values()).filter(field -> field.headers.contains(name)).findFirst();
    }

    static String titles() {
        return Stream.of(values()).map(Field::title).collect(Collectors.joining(", "));
    }

    static String simple(String header) {
        return NO_LETTER.matcher(header.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** How messages call it. */
    public String title() {
        return title;
    }
}

package dev.trimtab.engine.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.regex.Pattern;

/** The cause of a syntax error in JSON, without a character of the text: that may be a secret which lacks its quotes. */
public final class SyntaxErrors {
    private static final Pattern QUOTED = Pattern.compile(
            " ?\\(?(?:'.{1,2}' \\(code [^)]*\\)|\\(CTRL-CHAR, code \\d+\\))\\)?| 0x\\p{XDigit}+| '[]}]'(?=:)|(?<=[Nn]umeric value) (?:\\(.*\\)|'.*')|: enable `.*| \\(not recognized as one since.*",
            Pattern.DOTALL);

    private SyntaxErrors() {}

    public static String cause(JsonProcessingException e) {
        String message = e.getOriginalMessage();
        if (message.startsWith("Unrecognized token") || message.startsWith("Non-standard token")) {
            return "a text needs double quotes";
        }
        return QUOTED.matcher(message).replaceAll("").replaceAll("\\[Source: [^;]*; line: (\\d+)[^]]*]", "line $1");
    }
}

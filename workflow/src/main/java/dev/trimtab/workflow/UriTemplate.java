package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A URI in which <code>{name}</code> stands for a member of the task's input: the simple string expansion of RFC 6570. */
record UriTemplate(String text) implements Template {
    private static final Pattern VARIABLE = Pattern.compile("\\{([\\p{L}\\p{N}_][\\p{L}\\p{N}_.-]*)}");
    private static final int VALUE_CHARS_MAX = 8192;

    /** Whether it has no braces beside those of simple variables. */
    boolean isSimple() {
        String rest = VARIABLE.matcher(text).replaceAll("");
        return !rest.contains("{") && !rest.contains("}");
    }

    @Override
    public JsonNode of(Query.Data data) throws ProblemException {
        var uri = new StringBuilder();
        Matcher variable = VARIABLE.matcher(text);
        while (variable.find()) {
            variable.appendReplacement(uri, encoded(variable.group(1), data.in().path(variable.group(1))));
            if (uri.length() > Budget.TEXT_MAX) {
                throw new ProblemException(Problem.expression("the endpoint is too long"));
            }
        }
        return TextNode.valueOf(variable.appendTail(uri).toString());
    }

    private static String encoded(String name, JsonNode value) throws ProblemException {
        String text = value.asText("");
        if (value.isContainerNode() || text.length() > VALUE_CHARS_MAX) {
            throw new ProblemException(Problem.expression("{" + name + "} in the endpoint must be a number, a boolean,"
                    + " null or a string of at most " + VALUE_CHARS_MAX + " characters"));
        }
        if (text.equals(".") || text.equals("..")) {
            throw new ProblemException(Problem.expression(
                    "{" + name + "} in the endpoint is '" + text + "', which would lead to another resource"));
        }
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }
}

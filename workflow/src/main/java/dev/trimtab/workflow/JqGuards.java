package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;

/** Checks before the operations of jq that can take much memory or time in a single call. */
final class JqGuards {
    /** Of a short string in an array. */
    private static final int PIECE_BYTES = 72;
    /** Of the tree that one character of JSON can become, as in <code>[{},{}]</code>. */
    private static final int PARSED_CHAR_BYTES = 40;

    private static final int CODE_POINT_BYTES = 24;
    private static final int SLOT_BYTES = 16;
    private static final long COMPARISONS_MAX = 2_000_000_000L;
    private static final long COPIES_MAX = 200_000_000;
    private static final int SUBARRAY_CHARS_MAX = 1000;

    private JqGuards() {}

    static void requireOperands(Budget budget, String operator, JsonNode left, JsonNode right) {
        if (operator.equals("*") && left.isTextual() && right.isNumber()) {
            Budget.requireText(Math.max(1, left.textValue().length()) * right.doubleValue());
        } else if (operator.equals("*") && left.isNumber() && right.isTextual()) {
            requireOperands(budget, operator, right, left);
        } else if (operator.equals("+") && left.isTextual() && right.isTextual()) {
            Budget.requireText(
                    (double) left.textValue().length() + right.textValue().length());
        } else if (operator.equals("/") && left.isTextual()) {
            requireSplit(budget, left, right);
        }
    }

    /** Checks the input of a built-in function. */
    static void requireInput(Budget budget, String function, JsonNode in) {
        if (function.equals("explode/0")) {
            budget.requireRoom((long) CODE_POINT_BYTES * in.asText().length());
        } else if (function.equals("fromjson/0")) {
            budget.requireRoom((long) PARSED_CHAR_BYTES * in.asText().length());
        } else if (function.startsWith("@") || function.equals("tojson/0") || function.equals("tostring/0")) {
            Budget.requireText((double) budget.measure(in).chars());
        }
    }

    /** Checks a value of the first argument of a built-in function. */
    static void requireArgument(Budget budget, String function, JsonNode in, JsonNode argument) {
        switch (function) {
            case "join/1" -> {
                long separators = (long) in.size() * argument.asText().length();
                Budget.requireText((double) separators
                        + in.valueStream()
                                .mapToLong(item -> item.asText().length())
                                .sum());
            }
            case "split/1" -> requireSplit(budget, in, argument);
            case "contains/1" -> requireSearch(budget, in, argument);
            case "indices/1", "index/1", "rindex/1" -> {
                requireSearch(budget, in, argument);
                budget.requireRoom(2L * CODE_POINT_BYTES * in.asText().length());
            }
            case "setpath/2" -> requirePath(budget, argument);
            case "getpath/1" -> argument.forEach(JqGuards::requireIndex);
            case "delpaths/1" -> {
                if ((long) argument.size() * budget.measure(in).width() > COPIES_MAX) {
                    throw new Budget.ExceededException("it deletes too many entries one by one; use map(select(...))");
                }
            }
            case "sort_by/1", "group_by/1", "min_by/1", "max_by/1" -> budget.measure(argument);
            default -> {
                // The others take time and memory in proportion to their input.
            }
        }
    }

    private static void requireSplit(Budget budget, JsonNode text, JsonNode separator) {
        requireSearch(budget, text, separator);
        String sought = separator.asText();
        long pieces = sought.isEmpty()
                ? text.asText().length()
                : text.asText().chars().filter(one -> one == sought.charAt(0)).count();
        budget.requireRoom(PIECE_BYTES * pieces);
    }

    private static void requireSearch(Budget budget, JsonNode haystack, JsonNode needle) {
        long sought = budget.measure(needle).chars();
        if (sought * JsonSize.CHARS_MAX > COMPARISONS_MAX
                && sought * budget.measure(haystack).chars() > COMPARISONS_MAX) {
            throw new Budget.ExceededException("a search takes more than " + COMPARISONS_MAX + " comparisons");
        }
    }

    /** An array as an index is searched for. */
    static void requireIndex(JsonNode index) {
        if (index.isArray() && JsonSize.of(index).chars() > SUBARRAY_CHARS_MAX) {
            throw new Budget.ExceededException(
                    "an array as an index has more than " + SUBARRAY_CHARS_MAX + " characters");
        }
    }

    /** Setting an index behind the end of an array fills the gap with nulls. */
    static void requirePath(Budget budget, JsonNode elements) {
        if (elements.size() > JsonSize.DEPTH_MAX) {
            throw new Budget.ExceededException("a value has more than " + JsonSize.DEPTH_MAX + " levels");
        }
        long slots = 0;
        for (JsonNode element : elements) {
            slots += element.isNumber() ? Math.max(0, element.asInt()) : 0;
        }
        budget.requireRoom(SLOT_BYTES * slots);
    }
}

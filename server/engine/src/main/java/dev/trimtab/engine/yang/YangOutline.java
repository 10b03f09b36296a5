package dev.trimtab.engine.yang;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the statements of one YANG file before its imports are known. It checks nothing, and stops at a lexical error. */
public final class YangOutline {
    private final Lexer lexer;
    private final Deque<Statement> open = new ArrayDeque<>();

    /**
     * A statement without its substatements.
     *
     * @param argument without quotes; escapes are not resolved
     */
    public record Statement(
            String keyword, String argument, @Nullable Statement parent) {
        public boolean is(String... keywords) {
            return List.of(keywords).contains(keyword);
        }

        /** The module to which this statement gives a prefix by an import; empty for any other statement. */
        public String importedModule() {
            return is("prefix") && parent != null && parent.is("import") ? parent.argument : "";
        }
    }

    private YangOutline(String text) {
        lexer = new Lexer("", text);
    }

    /** In the order of the text, which is read only as far as the stream is. */
    public static Stream<Statement> statements(String text) {
        var outline = new YangOutline(text);
        return Stream.generate(outline::next).takeWhile(Optional::isPresent).map(Optional::orElseThrow);
    }

    /** The names of the modules and submodules that a text imports or includes. */
    public static Stream<String> dependencies(String text) {
        return statements(text)
                .filter(statement -> statement.is("import", "include"))
                .map(Statement::argument);
    }

    private Optional<Statement> next() {
        var keyword = new StringBuilder();
        var argument = new StringBuilder();
        try {
            while (true) {
                switch (lexer.next()) {
                    case Token.Word word when keyword.isEmpty() -> keyword.append(word.text());
                    case Token.Word word -> argument.append(word.text().equals("+") ? "" : word.text());
                    case Token.Quoted quoted ->
                        argument.append(quoted.argument().string());
                    case Token.Punctuation end when end.sign() == '}' -> open.poll();
                    case Token.Punctuation end -> {
                        var statement = new Statement(keyword.toString(), argument.toString(), open.peek());
                        if (end.sign() == '{') {
                            open.push(statement);
                        }
                        return Optional.of(statement);
                    }
                    case Token.End _ -> {
                        return Optional.empty();
                    }
                }
            }
        } catch (FaultyYangException _) {
            return Optional.empty(); // loading the model reports it
        }
    }
}

package dev.trimtab.app.gitops.files;

import java.util.function.Supplier;

/**
 * The text of a file, read when it is needed.
 *
 * @param id equal for equal texts
 * @param text throws {@link DocumentException} if it is no text
 */
public record FileText(String id, Supplier<String> text) {
    public static FileText of(String text) {
        return new FileText(text, () -> text);
    }
}

package dev.trimtab.api.rest.node;

import com.google.common.base.Ascii;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.control.Backends;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a caller may see of an adapter's remarks. */
public final class VisibleRemarks {
    private static final int WARNINGS_MAX = 5;
    private static final int WARNING_LENGTH_MAX = 500;

    private VisibleRemarks() {}

    /** One line for each of the first refusals at a node, above it or below it. They are fit for a header. */
    public static List<String> refusals(Backends backends, VisibleTarget target, Path at) {
        List<Remark> refused = backends.notInEffect(target.view().snapshot().target()).orElse(List.of()).stream()
                .filter(one -> one.status() == Remark.Status.REFUSED && one.concerns(at) && isShown(one, at, target))
                .toList();
        Stream<String> first = refused.stream().limit(WARNINGS_MAX).map(one -> {
            String words = message(one, target);
            String line = one.path() + " is refused: " + (words.isEmpty() ? one.reason() : words);
            return Ascii.truncate(line, WARNING_LENGTH_MAX, "...").replaceAll("[^ -~]", "?");
        });
        return Stream.concat(
                        first,
                        Stream.of((refused.size() - WARNINGS_MAX)
                                        + " more are refused; 'trimtab accounting' lists them")
                                .filter(_ -> refused.size() > WARNINGS_MAX))
                .toList();
    }

    /** Empty if the reason for a refusal is not for this reader. */
    public static String message(Remark remark, VisibleTarget target) {
        return BackendText.isFor(target.visibility(), remark.message().about())
                ? target.view().snapshot().masked(remark.message().words())
                : "";
    }

    /** A path without some keys says that one of the entries has such a node, so the caller must see one. */
    public static boolean isShown(Remark remark, Path at, VisibleTarget target) {
        List<PathElement> above = at.elements();
        List<PathElement> own = remark.path().elements();
        List<PathElement> inside = new ArrayList<>(own);
        for (int i = 0; i < Math.min(above.size(), own.size()); i++) {
            inside.set(i, own.get(i).keys().isEmpty() ? above.get(i) : own.get(i));
        }
        Path node = new Path(inside);
        if (node.isRoot() || (at.isRoot() && target.visibility().seesAllOf(Path.ROOT))) {
            return true;
        }
        try {
            return !target.find(node, Content.CONFIG, true).isEmpty();
        } catch (FailureException _) {
            return false; // the adapter has another version of the model
        }
    }
}

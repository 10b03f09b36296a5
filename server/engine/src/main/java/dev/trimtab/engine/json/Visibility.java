package dev.trimtab.engine.json;

import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;

/**
 * What a reader may see; what is not visible is left out as if it did not exist, with everything below it. Of secrets that the reader may not
 * read the {@link Mask} is shown.
 *
 * <p>With {@link #ALL} and {@link #MASKED} no path is built and nothing is asked.
 */
@FunctionalInterface
public interface Visibility {
    Visibility ALL = everything(true);

    /** Everything but the values of secrets. */
    Visibility MASKED = everything(false);

    private static Visibility everything(boolean secretsToo) {
        return new Visibility() {
            @Override
            public boolean visible(Path instancePath) {
                return true;
            }

            @Override
            public boolean seesAllOf(Path path) {
                return true;
            }

            @Override
            public boolean reveals(Path leaf) {
                return secretsToo;
            }
        };
    }

    boolean visible(Path instancePath);

    /**
     * Whether nothing is hidden at or below {@code path}, so that no node there has to be asked about; there may be secrets. False where that
     * is not known.
     *
     * @param path of a list as a whole it stands for all entries
     */
    default boolean seesAllOf(Path path) {
        return false;
    }

    /** Whether the value of a secret leaf is shown. */
    default boolean reveals(Path leaf) {
        return false;
    }

    /** The same with the values of all secrets that are not hidden: to compare them, never to show them. */
    default Visibility revealing() {
        Visibility same = this;
        return new Visibility() {
            @Override
            public boolean visible(Path instancePath) {
                return same.visible(instancePath);
            }

            @Override
            public boolean reveals(Path leaf) {
                return true;
            }
        };
    }

    /** Whether everything is visible, and a secret's keys do not matter, so that no path has to be built. */
    default boolean isUniform() {
        return equals(ALL) || equals(MASKED);
    }

    /** With the write-only secrets that the reader's rights cover. For code that seals or compares them, and shows none. */
    default Visibility withWriteOnly() {
        return this;
    }

    /** The same in a model: an entry whose key is a secret is visible only if that is revealed. */
    default Visibility in(SchemaNode root) {
        return root.hasSecretLists() && !equals(ALL) ? new WithoutSecretEntries(withSecretEntries(), root) : this;
    }

    /** What the right to read covers, whatever is secret. For code that masks the keys itself. */
    default Visibility withSecretEntries() {
        return this;
    }
}

package dev.trimtab.core.ownership;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;

/** Says who decides the values of a configuration. Thread-safe. */
public interface Ownership {
    /** Of a server where all values belong to its users. */
    Ownership USERS = new Ownership() {
        @Override
        public List<String> owners(TargetId target, Path path) {
            return List.of("trimtab");
        }

        @Override
        public boolean isOfEnvironment(TargetId target, Path leaf) {
            return false;
        }
    };

    /** Who owns a node and what is below it, as the API names them. */
    List<String> owners(TargetId target, Path path);

    /** Whether the backend decides a leaf, so that another value there is no drift. */
    boolean isOfEnvironment(TargetId target, Path leaf);
}

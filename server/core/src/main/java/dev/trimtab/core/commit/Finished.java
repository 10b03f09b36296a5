package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.PendingCommand;

/** A built command: a change that can be proposed, or a reply without one. */
sealed interface Finished permits Built, Reply {
    PendingCommand pending();
}

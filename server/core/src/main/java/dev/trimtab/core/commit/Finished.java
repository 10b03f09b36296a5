package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.PendingCommand;

/** What building a command has come to: a change that can be proposed, or an answer without one. */
sealed interface Finished permits Built, Reply {
    PendingCommand pending();
}

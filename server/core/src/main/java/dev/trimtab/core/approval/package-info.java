/** Changes that need a second person: the rules, the requests for approval, and the check before each commit. */
@NullMarked
package dev.trimtab.core.approval;

import org.jspecify.annotations.NullMarked;

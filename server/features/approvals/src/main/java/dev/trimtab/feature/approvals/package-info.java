/** Rules that want a second person for changes at some places. */
@NullMarked
package dev.trimtab.feature.approvals;

import org.jspecify.annotations.NullMarked;

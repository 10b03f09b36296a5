/** Change requests: change sets that wait for reviewers. See ADR 79. */
@NullMarked
package dev.trimtab.reviews.changerequest;

import org.jspecify.annotations.NullMarked;

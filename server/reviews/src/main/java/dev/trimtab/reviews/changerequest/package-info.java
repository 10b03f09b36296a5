/** Change requests: change sets that wait for reviewers. See ADR 88. */
@NullMarked
package dev.trimtab.reviews.changerequest;

import org.jspecify.annotations.NullMarked;

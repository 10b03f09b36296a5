/** The services that the edges and the features call; they share nothing else. */
@NullMarked
package dev.trimtab.api.platform;

import org.jspecify.annotations.NullMarked;

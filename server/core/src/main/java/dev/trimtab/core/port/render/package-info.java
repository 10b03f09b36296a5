/** The claims that a renderer's inputs have on the nodes of a target. See ADR 110. */
@NullMarked
package dev.trimtab.core.port.render;

import org.jspecify.annotations.NullMarked;

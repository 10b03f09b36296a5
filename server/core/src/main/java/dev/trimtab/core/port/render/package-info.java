/** What a renderer knows about each revision of a target. The kernel keeps it, and does not look into it. See ADR 110. */
@NullMarked
package dev.trimtab.core.port.render;

import org.jspecify.annotations.NullMarked;

/** After a restore, keeps the server from taking backends back to the time of the backup. Source: ADR 122. */
@NullMarked
package dev.trimtab.southbound.hold;

import org.jspecify.annotations.NullMarked;

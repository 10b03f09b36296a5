/** Calls of YANG actions and RPCs. {@link dev.trimtab.core.port.action.ActionService} is the one way in; {@link dev.trimtab.core.port.action.Actions} knows who implements what. See ADR 102. */
@NullMarked
package dev.trimtab.core.port.action;

import org.jspecify.annotations.NullMarked;

/** Calls of YANG actions and RPCs. {@link dev.trimtab.core.action.ActionService} is the one way in; {@link dev.trimtab.core.action.Actions} knows who implements what. See ADR 102. */
@NullMarked
package dev.trimtab.core.action;

import org.jspecify.annotations.NullMarked;

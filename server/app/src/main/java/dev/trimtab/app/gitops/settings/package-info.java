/** What {@code /system/git} says: repositories, rules of authority, and latching policies. */
@NullMarked
package dev.trimtab.app.gitops.settings;

import org.jspecify.annotations.NullMarked;

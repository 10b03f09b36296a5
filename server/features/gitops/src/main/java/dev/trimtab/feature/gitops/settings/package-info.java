/** What {@code /system/git} says: repositories, rules of authority, and latching policies. */
@NullMarked
package dev.trimtab.feature.gitops.settings;

import org.jspecify.annotations.NullMarked;

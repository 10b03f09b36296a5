@NullMarked
package dev.trimtab.core.backup;

import org.jspecify.annotations.NullMarked;

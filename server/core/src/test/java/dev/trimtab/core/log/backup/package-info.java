@NullMarked
package dev.trimtab.core.log.backup;

import org.jspecify.annotations.NullMarked;

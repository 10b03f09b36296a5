@NullMarked
package dev.trimtab.core.log;

import org.jspecify.annotations.NullMarked;

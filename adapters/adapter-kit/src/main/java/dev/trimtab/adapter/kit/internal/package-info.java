/** What the packages of the kit share. Not for adapters: it may change with any release. */
@NullMarked
package dev.trimtab.adapter.kit.internal;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.trimtab.store.raft;

import org.jspecify.annotations.NullMarked;

/** Export and plans, repositories, authority, the sealing key and recovery. */
@NullMarked
package dev.trimtab.app.rest.gitops;

import org.jspecify.annotations.NullMarked;

/** Export and plans, repositories, authority, the sealing key and recovery. */
@NullMarked
package dev.trimtab.feature.gitops.rest;

import org.jspecify.annotations.NullMarked;

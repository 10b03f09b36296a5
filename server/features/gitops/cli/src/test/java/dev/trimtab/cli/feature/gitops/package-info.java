@NullMarked
package dev.trimtab.cli.feature.gitops;

import org.jspecify.annotations.NullMarked;

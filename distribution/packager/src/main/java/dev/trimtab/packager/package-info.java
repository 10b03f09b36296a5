/** The steps of {@code ./trimtab package} that need Java: the OCI image and the SBOM. It is not shipped. */
@NullMarked
package dev.trimtab.packager;

import org.jspecify.annotations.NullMarked;

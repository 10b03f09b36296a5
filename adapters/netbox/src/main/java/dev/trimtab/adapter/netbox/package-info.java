/** The adapter {@code netbox}: writes the model {@code provisioning} to NetBox, and reads it back for drift and import. */
@NullMarked
package dev.trimtab.adapter.netbox;

import org.jspecify.annotations.NullMarked;

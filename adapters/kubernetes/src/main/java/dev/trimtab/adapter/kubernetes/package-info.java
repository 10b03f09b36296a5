/**
 * What every adapter of Kubernetes needs: a connection made from a credentials folder and checked against the allow-lists, and a client
 * with server-side apply whose errors are sentences.
 */
@NullMarked
package dev.trimtab.adapter.kubernetes;

import org.jspecify.annotations.NullMarked;

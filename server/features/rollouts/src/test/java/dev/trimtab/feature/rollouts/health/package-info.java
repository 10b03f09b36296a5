/** Tests of the comparison. */
package dev.trimtab.feature.rollouts.health;

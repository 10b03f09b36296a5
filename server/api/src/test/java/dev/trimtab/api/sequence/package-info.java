/** Random sequences of steps on a whole server in memory. Each feature adds its {@link dev.trimtab.api.sequence.Steps}; the module {@code test/sequences} runs them. */
package dev.trimtab.api.sequence;

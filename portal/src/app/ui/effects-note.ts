import { Component, computed, input } from '@angular/core';
import { Effect } from '../api/change-sets';
import type { Overwrite } from './overwrites-note';

/** The effects that a list of overwritten values does not show already. */
export function besides(effects: Effect[], overwrites: Overwrite[]): Effect[] {
  const targets = new Set(overwrites.map(one => one.target));
  return effects.filter(effect => effect.kind !== 'overwrite' || !targets.has(effect.target));
}

/** The destructive effects of a change. */
@Component({
  selector: 'tt-effects',
  template: `
    <h2>Destructive effects</h2>
    <ul tabindex="0" aria-label="Destructive effects">
      @for (effect of shown(); track $index) {
        <li>
          <b>{{ place(effect) }}</b> {{ effect.text }}
        </li>
      }
    </ul>
  `,
  styleUrl: './warning-note.scss',
  host: { role: 'alert', '[style.display]': "shown().length ? null : 'none'" },
})
export class EffectsNote {
  readonly effects = input.required<Effect[]>();
  readonly overwrites = input<Overwrite[]>([]);
  protected readonly shown = computed(() => besides(this.effects(), this.overwrites()));

  protected place({ target, backend, system }: Effect): string {
    return `${[target, system || (backend === 'default' ? '' : backend)].filter(Boolean).join(', ')}:`;
  }
}

import { Component, input } from '@angular/core';
import { Effect } from '../api/change-sets';

/** What a change does that an undo cannot repair. */
@Component({
  selector: 'tt-effects',
  template: `
    <h2>An undo cannot repair this</h2>
    <ul tabindex="0" aria-label="Destructive effects">
      @for (effect of effects(); track $index) {
        <li>
          <b>{{ place(effect) }}</b> {{ effect.text }}
        </li>
      }
    </ul>
  `,
  styleUrl: './warning-note.scss',
  host: { role: 'alert' },
})
export class EffectsNote {
  readonly effects = input.required<Effect[]>();

  protected place({ target, backend, system }: Effect): string {
    return `${[target, system || backend].filter(Boolean).join(', ')}:`;
  }
}

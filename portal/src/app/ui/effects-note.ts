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
  styles: `
    :host {
      display: grid;
      gap: 8px;
      margin-top: 16px;
      padding: 14px 18px;
      border: 1px solid var(--bad);
      border-radius: var(--radius);
      background: var(--bad-soft);
    }
    h2 {
      color: var(--bad);
    }
    ul {
      display: grid;
      gap: 4px;
      max-height: 40vh;
      overflow: auto;
      overflow-wrap: anywhere;
    }
  `,
  host: { role: 'alert' },
})
export class EffectsNote {
  readonly effects = input.required<Effect[]>();

  protected place({ target, backend, system }: Effect): string {
    return `${[target, system || backend].filter(Boolean).join(', ')}:`;
  }
}

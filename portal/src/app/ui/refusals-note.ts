import { Component, input } from '@angular/core';
import type { Preview } from '../model/api-types';

/** What backends would refuse of a change that the model allows. */
@Component({
  selector: 'tt-refusals',
  template: `
    <h2>A backend would refuse this</h2>
    <ul tabindex="0" aria-label="Refusals">
      @for (refusal of refusals(); track $index) {
        <li>
          <b>{{ refusal.target }}, {{ refusal.system || refusal.backend }}:</b> {{ refusal.text }}
        </li>
      }
    </ul>
    <p>Correct it before you commit. A refused change can hold up later ones until it is corrected or undone.</p>
  `,
  styleUrl: './warning-note.scss',
  host: { role: 'alert' },
})
export class RefusalsNote {
  readonly refusals = input.required<Preview[]>();
}

import { Component, computed, input, linkedSignal } from '@angular/core';
import { Effect } from '../api/change-sets';
import type { Overwrite } from './overwrites-note';

/** Asks whether a change is meant to destroy or overwrite things. It shows nothing if it does neither, and asks again when they change. */
@Component({
  selector: 'tt-accept-effects',
  template: `
    @if (effects().length) {
      <label class="row">
        <input type="checkbox" [checked]="isTicked()" (change)="isTicked.set(!isTicked())" />
        I accept {{ effects().length === 1 ? 'the effect' : 'the ' + effects().length + ' effects' }} that an undo cannot repair
      </label>
    }
    @if (overwrites().length) {
      <label class="row">
        <input type="checkbox" [checked]="mayOverwrite()" (change)="mayOverwrite.set(!mayOverwrite())" />
        Overwrite the {{ overwrites().length === 1 ? 'value' : overwrites().length + ' values' }} that the device has
      </label>
    }
  `,
  styles: ':host { display: contents; } label { flex-wrap: nowrap; }',
})
export class AcceptEffects {
  readonly effects = input.required<Effect[]>();
  private readonly text = computed(() => JSON.stringify(this.effects()));
  protected readonly isTicked = linkedSignal({ source: this.text, computation: () => false });
  readonly overwrites = input<Overwrite[]>([]);
  private readonly values = computed(() => JSON.stringify(this.overwrites()));
  protected readonly mayOverwrite = linkedSignal({ source: this.values, computation: () => false });
  readonly isAccepted = computed(() => (!this.effects().length || this.isTicked()) && (!this.overwrites().length || this.mayOverwrite()));
}

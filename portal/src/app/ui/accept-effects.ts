import { Component, computed, input, linkedSignal } from '@angular/core';
import { Effect } from '../api/change-sets';

/** Asks whether the destructive effects of a change are meant. It shows nothing if there are none, and asks again when they change. */
@Component({
  selector: 'tt-accept-effects',
  template: `
    @if (effects().length) {
      <label class="row">
        <input type="checkbox" [checked]="isTicked()" (change)="isTicked.set(!isTicked())" />
        I accept {{ effects().length === 1 ? 'the effect' : 'the ' + effects().length + ' effects' }} that an undo cannot repair
      </label>
    }
  `,
  styles: ':host { display: contents; } label { flex-wrap: nowrap; }',
})
export class AcceptEffects {
  readonly effects = input.required<Effect[]>();
  private readonly text = computed(() => JSON.stringify(this.effects()));
  protected readonly isTicked = linkedSignal({ source: this.text, computation: () => false });
  readonly isAccepted = computed(() => !this.effects().length || this.isTicked());
}

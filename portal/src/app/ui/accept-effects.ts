import { Component, computed, DestroyRef, inject, input, linkedSignal } from '@angular/core';
import { Effect } from '../api/change-sets';
import { Consent } from '../api/consent';
import { besides } from './effects-note';
import type { Overwrite } from './overwrites-note';

/** Asks whether a change is meant to destroy or overwrite things. It shows nothing if it does neither, and asks again when they change. */
@Component({
  selector: 'tt-accept-effects',
  template: `
    @if (others().length) {
      <label class="row">
        <input type="checkbox" [checked]="isTicked()" (change)="isTicked.set(!isTicked())" />
        I accept {{ others().length === 1 ? 'the destructive effect' : 'the ' + others().length + ' destructive effects' }}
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
  /** It is not required, because a request of the page may ask for the ticks before the input is set. */
  readonly effects = input<Effect[]>([]);
  readonly overwrites = input<Overwrite[]>([]);
  protected readonly others = computed(() => besides(this.effects(), this.overwrites()));
  private readonly text = computed(() => JSON.stringify(this.others()));
  protected readonly isTicked = linkedSignal({ source: this.text, computation: () => false });
  private readonly values = computed(() => JSON.stringify(this.overwrites()));
  protected readonly mayOverwrite = linkedSignal({ source: this.values, computation: () => false });
  readonly isAccepted = computed(() => (!this.others().length || this.isTicked()) && (!this.overwrites().length || this.mayOverwrite()));

  constructor() {
    const accepted = () => [
      ...(this.isTicked() ? this.others().map(effect => effect.kind) : []),
      ...(this.mayOverwrite() ? ['overwrite'] : []),
    ];
    inject(DestroyRef).onDestroy(inject(Consent).add(accepted));
  }
}

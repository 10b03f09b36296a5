import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events, isAbout } from '../api/events';
import { Remark, Targets } from '../api/targets';
import { Path } from '../model/path';
import { covers } from './accounting';
import { latest } from './latest';
import { Pill } from './pill';
import { REMARK_WORDS } from './remarks-card';
import { renewal } from './renewal';
import { Shortfall } from './shortfall';
import { Sync } from './sync';

/** Whether what is configured at a place of a target is in effect, as it changes; nothing for one without a backend. */
@Component({
  selector: 'tt-target-sync',
  imports: [Pill, RouterLink, Sync],
  template: `@if (state(); as state) {
    <a [routerLink]="['/targets', target(), 'backend']">
      @if (word(); as word) { <tt-pill [tone]="word.tone">{{ word.text }}</tt-pill> } @else { <tt-sync [state]="state" /> }
    </a>
  }`,
})
export class TargetSync {
  private readonly api = inject(Targets);
  private readonly shortfall = inject(Shortfall);
  readonly target = input.required<string>();
  readonly path = input<Path>([]);
  /** About the place; while they are not known, it is shown as the whole target is. */
  readonly remarks = input<Remark[]>();
  private readonly present = resource({ params: () => this.target(), loader: ({ params, abortSignal }) => this.api.get(params, abortSignal) });
  private readonly shown = latest(this.present, this.target);
  protected readonly state = computed(() => {
    const state = this.shown()?.state;
    if (!state?.sync || state.sync === 'none') return undefined;
    if (this.shortfall.exists()) return { ...state, 'partly-in-effect': true };
    const remarks = this.remarks();
    return remarks ? { ...state, 'partly-in-effect': remarks.some(remark => remark.status !== 'not-needed') } : state;
  });
  /** If nothing of the place is sent. */
  protected readonly word = computed(() => {
    const whole = this.path().length && this.state()?.sync === 'in-sync' ? this.remarks()?.find(remark => covers(remark, this.path())) : undefined;
    return whole && REMARK_WORDS[whole.status];
  });

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.present));
  }
}

import { Component, input } from '@angular/core';
import { Losses } from './losses';

/** On the page of a device: what it has lost, and what has changed just before. */
@Component({
  selector: 'tt-device-losses',
  imports: [Losses],
  template: '<tt-losses class="card" role="region" aria-label="Lost neighbours" [target]="target()" />',
  styles: ':host { display: contents; } .card { margin-top: 16px; border-color: var(--bad); }',
})
export class DeviceLosses {
  readonly target = input.required<string>();
}

import { Component, input } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Setup } from './setups';

/** Leads to the setups of models. */
@Component({
  selector: 'tt-setup-choices',
  imports: [RouterLink],
  template: `
    @for (setup of setups(); track setup.model) {
      <a class="button" [routerLink]="['/new-target', setup.model]">{{ setup.purpose }}</a>
    }
    <ng-content />
  `,
  host: { class: 'row' },
  styles: ':host { margin-top: 10px; }',
})
export class SetupChoices {
  readonly setups = input.required<Setup[]>();
}

import { Component, inject, input, resource } from '@angular/core';
import { Targets } from '../../api/targets';
import { SetupSteps } from '../../guide/setup-steps';
import { Crumbs } from '../../ui/crumbs';
import { ProblemNote } from '../../ui/problem-note';

/** The setup of a target that exists. */
@Component({
  selector: 'tt-setup',
  imports: [Crumbs, ProblemNote, SetupSteps],
  template: `
    <tt-crumbs [target]="target()" [path]="[]" isBelow />
    <h1>Set up {{ target() }}</h1>
    @if (model.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="model.reload()" />
    } @else if (model.hasValue()) {
      <tt-setup-steps [model]="model.value()" [target]="target()" />
    }
  `,
})
export class SetupPage {
  private readonly targets = inject(Targets);
  readonly target = input.required<string>();
  protected readonly model = resource({
    params: () => this.target(),
    loader: ({ params, abortSignal }) => this.targets.get(params, abortSignal),
  });
}

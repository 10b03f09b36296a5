import { Component, inject, input, resource } from '@angular/core';
import { Problem } from '../../api/problem';
import { SetupSteps } from '../../guide/setup-steps';
import { Setups } from '../../guide/setups';
import { ProblemNote } from '../../ui/problem-note';

/** The setup of a model, from a new target on. */
@Component({
  selector: 'tt-new-setup',
  imports: [ProblemNote, SetupSteps],
  template: `
    @if (setup.error(); as error) {
      <h1>Set up</h1>
      <tt-problem [error]="error" canRetry (retry)="setup.reload()" />
    } @else if (setup.value(); as one) {
      <h1>{{ one.purpose }}</h1>
      <tt-setup-steps [model]="one" [target]="setups.begun(one)" />
    }
  `,
})
export class NewSetupPage {
  protected readonly setups = inject(Setups);
  readonly model = input.required<string>();
  protected readonly setup = resource({
    params: () => this.model(),
    loader: async ({ params: name, abortSignal }) => {
      const found = (await this.setups.all(abortSignal)).find(({ model }) => model === name);
      if (!found) throw Problem.local(`No model ${name} has a setup.`);
      return found;
    },
  });
}

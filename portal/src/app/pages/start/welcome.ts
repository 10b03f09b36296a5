import { Component, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { SetupChoices } from '../../guide/setup-choices';
import { SetupSteps } from '../../guide/setup-steps';
import { Setups } from '../../guide/setups';
import { ProblemNote } from '../../ui/problem-note';

/** What an administrator sees of a server without targets: the steps of the first setup, and the way to the others. */
@Component({
  selector: 'tt-welcome',
  imports: [ProblemNote, RouterLink, SetupChoices, SetupSteps],
  template: `
    <p class="soft">Begin with the steps below, or with something else:</p>
    @if (all.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="all.reload()" />
    } @else if (all.value(); as found) {
      <tt-setup-choices [setups]="found.slice(1)">
        <a class="button" routerLink="/add-routers">Add routers</a>
        <a class="button" routerLink="/new-target">Add another kind of target</a>
      </tt-setup-choices>
      @if (found.length) {
        <tt-setup-steps [model]="found[0]" [target]="setups.begun(found[0])" />
      }
    }
  `,
})
export class Welcome {
  protected readonly setups = inject(Setups);
  protected readonly all = resource({ loader: ({ abortSignal }) => this.setups.all(abortSignal) });
}

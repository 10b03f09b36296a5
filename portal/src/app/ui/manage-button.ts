import { Component, computed, inject, input, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Basket } from '../api/basket';
import { SYSTEM, TARGETS } from '../api/targets';
import { entryOf, formatPath } from '../model/path';
import { writeAccess } from './access';
import { Attempt } from './attempt';
import { ProblemNote } from './problem-note';

/** Leads to the review of the change that lets Trimtab write to an observed target. */
@Component({
  selector: 'tt-manage-button',
  imports: [ProblemNote],
  template: `
    @if (access() === 'all') {
      <button type="button" class="button main" title="Let Trimtab change this device" [disabled]="attempt.isBusy()" (click)="manage()">
        Manage
      </button>
    }
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
  `,
  styles: ':host { display: contents; } tt-problem { flex-basis: 100%; }',
})
export class ManageButton {
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  readonly target = input.required<string>();

  private readonly entry = computed(() => entryOf(TARGETS, ['name'], { name: this.target() }));
  protected readonly access = writeAccess(signal(SYSTEM), this.entry);
  protected readonly attempt = new Attempt();

  protected manage(): Promise<boolean> {
    return this.attempt.run(async () => {
      await this.basket.add([{ operation: 'delete', target: SYSTEM, path: `${formatPath(this.entry())}/connection/observe-only` }]);
      await this.router.navigate(['/changes']);
    });
  }
}

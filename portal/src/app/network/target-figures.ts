import { Component, inject, input, resource } from '@angular/core';
import { Overview } from '../api/overview';
import { latest } from '../ui/latest';
import { refresh } from '../ui/refresh';
import { Figures } from './figures';

/** The figures of one target, on its page. */
@Component({
  selector: 'tt-target-figures',
  imports: [Figures],
  template: '@if (shown()?.[0]; as kind) { <tt-figures class="card" [figures]="kind.figures" [target]="target()" /> }',
  styles: '.card { margin-top: 18px; }',
})
export class TargetFigures {
  private readonly api = inject(Overview);
  readonly target = input.required<string>();

  private readonly kinds = resource({ params: this.target, loader: ({ params, abortSignal }) => this.api.kinds(params, abortSignal) });
  protected readonly shown = latest(this.kinds, this.target);

  constructor() {
    refresh(() => this.kinds.reload(), 5000);
  }
}

import { NgComponentOutlet } from '@angular/common';
import { Component, computed, inject, input, resource } from '@angular/core';
import { Path, schemaPath } from '../model/path';
import { cardsOf, EXTENSIONS, Slot } from './extension';

/** The cards that models and features put into a slot. */
@Component({
  selector: 'tt-cards',
  imports: [NgComponentOutlet],
  template: `
    @if (loaded.hasValue()) {
      @for (card of loaded.value(); track card) {
        <ng-container *ngComponentOutlet="card; inputs: inputs()" />
      }
    }
  `,
  styles: ':host { display: contents; }',
})
export class Cards {
  private readonly extensions = inject(EXTENSIONS);
  readonly name = input.required<Slot>();
  readonly at = input<Path>([]);
  readonly inputs = input<Record<string, unknown>>();

  /** The same cards stay on the screen when the path changes. */
  private readonly cards = computed(() => cardsOf(this.extensions, this.name(), schemaPath(this.at())), {
    equal: (some, others) => some.length === others.length && some.every((card, index) => card === others[index]),
  });
  protected readonly loaded = resource({ params: this.cards, loader: ({ params }) => Promise.all(params.map(card => card.load())) });
}

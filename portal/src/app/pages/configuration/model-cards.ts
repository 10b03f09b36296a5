import { NgComponentOutlet } from '@angular/common';
import { Component, computed, inject, input, resource } from '@angular/core';
import { Path, schemaPath } from '../../model/path';
import { MODEL_PAGES } from '../../ui/model-pages';

/** What the folders of models add to the page of a node. */
@Component({
  selector: 'tt-model-cards',
  imports: [NgComponentOutlet],
  template: `
    @if (cards.hasValue()) {
      @for (card of cards.value(); track card) {
        <ng-container *ngComponentOutlet="card; inputs: { target: target(), path: path() }" />
      }
    }
  `,
})
export class ModelCards {
  private readonly all = inject(MODEL_PAGES).flatMap(pages => pages.cards ?? []);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  protected readonly cards = resource({
    params: computed(() => schemaPath(this.path())),
    loader: ({ params }) => Promise.all(this.all.filter(({ at }) => at === params).map(card => card.load())),
  });
}

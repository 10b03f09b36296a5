import { Component, computed, input } from '@angular/core';
import { urlPieces } from '../model/urls';

/** A text whose URLs break between their words. Only a word that is longer than a line breaks inside. */
@Component({
  selector: 'tt-url-text',
  // prettier-ignore
  template: '@for (piece of pieces(); track $index) {<span [class.word]="piece.isOfUrl">{{ piece.text }}</span>@if (piece.isOfUrl) {<wbr />}}',
  styles: '.word { overflow-wrap: break-word; }',
})
export class UrlText {
  readonly text = input.required<string>();
  protected readonly pieces = computed(() => urlPieces(this.text()));
}

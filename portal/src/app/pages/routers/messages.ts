import { Component, input, signal } from '@angular/core';

/** The first of many messages, and the others on request. */
@Component({
  selector: 'tt-messages',
  template: `
    @for (message of of().slice(0, limit()); track $index) {
      <p>{{ message }}</p>
    }
    @if (of().length > limit()) {
      <button type="button" class="link" (click)="limit.set(of().length)">Show all {{ of().length }}</button>
    }
  `,
  styles: ':host(:empty) { display: none; }',
})
export class Messages {
  readonly of = input.required<string[]>();
  protected readonly limit = signal(8);
}

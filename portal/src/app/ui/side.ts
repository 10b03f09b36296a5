import { booleanAttribute, Component, computed, input, signal } from '@angular/core';
import { linesOf } from '../model/lines';
import { Schema } from '../model/schema';

/** One side of a difference: a leaf as it is, an object as a line for each value in it. */
@Component({
  selector: 'tt-side',
  template: `
    @for (line of lines(); track $index) {
      <div>
        @if (line.name) { <span class="soft">{{ line.name }}</span> }
        @if (isNew()) { <ins>{{ line.text }}</ins> } @else { <del>{{ line.text }}</del> }
      </div>
    }
    @if (hidden()) { <button type="button" class="link" (click)="limit.set(limit() + step)">and {{ hidden() }} more</button> }
  `,
  styles: 'div { margin-bottom: 2px; } div span { margin-right: 6px; }',
})
export class Side {
  readonly value = input.required<unknown>();
  readonly schema = input<Schema>();
  readonly isNew = input(false, { transform: booleanAttribute });
  private readonly all = computed(() => linesOf(this.value(), this.schema()));
  protected readonly limit = signal(30);
  /** How many more a click shows. */
  protected readonly step = 500;
  protected readonly lines = computed(() => this.all().slice(0, this.limit()));
  protected readonly hidden = computed(() => this.all().length - this.lines().length);
}

import { Component, computed, input, signal } from '@angular/core';
import { SYSTEM } from '../../api/targets';
import { Part, valueAt } from '../../model/fields';
import { brief, label, titleOf } from '../../model/names';
import { descend, Path } from '../../model/path';
import { isState } from '../../model/schema';
import { hasLines } from '../../model/values';
import { SetBy } from '../../ui/set-by';
import { Value } from '../../ui/value';
import { OwnerMark } from '../../ui/owner';
import { DeviceValue } from './device-value';

/** The values of a node, or of one container in it. The name of a value tells who set it. */
@Component({
  selector: 'tt-part-card',
  imports: [DeviceValue, OwnerMark, SetBy, Value],
  template: `
    <h2>{{ part().name ? name(part().key) : 'Settings' }}</h2>
    @if (lines().length) {
      <dl>
        @for (line of lines(); track line.field.key) {
          <dt [title]="about(line.field.schema.description)">
            <button type="button" [attr.aria-expanded]="asked() === line.field.key" (click)="ask(line.field.key)">{{ title(line.field.name, line.field.schema) }}</button>
          </dt>
          <dd [class.lines]="hasLines(line.value)"><tt-value [value]="line.value" [schema]="line.field.schema" [target]="target()" [path]="path()" [key]="line.field.key" />@if (!isState(line.field.schema)) {<tt-owner [target]="target()" [path]="line.path" />}<tt-device-value [path]="line.path" [schema]="line.field.schema" /></dd>
          @if (asked() === line.field.key) { <dd class="set-by"><tt-set-by [target]="target()" [path]="line.path" /></dd> }
        }
      </dl>
    } @else {
      <p class="soft">Nothing is set.</p>
    }
  `,
  styles: `
    dl { display: grid; grid-template-columns: fit-content(45%) minmax(0, 1fr); gap: 5px 16px; margin-top: 10px; }
    dd { overflow-wrap: anywhere; }
    dt button { padding: 0; border: 0; background: none; color: var(--soft); font: inherit; text-align: left; cursor: pointer; }
    dt button:hover { text-decoration: underline dotted; text-underline-offset: 3px; }
    .lines { grid-column: 1 / -1; margin-bottom: 6px; padding: 8px 12px; border-left: 2px solid var(--line-strong); }
    .set-by { grid-column: 1 / -1; margin-bottom: 4px; }
  `,
  host: { class: 'card', '[class.wide]': 'isWide()' },
})
export class PartCard {
  readonly part = input.required<Part>();
  readonly node = input.required<unknown>();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  protected readonly lines = computed(() =>
    this.part()
      .fields.map(field => ({ field, value: valueAt(this.node(), field.key), path: descend(this.path(), field.key) }))
      .filter(line => line.value !== undefined),
  );
  protected readonly isWide = computed(() => this.lines().some(({ value }) => hasLines(value)));
  /** The value of which somebody wants to know who set it. */
  protected readonly asked = signal('');
  protected readonly title = titleOf;
  protected readonly about = brief;
  protected readonly isState = isState;
  protected readonly hasLines = hasLines;

  protected ask(key: string): void {
    this.asked.update(asked => (asked === key ? '' : key));
  }

  /** `connection/retry` is "Connection / Retry". All of the server's own settings are in `system`, which says nothing. */
  protected name(key: string): string {
    const way = this.target() === SYSTEM ? key.replace(/^system\//, '') : key;
    return this.part().schema.title ?? way.split('/').map(label).join(' / ');
  }
}

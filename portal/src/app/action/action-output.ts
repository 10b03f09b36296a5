import { Component, computed, input } from '@angular/core';
import { titleOf } from '../model/names';
import { members, Schema } from '../model/schema';
import { shown } from '../model/values';

const ENTRIES_MAX = 200;

/** The output of an action, or a container or list entry in it. */
@Component({
  selector: 'tt-action-output',
  template: `
    @if (lines().length) {
      <dl>
        @for (line of lines(); track line.name) {
          <dt class="soft">{{ line.title }}</dt>
          <dd>
            @for (object of line.objects; track $index) {
              <tt-action-output [schema]="line.schema" [value]="object" />
            }
            {{ line.text }}
          </dd>
        }
      </dl>
    }
  `,
  styles: `
    dl {
      display: grid;
      grid-template-columns: fit-content(35%) minmax(0, 1fr);
      gap: 5px 16px;
    }
    dd {
      overflow-wrap: anywhere;
      white-space: pre-line;
    }
    dd > tt-action-output:not(:first-child) {
      display: block;
      margin-top: 6px;
      padding-top: 6px;
      border-top: 1px solid var(--line);
    }
  `,
})
export class ActionOutput {
  readonly schema = input.required<Schema>();
  readonly value = input.required<Record<string, unknown>>();

  protected readonly lines = computed(() =>
    members(this.schema())
      .filter(([name]) => this.value()[name] !== undefined)
      .map(([name, schema]) => {
        const isLeaf = schema['x-yang-kind'] !== 'container' && schema['x-yang-kind'] !== 'list';
        const objects = (isLeaf ? [] : [this.value()[name]].flat()) as Record<string, unknown>[];
        const more = objects.length > ENTRIES_MAX ? `and ${objects.length - ENTRIES_MAX} more` : '';
        return {
          name,
          schema,
          title: titleOf(name, schema),
          objects: objects.slice(0, ENTRIES_MAX),
          text: isLeaf ? shown(this.value()[name], schema) : more,
        };
      }),
  );
}

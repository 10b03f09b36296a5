import { Component, computed, inject, input, resource } from '@angular/core';
import { Schemas } from '../api/schemas';
import type { Warned } from '../model/api-types';
import { named } from '../model/objects';
import { objectAround, parsePath, schemaPath } from '../model/path';
import { readable } from '../model/values';

const SHOWN_MAX = 20;
/** Each kind of object takes a request. Further kinds are named without their hints. */
const KINDS_MAX = 20;

/** The warnings of a change that is not committed yet, and the values that it leaves without effect. Nothing where there are none. */
@Component({
  selector: 'tt-warnings',

  template: `
    @if (count()) {
      <section role="status" aria-label="Warnings">
        @if (of().warnings?.length) {
          <h2>Warnings</h2>
          <ul>
            @for (warning of of().warnings; track $index) {
              <li>{{ readable(warning) }}</li>
            }
          </ul>
          <ng-content />
        }
        @if (reasons().length) {
          <h2>Will not be applied</h2>
          @for (group of reasons(); track group.reason) {
            <p>{{ readable(group.reason) }}</p>
            <ul>
              @for (one of group.values; track $index) {
                <li>
                  {{ one.above }}<b>{{ one.name }}</b
                  >{{ one.rest }}
                </li>
              }
              @if (group.more > 0) {
                <li>and {{ group.more }} more</li>
              }
            </ul>
          }
        }
      </section>
    }
  `,
  styles: `
    :host {
      display: contents;
    }
    section {
      display: grid;
      gap: 8px;
      margin-top: var(--above-note, 16px);
      padding: 14px 18px;
      border: 1px solid var(--waiting);
      border-radius: var(--radius);
      background: var(--waiting-soft);
      overflow-wrap: anywhere;
    }
    ul {
      list-style: disc;
      padding-left: 20px;
    }
  `,
})
export class WarningsNote {
  private readonly schemas = inject(Schemas);
  /** The answer to a dry run, a review or a change request. */
  readonly of = input.required<Warned>();

  protected readonly readable = readable;

  private readonly known = resource({
    params: () => this.of()['not-in-effect'],
    loader: async ({ params }) => {
      const kinds = [...Map.groupBy(params, kind)].slice(0, KINDS_MAX).map(async ([key, [{ target, path }]]) => {
        return [key, await this.schemas.at(target, objectAround(parsePath(path))).catch(() => undefined)] as const;
      });
      return new Map(await Promise.all(kinds));
    },
  });
  protected readonly reasons = computed(() =>
    [...Map.groupBy(this.of()['not-in-effect'] ?? [], one => one.reason)].map(([reason, all]) => ({
      reason,
      more: all.length - SHOWN_MAX,
      values: all.slice(0, SHOWN_MAX).map(({ target, path, enforced }) => {
        const place = named(target, parsePath(path), this.known.value()?.get(kind({ target, path })));
        return { ...place, rest: (place.leaf && `, ${place.leaf}`) + (enforced ? `. What applies instead: ${readable(enforced)}` : '') };
      }),
    })),
  );
  readonly count = computed(() => (this.of().warnings?.length ?? 0) + this.reasons().length);
}

function kind({ target, path }: { target: string; path: string }): string {
  return `${target} ${schemaPath(objectAround(parsePath(path)))}`;
}

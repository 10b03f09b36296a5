import { Component, computed, inject, input, resource } from '@angular/core';
import { Configurations } from '../api/configurations';
import { Schemas } from '../api/schemas';
import { valueAt } from '../model/fields';
import { healthOf, NOT_KNOWN } from '../model/health';
import { entryTitle, pluralOf } from '../model/names';
import { descend, entryOf, formatPath, Path } from '../model/path';
import { Hint, keysOf, Schema } from '../model/schema';
import { latest } from '../ui/latest';
import { Pill } from '../ui/pill';
import { PlaceLink } from '../ui/place-link';
import { ProblemNote } from '../ui/problem-note';
import { refresh } from '../ui/refresh';

const TILES_MAX = 60;

type Entry = Record<string, unknown>;

/** A tile for each entry of a list, with a line for each entry of a list in it. */
@Component({
  selector: 'tt-grid',
  imports: [Pill, PlaceLink, ProblemNote],
  template: `
    @if (grid.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="grid.reload()" />
    } @else if (shown()?.count) {
      @let all = shown()!;
      <ul [attr.aria-label]="all.name + ' by health'">
        @for (tile of all.tiles; track tile.title) {
          <li class="card" [class.bad]="tile.isBad">
            <div class="row">
              <b class="grow"
                ><tt-place-link [target]="target()" [path]="tile.path">{{ tile.title }}</tt-place-link></b
              >
              <tt-pill [tone]="tile.health.tone">{{ tile.health.text }}</tt-pill>
            </div>
            @for (line of tile.lines; track line.title) {
              <p class="row small">
                <span class="grow"
                  >{{ line.title }} <b>{{ line.detail }}</b></span
                >
                <span [class]="line.health.tone">{{ line.health.text }}</span>
              </p>
            }
          </li>
        }
      </ul>
      @if (all.count > all.tiles.length) {
        <tt-place-link [target]="target()" [path]="list()">All {{ all.count }}</tt-place-link>
      }
    }
  `,
  styles: `
    ul {
      display: grid;
      grid-template-columns: repeat(auto-fill, minmax(min(100%, 185px), 1fr));
      gap: 10px;
      margin-top: 14px;
    }
    li {
      padding: 10px 12px;
      overflow-wrap: anywhere;
    }
    li.bad {
      border-color: var(--bad);
    }
    p {
      margin-top: 6px;
    }
    b {
      font-weight: 600;
    }
    span.good {
      color: var(--good);
    }
    span.waiting {
      color: var(--waiting);
    }
    span.bad {
      color: var(--bad);
    }
    span.neutral {
      color: var(--soft);
    }
  `,
})
export class Grid {
  private readonly api = inject(Configurations);
  private readonly schemas = inject(Schemas);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly hint = input.required<NonNullable<Hint['grid']>>();

  protected readonly list = computed(() => descend(this.path(), this.hint().list));
  protected readonly grid = resource({
    params: () => ({ target: this.target(), ...this.hint(), at: this.list() }),
    loader: async ({ params: { target, at, inner, detail }, abortSignal }) => {
      const [schema, ofLines] = await Promise.all([at, descend(at, inner)].map(path => this.schemas.at(target, path)));
      const fields = [...keysOf(schema), inner, ...new Set(schema['x-hint']?.health?.map(({ leaf }) => leaf))].join();
      const { entries, count } = await this.api.list<Entry>(target, at, { content: 'all', fields, limit: TILES_MAX }, abortSignal);
      const tiles = entries.map(entry => {
        const lines = ((valueAt(entry, inner) ?? []) as Entry[]).map(line => ({
          ...told(line, at, ofLines),
          detail: valueAt(line, detail),
        }));
        const tile = told(entry, at, schema);
        return { ...tile, lines, isBad: [tile, ...lines].some(({ health }) => health.tone === 'bad') };
      });
      return { name: pluralOf(at.at(-1)!.name, schema), tiles, count };
    },
  });
  protected readonly shown = latest(this.grid, () => this.target() + formatPath(this.path()));

  constructor() {
    refresh(() => this.grid.reload(), 5000);
  }
}

function told(entry: Entry, list: Path, schema: Schema) {
  const path = entryOf(list, keysOf(schema), entry);
  return { path, title: entryTitle(entry, path.at(-1)!.keys), health: healthOf(entry, schema['x-hint']?.health) ?? NOT_KNOWN };
}

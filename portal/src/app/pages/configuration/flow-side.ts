import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { Schemas } from '../../api/schemas';
import { Targets } from '../../api/targets';
import { layout } from '../../model/fields';
import { entryTitle, inSentence, pluralOf, titleOf } from '../../model/names';
import { entryOf, formatPath, Path, schemaPath } from '../../model/path';
import { referenced } from '../../model/references';
import { isState, keysOf, Schema } from '../../model/schema';
import { shown as textOf } from '../../model/values';
import { editAccess } from '../../ui/access';
import { latest } from '../../ui/latest';
import { Pill, Tone } from '../../ui/pill';
import { PlaceLink } from '../../ui/place-link';
import { renewal } from '../../ui/renewal';
import { viewOfPage } from '../../ui/view';

const SHOWN_MAX = 6;

type Entry = Record<string, unknown>;

/** What a switch says of an entry, for those that have words of their own. */
const SWITCHES: Record<string, { on: string; off: string }> = {
  allow: { on: 'allowed', off: 'denied' },
  enable: { on: 'enabled', off: 'disabled' },
};

/** One end of a drawing: the entries of a list as cards. Where an entry stands for an object elsewhere, it is called and leads there. */
@Component({
  selector: 'tt-flow-side',
  imports: [Pill, PlaceLink, RouterLink],
  template: `
    <h2><tt-place-link [target]="target()" [path]="path()">{{ name() }}</tt-place-link></h2>
    @for (entry of shown()?.entries; track entry.key) {
      <div class="card">
        <div class="row">
          <tt-place-link [target]="target()" [path]="entry.path">{{ entry.title }}</tt-place-link>
          <div class="grow"></div>
          @if (entry.state; as state) { <tt-pill [tone]="state.tone">{{ state.text }}</tt-pill> }
        </div>
        <p class="soft small">{{ entry.about }}</p>
      </div>
    }
    @if ((shown()?.count ?? 0) > (shown()?.entries?.length ?? 0)) {
      <tt-place-link [target]="target()" [path]="path()">All {{ shown()!.count }}</tt-place-link>
    }
    @if (mayAdd()) {
      <a class="button" [routerLink]="['/targets', target(), 'new']" [queryParams]="addQuery()">Add {{ one() }}</a>
    }
  `,
  styles: `
    :host { display: grid; align-content: center; gap: 10px; }
    .card { padding: 12px 14px; font-weight: 550; }
    p { font-weight: 400; }
    h2 { --link: var(--soft); font-size: 13px; }
  `,
})
export class FlowSide {
  private readonly api = inject(Configurations);
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  private readonly view = viewOfPage();
  readonly schema = input.required<Schema>();
  readonly target = input.required<string>();
  /** Of the list. */
  readonly path = input.required<Path>();

  protected readonly name = computed(() => pluralOf(this.path().at(-1)!.name, this.schema()));
  protected readonly one = computed(() => inSentence(titleOf(this.path().at(-1)!.name, this.schema())));
  private readonly write = editAccess(this.target, this.path);
  protected readonly mayAdd = computed(() => this.write() === 'all' && !isState(this.schema()) && !this.view.revision());
  protected readonly addQuery = computed(() => ({ path: formatPath(this.path()) }));
  private readonly entries = resource({
    params: () => ({ target: this.target(), path: this.path(), view: this.view.query() }),
    loader: async ({ params: { target, path, view }, abortSignal }) => {
      const [page, schema] = await Promise.all([
        this.api.list<Entry>(target, path, { limit: SHOWN_MAX, ...view }, abortSignal),
        this.targets.get(target, abortSignal).then(model => this.schemas.get(model, schemaPath(path))),
      ]);
      return { count: page.count, entries: await Promise.all(page.entries.map(entry => this.draw(entry, schema, abortSignal))) };
    },
  });

  protected readonly shown = latest(this.entries, this.path);

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.entries));
  }

  private async draw(entry: Entry, schema: Schema, signal: AbortSignal) {
    const path = entryOf(this.path(), keysOf(schema), entry);
    const { keys } = path.at(-1)!;
    const object = await this.referencedBy(keys, path, schema, signal);
    const fields = layout(schema, Object.keys(keys)).parts[0].fields.filter(field => !field.isKey && entry[field.key] !== undefined);
    const values = fields.filter(field => !SWITCHES[field.key] && entry[field.key] !== field.schema.default);
    return {
      key: formatPath(path),
      path: object?.path ?? path,
      title: entryTitle(object?.node ?? entry, keys),
      state: stateOf(entry),
      about: [object?.node['description'], ...values.map(field => `${titleOf(field.name, field.schema)} ${textOf(entry[field.key], field.schema)}`)].filter(Boolean).join('. '),
    };
  }

  /** The object that an entry stands for, if its only key refers to one. */
  private async referencedBy(keys: Record<string, string>, path: Path, schema: Schema, signal: AbortSignal): Promise<{ path: Path; node: Entry } | undefined> {
    const [[key, value], ...others] = Object.entries(keys);
    const leafref = schema.items?.properties?.[key]?.['x-yang-leafref'];
    const at = leafref && !others.length ? referenced(leafref, path, key, value) : undefined;
    if (!at) return undefined;
    const node = await this.api.get<Entry>(this.target(), at, { depth: 1, ...this.view.query() }, signal).catch(() => undefined);
    return node && { path: at, node };
  }
}

function stateOf(entry: Entry): { tone: Tone; text: string } | undefined {
  const name = Object.keys(SWITCHES).find(name => typeof entry[name] === 'boolean');
  if (!name) return undefined;
  return entry[name] ? { tone: 'good', text: SWITCHES[name].on } : { tone: 'bad', text: SWITCHES[name].off };
}

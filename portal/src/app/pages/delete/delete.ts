import { Location } from '@angular/common';
import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Configurations, Reference } from '../../api/configurations';
import { Schemas } from '../../api/schemas';
import { Target, Targets } from '../../api/targets';
import { Basket } from '../../api/basket';
import { PickControl } from '../../form/pick-control';
import { isMany } from '../../form/draft';
import { inSentence, plural } from '../../model/names';
import { named } from '../../model/objects';
import { formatPath, isEntry, objectAround, parsePath, Path, schemaPath } from '../../model/path';
import { Attempt } from '../../ui/attempt';
import { Crumbs } from '../../ui/crumbs';
import { latest } from '../../ui/latest';
import { PlaceLink, pageOf } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { Choice, isInside, Repair, repairs, Use, useOf } from './uses';

/** Others may refer to them in turn; a person should not delete more with one page. */
const OBJECTS_MAX = 100;
/** Requests. */
const AT_ONCE = 6;

const WORDS: Record<Repair, string> = { unset: 'Remove this value', change: 'Refer to another', delete: 'Delete it too' };

/** Deletes an entry, or the selected entries of a list, and asks what becomes of those that refer to them. All of it goes to the changes together. */
@Component({
  selector: 'tt-delete',
  imports: [Crumbs, PickControl, PlaceLink, ProblemNote],
  templateUrl: './delete.html',
  styles: '.names { max-height: 6em; margin: 8px 0; overflow: auto; } .card, tt-problem, .actions { margin-top: 16px; } td .input { max-width: 260px; } tt-pick-control { margin-top: 6px; max-width: 260px; }',
})
export class DeletePage {
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  private readonly api = inject(Configurations);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  readonly target = input.required<string>();
  readonly path = input('');

  protected readonly attempt = new Attempt();
  protected readonly place = computed(() => parsePath(this.path()));
  private readonly selected = (inject(Location).getState() as { entries?: string[] } | null)?.entries ?? [];
  protected readonly isList = computed(() => !isEntry(this.place()));
  protected readonly entries = computed(() => (this.isList() ? this.selected.map(text => parsePath(text)) : [this.place()]));
  protected readonly names = computed(() => this.entries().map(entry => Object.values(entry.at(-1)!.keys).join(' ')).join(', '));
  protected readonly it = computed(() => (this.entries().length === 1 ? 'it' : 'them'));
  protected readonly what = computed(() => {
    const [first, ...others] = this.entries();
    return first && !others.length ? inSentence(named(this.target(), first).name) : `${this.entries().length} ${inSentence(plural(this.place().at(-1)?.name ?? ''))}`;
  });
  /** What refers to each object; a choice does not change that. */
  private readonly asked = linkedSignal({ source: () => [this.target(), this.basket.view()], computation: () => new Map<string, Promise<Reference[]>>() });
  private readonly choices = signal<ReadonlyMap<string, Choice>>(new Map());
  /** Only these change what else has to be looked at. */
  private readonly deleted = computed(() => JSON.stringify([...this.choices()].map(([id, choice]) => [id, choice.repair === 'delete'])));

  protected readonly found = resource({
    params: () => ({ target: this.target(), place: this.place(), view: this.basket.view(), deleted: this.deleted() }),
    loader: ({ params: { target }, abortSignal }) => this.find(target, abortSignal),
  });
  protected readonly uses = latest(this.found, this.path);
  protected readonly rows = computed(() =>
    (this.uses() ?? []).map(use => ({ use, id: idOf(use), choice: this.choice(use), ...named(this.target(), use.path), options: use.repairs.map(repair => ({ repair, text: use.field.isKey ? 'Remove it there' : WORDS[repair] })) })),
  );
  protected readonly isDecided = computed(() => this.entries().length > 0 && this.rows().every(({ use, choice }) => choice.repair !== 'change' || (choice.value && choice.value !== use.value)));

  private async find(target: string, signal: AbortSignal): Promise<Use[]> {
    const model = await this.targets.get(target, signal);
    const objects = [...this.entries()];
    const gone = new Set(objects.map(formatPath));
    const uses = new Map<string, Use>();
    for (let from = 0; from < objects.length; ) { // which grow
      const some = objects.slice(from, from + AT_ONCE);
      from += some.length;
      for (const { path, value } of (await Promise.all(some.map(object => this.references(target, object)))).flat()) {
        const use = await this.use(model, parsePath(path), value, signal);
        if (isInside(use.path, gone) || uses.has(idOf(use))) continue;
        uses.set(idOf(use), use);
        if (this.choice(use).repair !== 'delete' || objects.length >= this.entries().length + OBJECTS_MAX) continue;
        objects.push(use.object);
        gone.add(formatPath(use.object));
      }
    }
    return [...uses.values()];
  }

  private references(target: string, object: Path): Promise<Reference[]> {
    const [asked, key] = [this.asked(), formatPath(object)];
    if (!asked.has(key)) asked.set(key, this.api.references(target, object, this.basket.view()));
    asked.get(key)!.catch(() => asked.delete(key));
    return asked.get(key)!;
  }

  private async use(model: Target, path: Path, value: string, signal: AbortSignal): Promise<Use> {
    const use = useOf(path, value, await this.schemas.get(model, schemaPath(objectAround(path))));
    return isMany(use.field) ? { ...use, all: await this.api.get<unknown[]>(model.name, path, this.basket.view(), signal) } : use;
  }

  private choice(use: Use): Choice {
    return this.choices().get(idOf(use)) ?? { repair: use.repairs[0], value: '' };
  }

  protected choose(use: Use, change: Partial<Choice>): void {
    this.choices.update(choices => new Map(choices).set(idOf(use), { ...this.choice(use), ...change }));
  }

  protected async delete(): Promise<void> {
    await this.attempt.run(async () => {
      await this.basket.add(repairs(this.target(), this.entries(), this.rows().map(({ use, choice }) => [use, choice])));
      await this.router.navigate(['/changes']);
    });
  }

  protected cancel(): void {
    const { link, query } = pageOf(this.target(), this.place());
    void this.router.navigate(link, { queryParams: query });
  }
}

function idOf({ path, value }: Use): string {
  return `${formatPath(path)} ${value}`;
}

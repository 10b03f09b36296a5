import { Component, computed, inject, Injector, input, output, signal, untracked } from '@angular/core';
import { Problem, Violation } from '../api/problem';
import { layout, writable } from '../model/fields';
import { hasSequenceNumbers } from '../model/grid';
import { formatPath, Path } from '../model/path';
import { keysOf, Schema } from '../model/schema';
import { Attempt } from '../ui/attempt';
import { addImporting } from '../ui/import-offer';
import { ProblemNote } from '../ui/problem-note';
import { objectOf } from './draft';
import { NodeDocument } from './node-document';
import { NodeForm } from './node-form';

/** Puts a new entry before or after a chosen one, in each ordered list that has a chosen entry. */
@Component({
  selector: 'tt-insert-entry',
  imports: [NodeForm, ProblemNote],
  template: `
    @if (hasOneInEachList()) {
      @if (isNumbered()) {
        <p class="soft">The sequence ID decides the position. It has to be lower than {{ chosen() }} to stand before that entry.</p>
      }
      <div [hidden]="isNumbered()">
        <label for="insert">Position of the new entry</label>
        <select id="insert" class="input" (change)="insert.set($any($event.target).value)">
          <option value="before">Before {{ chosen() }}</option>
          <option value="after">After {{ chosen() }}</option>
          <option value="first">First in the list</option>
          <option value="last">Last in the list</option>
        </select>
      </div>
      @if (attempt.failure(); as error) {
        <tt-problem [error]="error" />
      }
      <tt-node-form
        [document]="document()"
        [target]="entries()[0].target"
        [path]="listOf(entries()[0].path)"
        [isNew]="true"
        [action]="entries().length === 1 ? 'Insert it' : 'Insert it in ' + entries().length + ' lists'"
        [save]="save"
        (cancelled)="cancelled.emit()"
      />
    } @else {
      <p class="soft">Choose one entry of each list. The new entry goes before or after it.</p>
    }
  `,
  styles: ':host { display: grid; gap: 14px; max-width: 680px; } label { display: block; margin-bottom: 4px; font-weight: 550; }',
})
export class InsertEntry {
  private readonly injector = inject(Injector);
  readonly entries = input.required<{ target: string; path: Path }[]>();
  readonly schema = input.required<Schema>();
  /** The sequence number that the form proposes, in a list that is ordered by those. */
  readonly number = input<number>();
  /** Whether the person has asked for a place before the entry. */
  readonly isBefore = input(false);
  readonly done = output();
  readonly cancelled = output();

  protected readonly attempt = new Attempt();
  protected readonly insert = signal<'before' | 'after' | 'first' | 'last'>('before');
  protected readonly isNumbered = computed(() => hasSequenceNumbers(this.schema()));
  protected readonly document = computed(() => {
    const schema = this.schema();
    return untracked(
      () => new NodeDocument(writable(layout(schema, keysOf(schema))), this.number() ? { 'sequence-id': this.number() } : {}),
    );
  });
  protected readonly hasOneInEachList = computed(
    () => new Set(this.entries().map(({ target, path }) => target + formatPath(listOf(path)))).size === this.entries().length,
  );
  protected readonly chosen = computed(() => {
    const names = new Set(this.entries().map(({ path }) => Object.values(path.at(-1)!.keys).join(' ')));
    return names.size === 1 ? [...names][0] : 'each chosen entry';
  });
  protected readonly listOf = listOf;

  protected readonly save = async (): Promise<Violation[]> => {
    const [draft, insert] = [this.document().draft(), this.isNumbered() ? undefined : this.insert()];
    const keys = Object.fromEntries(keysOf(this.schema()).map(key => [key, draft.text[key]]));
    const value = objectOf('', this.document().layout, draft);
    const operations = this.entries().map(({ target, path }) => ({
      operation: 'create' as const,
      target,
      path: formatPath([...path.slice(0, -1), { name: path.at(-1)!.name, keys }]),
      value,
      insert,
      point: insert === 'before' || insert === 'after' ? formatPath(path) : undefined,
    }));
    const isAdded = await this.attempt.run(async () => {
      const [typed, chosen] = [Number(keys['sequence-id']), Number(this.chosen())];
      if (this.isBefore() && this.isNumbered() && typed >= chosen)
        throw Problem.local(`With ${typed}, it would not stand before ${chosen}. Choose a lower sequence ID.`);
      if (await addImporting(this.injector, operations)) this.done.emit();
    });
    return isAdded ? [] : Problem.from(this.attempt.failure()).violations;
  };
}

function listOf(entry: Path): Path {
  return [...entry.slice(0, -1), { name: entry.at(-1)!.name, keys: {} }];
}

import { Component, computed, DestroyRef, inject, input, resource } from '@angular/core';
import { MAT_DIALOG_DATA, MatDialog, MatDialogRef } from '@angular/material/dialog';
import { firstValueFrom } from 'rxjs';
import { Violation } from '../../api/problem';
import { Schemas } from '../../api/schemas';
import { objectOf } from '../../form/draft';
import { NodeDocument } from '../../form/node-document';
import { NodeForm } from '../../form/node-form';
import { faultOfOther } from '../../form/others';
import { IS_STORED, OWN_FIELD_PREFIX } from '../../form/surroundings';
import { withDefaults } from '../../model/defaults';
import { Layout, layout, SubList, valueAt, withOptional, writable } from '../../model/fields';
import { brief, inSentence, pluralOf, titleOf } from '../../model/names';
import { descend, entryOf, formatPath, Path } from '../../model/path';
import { keysOf, Schema } from '../../model/schema';
import { shown, toText } from '../../model/values';
import { Attempt } from '../../ui/attempt';
import { Icon } from '../../ui/icon';
import { ProblemNote } from '../../ui/problem-note';
import { InstanceForm } from './instance-form';

type Entry = Record<string, unknown>;

/** What the dialog of one entry edits. */
interface Editing {
  heading: string;
  target: string;
  list: Path;
  keys: string[];
  document: NodeDocument;
  form: InstanceForm;
  /** The list's other entries. */
  others: Entry[];
}

/** The lists in the document of a form. Their entries stay in that document until it is saved. */
@Component({
  selector: 'tt-entry-lists',
  imports: [Icon, ProblemNote],
  templateUrl: './entry-lists.html',
  styleUrl: './entry-lists.scss',
})
export class EntryLists {
  private readonly schemas = inject(Schemas);
  private readonly dialogs = inject(MatDialog);
  private readonly life = inject(DestroyRef);
  readonly document = input.required<NodeDocument>();
  readonly form = input.required<InstanceForm>();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  protected readonly attempt = new Attempt();
  /** The schema of a node has no members of its lists. */
  private readonly members = resource({
    params: () => ({ target: this.target(), paths: this.document().layout.lists.map(({ key }) => descend(this.path(), key)) }),
    loader: ({ params: { target, paths } }) => Promise.all(paths.map(path => this.schemas.at(target, path))),
  });
  protected readonly lists = computed(() =>
    this.document().layout.lists.map(list => ({
      list,
      title: pluralOf(list.name, list.schema),
      one: inSentence(titleOf(list.name, list.schema)),
      about: brief(list.schema.description),
      isOrdered: list.schema['x-yang-ordered-by'] === 'user',
      fault: this.fault(list),
      rows: this.entries(list).map(entry =>
        row(withDefaults(entry, this.schemaOf(list)) as Entry, keysOf(list.schema), layout(this.schemaOf(list), keysOf(list.schema))),
      ),
    })),
  );

  private schemaOf(list: SubList): Schema {
    return this.members.hasValue() ? this.members.value()[this.document().layout.lists.indexOf(list)] : list.schema;
  }

  /** Of what somebody has typed as JSON. */
  private fault({ key }: SubList): string | undefined {
    const value = this.document().draft().others[key];
    return value === undefined ? undefined : faultOfOther(key, value, this.document().layout);
  }

  private entries(list: SubList): Entry[] {
    return this.fault(list) ? [] : ((this.document().draft().others[list.key] as Entry[] | undefined) ?? []);
  }

  private set({ key }: SubList, entries: Entry[]): void {
    this.document().draft.update(draft => {
      const others = Object.entries({ ...draft.others, [key]: entries }).filter(([name]) => name !== key || entries.length);
      return { ...draft, others: Object.fromEntries(others) };
    });
  }

  protected remove(list: SubList, index: number): void {
    this.set(
      list,
      this.entries(list).filter((_, at) => at !== index),
    );
  }

  /** Exchanges an entry with the next one. */
  protected swap(list: SubList, index: number): void {
    const entries = [...this.entries(list)];
    entries.splice(index, 2, entries[index + 1], entries[index]);
    this.set(list, entries);
  }

  /** @param index none for a new entry */
  protected async edit(list: SubList, index?: number): Promise<void> {
    await this.attempt.run(async () => {
      const old = index === undefined ? undefined : this.entries(list)[index];
      const entry = await this.ask(list, old);
      if (!entry) return;
      const entries = [...this.entries(list)]; // others may have changed them meanwhile
      const at = entries.findIndex(one => old && isSame(one, old, keysOf(list.schema)));
      entries[at < 0 ? entries.length : at] = entry;
      this.set(list, entries);
    });
  }

  private async ask(list: SubList, old?: Entry): Promise<Entry | undefined> {
    const path = descend(this.path(), list.key);
    const schema = await this.schemas.at(this.target(), path);
    const [keys, form] = [keysOf(schema), this.form().below(list.key, this.document())];
    const data: Editing = {
      heading: `${old ? 'Edit' : 'New'} ${inSentence(titleOf(list.name, schema))}`,
      target: this.target(),
      list: path,
      keys,
      document: form.document(withOptional(writable(layout(schema, keys)), form.omitted), old ?? {}),
      form,
      others: this.entries(list).filter(one => !old || !isSame(one, old, keys)),
    };
    // A click beside it would lose what was typed.
    const look = { width: '680px', maxWidth: 'calc(100vw - 16px)', ariaLabel: data.heading, disableClose: true, delayFocusTrap: false };
    const dialog = this.dialogs.open<EntryDialog, Editing, Entry>(EntryDialog, { data, ...look });
    const forget = this.life.onDestroy(() => dialog.close());
    return firstValueFrom(dialog.afterClosed()).finally(forget);
  }
}

function isSame(one: Entry, other: Entry, keys: string[]): boolean {
  return keys.every(key => String(one[key]) === String(other[key]));
}

/** An entry in one line, without its secrets. */
function row(entry: Entry, keys: string[], { parts }: Layout): { title: string; summary: string } {
  const fields = parts.flatMap(part => part.fields).filter(field => !field.isKey && !field.repeats && !field.schema['x-yang-secret']);
  const values = fields.map(({ key, name, schema }) => ({ name: titleOf(name, schema), text: shown(valueAt(entry, key), schema) }));
  return {
    title: keys.map(key => toText(entry[key])).join(', '),
    summary: values.flatMap(({ name, text }) => (text ? `${name}: ${text}` : [])).join(' · '),
  };
}

/** The form of one entry, which may have lists too. */
@Component({
  selector: 'tt-entry-dialog',
  imports: [EntryLists, NodeForm],
  providers: [OWN_FIELD_PREFIX, { provide: IS_STORED, useValue: false }],
  template: `
    <h2>{{ editing.heading }}</h2>
    <tt-node-form
      [document]="editing.document"
      [target]="editing.target"
      [path]="editing.list"
      [isNew]="true"
      [omitted]="omitted"
      action="Done"
      [save]="save"
      (cancelled)="dialog.close()"
    >
      <tt-entry-lists [document]="editing.document" [form]="editing.form" [target]="editing.target" [path]="editing.list" />
    </tt-node-form>
  `,
  host: { class: 'dialog', '(keydown.escape)': 'editing.document.isChanged() || dialog.close()' },
})
export class EntryDialog {
  protected readonly editing = inject<Editing>(MAT_DIALOG_DATA);
  protected readonly dialog = inject<MatDialogRef<EntryDialog, Entry>>(MatDialogRef);
  protected readonly omitted = this.editing.form.omitted;

  protected readonly save = (): Promise<Violation[]> => {
    const { document, keys, list, others } = this.editing;
    const entry = objectOf('', document.layout, document.draft());
    if (others.some(other => isSame(other, entry, keys))) {
      const path = formatPath(descend(entryOf(list, keys, entry), keys[0]));
      return Promise.resolve([{ path, rule: 'key', message: 'Another entry has this already.' }]);
    }
    this.dialog.close(entry);
    return Promise.resolve([]);
  };
}
